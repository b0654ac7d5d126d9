using Actors.Infrastructure;
using Actors.Operations;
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
    public ClusterTimeline(ILogRegisters registers)
        : this(registers.ReadAsync, registers.ProposeSystemAsync) { }

    /// <summary>The timeline. A cluster without an identity draws one.</summary>
    public async Task<Timeline> ReadAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            if (await Timeline.ReadAsync(async key => (await read(key, cancellationToken)).Winner(key)) is { } timeline)
                return timeline;
            await DecideAsync(new(RosterLogs.Drawn, 0), RosterLogs.NameOf($"{Guid.NewGuid():N}"), cancellationToken);
        }
    }

    private async Task DecideAsync(SlotKey slot, RegisterValue value, CancellationToken cancellationToken) =>
        (await propose(new(slot), new(ProposalId.New(), value), cancellationToken)).Winner(slot.Key);
}
