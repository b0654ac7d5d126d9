using Actors.Protocol.Node.Identity;
using Actors.Server.Changes;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>Whether a node votes, and how far its start has come. The steps of the start write this state; the acceptors and the node's
/// status read it.</summary>
internal sealed class VotingState
{
    private readonly OwnAddress _address;
    private volatile InheritanceLoop? _inheritance;

    /// <summary>Begins with closed gates.</summary>
    public VotingState(MembershipSettings settings, OwnAddress address)
    {
        _address = address;
        Waits = new WaitLog($"Node {settings.Node}", settings.Loggers.CreateLogger(LogCategories.Start), settings.Time);
        MembershipGate.Close("The node is starting.");
        RegistersGate.Close(
            settings.Options.Join
                ? $"Node '{settings.Node}' does not belong to the cluster yet."
                : $"Node '{settings.Node}' is starting, and its stores are not confirmed yet."
        );
    }

    /// <summary>The gate of the membership's acceptors. During the start, it admits identity registers only.</summary>
    public VotingGate MembershipGate { get; } = new();

    /// <summary>The gate of the acceptors of the node's other stores. It opens when all stores have passed the checks.</summary>
    public VotingGate RegistersGate { get; } = new();

    /// <summary>Logs what the start waits for.</summary>
    public WaitLog Waits { get; }

    /// <inheritdoc cref="ISiloMembership.WaitsBecause"/>
    public string? WaitsBecause => _address.WaitsBecause ?? Waits.Because;

    /// <summary>The rules of the latest check of the stores; null before the first check.</summary>
    public StartEngine? Engine { get; set; }

    /// <summary>Finds whether an heir may read a store although the start is not registered yet; null unless the start waits for
    /// that.</summary>
    public Func<PageRequest, CancellationToken, Task<bool>>? MayBeSource { get; set; }

    /// <summary>The start under which the node's stores vote; null if they do not vote.</summary>
    public StartRecord? Opened => RegistersGate.NotVotingReason is null ? Engine?.Start : null;

    /// <summary>Since when the node votes; null if it has not passed the checks.</summary>
    public DateTimeOffset? VotesSince { get; set; }

    /// <summary>The inheritance that is under way; null if none is.</summary>
    public InheritanceLoop? Inheritance
    {
        get => _inheritance;
        set => _inheritance = value;
    }

    /// <summary>The latest epoch in which the node has all registers that it must have; -1 if there is none.</summary>
    public long InheritedIn { get; set; } = -1;

    /// <summary>Why the silo's start pauses although the stores vote, with the remedy; null if it does not pause.</summary>
    public string? Pause { get; set; }

    /// <summary>Closes both gates.</summary>
    public void Close(string reason)
    {
        MembershipGate.Close(reason);
        RegistersGate.Close(reason);
    }
}
