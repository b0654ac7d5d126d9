using System.Text;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>What was left of a cluster.</summary>
/// <param name="Backup">What its backup has.</param>
/// <param name="Losses">What may be missing.</param>
public sealed record Recovery(BackupSummary Backup, RecoveryLosses Losses);

/// <summary>What may be missing after a majority of a cluster's nodes was lost for good.</summary>
public sealed record RecoveryLosses
{
    /// <summary>So many names of logs fit into a register.</summary>
    private const int LogsMax = 100;

    /// <summary>When the rest was read.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The nodes that are left.</summary>
    public IReadOnlyList<string> From { get; init; } = [];

    /// <summary>The other nodes.</summary>
    public IReadOnlyList<string> Lost { get; init; } = [];

    /// <summary>The nodes that are left and give no states of grains. Their stores have missed purges, so any of their states may have been
    /// cleared.</summary>
    public IReadOnlyList<string> WithoutStates { get; init; } = [];

    /// <summary>The nodes that are left and have a damaged store.</summary>
    public IReadOnlyList<string> Damaged { get; init; } = [];

    /// <summary>Where those stores may have lost records. Empty if all their registers were readable.</summary>
    public IReadOnlyList<DamagedRange> DamagedRanges { get; init; } = [];

    /// <summary>The approximate share of registers that only lost nodes had kept, 0 to 1.</summary>
    public double LostRegisters { get; init; }

    /// <summary>How many slots each log of entries lacks, except at its end.</summary>
    public IReadOnlyDictionary<string, long> LostSlots { get; init; } = new Dictionary<string, long>();

    /// <summary>The register that keeps this in the new cluster.</summary>
    internal static RegisterKey KeyAt(DateTimeOffset at) => new($"recovered/{at.UtcDateTime:yyyy-MM-ddTHH:mm:ssZ}");

    internal KeyValuePair<RegisterKey, AcceptorState> ToRegister() =>
        new(
            KeyAt(At),
            AcceptorState.Initial with
            {
                Chosen = new Proposal(
                    ProposalId.New(),
                    new RegisterValue(Encoding.UTF8.GetBytes(string.Join('\n', Lines())), "text/plain")
                ),
            }
        );

    /// <summary>The same for people, in several lines.</summary>
    public override string ToString() => string.Join('\n', Lines().Concat(RangeLines()));

    /// <summary>A short sentence for each kind of loss; empty if every store is left and was readable.</summary>
    internal IEnumerable<string> Missing()
    {
        if (Lost.Count > 0)
            yield return $"The backup lacks any data that only {string.Join(", ", Lost)} had.";
        if (WithoutStates.Count > 0)
            yield return $"The backup has no grain state from {string.Join(", ", WithoutStates)}.";
        if (LostSlots.Count > 0)
            yield return $"The backup lacks {Amounts.Of(LostSlots.Values.Sum(), "slot")} of {Amounts.Of(LostSlots.Count, "log")}.";
        foreach (var (node, count) in DamagedRanges.CountBy(range => range.Node))
            yield return $"Values may be missing or stale in {Amounts.Of(count, "damaged key range")} of {node}.";
    }

    /// <summary>The register omits these lines: keys contain the ids of grains, and a register cannot be erased.</summary>
    private IEnumerable<string> RangeLines() =>
        from range in DamagedRanges
        let keys = range.First is null ? "any key" : $"from '{range.First}' to '{range.Last}'"
        select $"- {range.Node}, {keys}: {range.Cause}.";

    private IEnumerable<string> Lines()
    {
        var from = string.Join(", ", From);
        yield return $"Recovered from {from} at {At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC. "
            + (Lost.Count == 0 ? "" : $"{string.Join(", ", Lost)} {(Lost.Count == 1 ? "is" : "are")} lost. ")
            + "This data may be missing:";
        yield return $"- writes that had not been replicated to {from}, as during an outage or shortly before the loss;";
        yield return "- the winning value of a register with such a write: a losing proposal may be in its place;";
        if (LostRegisters > 0)
            yield return $"- about {LostRegisters:P1} of all registers, which only the lost nodes had kept;";
        yield return "- the latest entries of each log, and the latest versions of grain state.";
        foreach (var node in WithoutStates)
            yield return $"No grain state was taken from {node}: its store has missed purges, and would bring cleared states back.";
        if (WithoutStates.Count > 0)
            yield return "To get those states all the same, recover from that store alone into another file.";
        foreach (var (log, slots) in LostSlots.Take(LogsMax))
            yield return $"Log '{log}' lacks {slots:N0} slots in its middle.";
        if (LostSlots.Count > LogsMax)
            yield return $"{LostSlots.Count - LogsMax:N0} more logs lack slots in their middle.";
        foreach (var node in Damaged)
            yield return DamagedRanges.Count(range => range.Node == node) is > 0 and var count
                ? $"The store of {node} is damaged in {count:N0} key {(count == 1 ? "range" : "ranges")}. "
                    + "There, values may be missing or stale, and erased states may return."
                : $"A store of {node} is damaged, but all its registers were readable.";
    }
}
