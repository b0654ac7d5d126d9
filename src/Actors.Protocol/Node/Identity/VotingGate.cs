using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// Whether the acceptors of a node may vote. The gate stays closed until the node has verified that its store is the one that it voted
/// with: any other store may lack promises and votes on which proposers rely. A node with a closed gate acts like a node that is down,
/// except that it reports the reason. Thread-safe.
/// </summary>
internal sealed class VotingGate
{
    private volatile Closure? _closure;

    /// <summary>Why the acceptors may not vote; null if they may. A new gate is open.</summary>
    public string? NotVotingReason => _closure?.Reason;

    /// <summary>Lets the acceptors vote.</summary>
    public void Open() => _closure = null;

    /// <param name="reason">What is wrong and what to do, for logs and for callers.</param>
    /// <param name="except">The registers on which the acceptors may still vote; none if null.</param>
    public void Close(string reason, Predicate<RegisterKey>? except = null) => _closure = new Closure(reason, except);

    /// <summary>Whether the acceptors may answer about a register.</summary>
    public bool Admits(RegisterKey key) => _closure is not { } closure || closure.Except?.Invoke(key) == true;

    /// <summary>Whether a batch may be answered. The acceptors answer all of a batch or nothing.</summary>
    public bool Admits(IReadOnlyList<RegisterMessage> messages)
    {
        for (var i = 0; i < messages.Count; i++)
            if (!Admits(messages[i].Key))
                return false;
        return true;
    }

    private sealed record Closure(string Reason, Predicate<RegisterKey>? Except);
}
