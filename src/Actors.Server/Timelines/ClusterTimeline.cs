using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Server.Timelines;

/// <summary>Reads the <see cref="Timeline"/> of the running cluster. The answer is not cached, because a backup can be restored into a
/// running cluster that has no data yet.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if no quorum answers.</remarks>
internal sealed class ClusterTimeline(
    Func<RegisterKey, CancellationToken, Task<Outcome>> read,
    Func<SystemKey, Proposal, CancellationToken, Task<Outcome>> propose
)
{
    private static readonly TimeSpan GlanceMax = TimeSpan.FromSeconds(1);

    public ClusterTimeline(ILogRegisters registers)
        : this(registers.ReadAsync, registers.ProposeSystemAsync) { }

    /// <summary>The result of the last read. Asks no node.</summary>
    public Timeline? Last { get; private set; }

    /// <summary>The timeline. A cluster without an identity draws one.</summary>
    public async Task<Timeline> ReadAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            if (await FindAsync(cancellationToken) is { } timeline)
                return timeline;
            await DecideAsync(new(RosterLogs.Drawn, 0), RosterLogs.NameOf($"{Guid.NewGuid():N}"), cancellationToken);
        }
    }

    /// <summary>For a status, which must answer without a quorum: the timeline, or else the last one read. Never throws.</summary>
    public async Task<Timeline?> GlanceAsync()
    {
        using var late = new CancellationTokenSource(GlanceMax);
        await ((Task)FindAsync(late.Token).WaitAsync(late.Token)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Last;
    }

    /// <summary>Ends a drill, permanently.</summary>
    /// <returns>Whether the cluster was a drill.</returns>
    public async Task<bool> PromoteAsync(CancellationToken cancellationToken)
    {
        if (await FindAsync(cancellationToken) is not { IsDrill: true } drill)
            return false;
        await DecideAsync(RestoreOrigin.PromotionOf(drill.Restores[^1]), new(default, "text/plain"), cancellationToken);
        return true;
    }

    private async Task<Timeline?> FindAsync(CancellationToken cancellationToken) =>
        Last = await Timeline.ReadAsync(async key => (await read(key, cancellationToken)).Winner(key));

    private async Task DecideAsync(SlotKey slot, RegisterValue value, CancellationToken cancellationToken) =>
        (await propose(new(slot), new(ProposalId.New(), value), cancellationToken)).Winner(slot.Key);
}
