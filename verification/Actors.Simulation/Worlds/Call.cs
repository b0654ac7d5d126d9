using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;

namespace Actors.Simulation.Worlds;

/// <summary>One call of a caller to a node.</summary>
internal sealed class Call(Workload workload, CallKind kind, RegisterKey key, Proposal? own, TimeSpan timeout) : Caller
{
    public CallKind Kind => kind;
    public RegisterKey Key => key;
    public Proposal? Own { get; } = own;
    public TimeSpan Timeout => timeout;

    /// <summary>The proposer that it was sent to; null while the caller looks for a node that is up.</summary>
    public ProposerHost? Host { get; set; }

    /// <summary>When it was sent: the world's time, and the number of the event.</summary>
    public TimeSpan StartedAt { get; set; }
    public long Start { get; set; }

    public bool Over { get; set; }

    /// <summary>The random numbers of this caller, independent of other callers.</summary>
    public required SeededRandom Random { get; init; }

    /// <summary>How often the caller will repeat it if there is no answer.</summary>
    public int Retries { get; set; }

    /// <summary>The key under which a writer of the log makes it; null for other callers.</summary>
    public SystemKey? Slot { get; init; }

    /// <summary>Takes the outcome, or null if the connection was lost.</summary>
    public Action<Outcome?>? Then { get; init; }

    public override void Complete(Outcome outcome) => workload.OnOutcome(this, outcome);

    public override string ToString() => $"{kind.ToString().ToLowerInvariant()} {key}{(Own is null ? "" : $" {Name.Of(Own)}")}";
}
