using Actors.Server.Problems;
using Actors.Server.Scheduling;
using Actors.Server.Sharing;
using Actors.Server.Sweeps;

namespace Actors.Scheduling;

/// <summary>The time of day that a majority of the nodes' clocks has reached. A node without a schedule reports nothing, so the silos with
/// it ask for its clock. Their own would not do: a single guest that is a year ahead would use up the occurrences of a year.</summary>
internal sealed class NodeTime
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly TimeProvider _time;
    private readonly SharedAnswer<(DateTimeOffset Reached, long At)> _latest;

    public NodeTime(NodeClocks clocks, KnownSilos silos, ScheduleStore store, [OwnClock] TimeProvider pace)
    {
        _time = store.Time;
        // An answer counts from its arrival, so a delay makes nothing early. The one before serves meanwhile.
        _latest = new(
            async () => ((await clocks.ReadAsync(silos.Current.Silos, timeout: Interval)).Earliest, _time.GetTimestamp()),
            Interval,
            pace,
            staleMax: 2 * ScheduleStore.LookAgain
        );
    }

    /// <exception cref="NoQuorumException">Too few nodes answer.</exception>
    public async Task<TimeSpan> NowAsync(CancellationToken cancellationToken)
    {
        var (reached, at) = await _latest.GetAsync().WaitAsync(cancellationToken);
        return Times.Of(reached) + _time.GetElapsedTime(at);
    }
}
