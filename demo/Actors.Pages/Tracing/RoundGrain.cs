using Actors.Protocol.Register;
using Actors.Server.Grains;
using Actors.Server.Node;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Pages.Tracing;

/// <summary>Shows the messages of one node. The string key is the node's name; the grain runs on that node and nowhere else.</summary>
[Alias("actors.rounds")]
internal interface IRoundGrain : IGrainWithStringKey
{
    /// <summary>
    /// Makes the node record the events of a register for some seconds. Returns the events after the one numbered <paramref name="after"/>:
    /// at once if there are any, otherwise as soon as one comes, or none after <paramref name="patience"/>, which is at most 10 s.
    /// </summary>
    [Alias("watch")]
    Task<RoundBatch> WatchAsync(string key, long after, TimeSpan patience);
}

/// <inheritdoc cref="IRoundGrain"/>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, Reentrant]
internal sealed class RoundGrain(RegisterHost node, RoundTrace trace) : PinnedGrain(node), IRoundGrain
{
    /// <summary>Well below any response timeout. Watchers call again.</summary>
    private static readonly TimeSpan PatienceMax = TimeSpan.FromSeconds(10);

    public async Task<RoundBatch> WatchAsync(string key, long after, TimeSpan patience)
    {
        var (register, here) = (new RegisterKey(key), RegisterHost.Node);
        ArgumentOutOfRangeException.ThrowIfLessThan(patience, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(patience, PatienceMax);
        var events = await trace.WatchAsync(register, after, patience);
        // Read after the events, so it is never older than the last of them.
        var holds = here.Layout.AcceptorsOf(register).Contains(here.Layout.IndexOf(here.Name)) ? await here.HoldsAsync(register) : null;
        return new RoundBatch(here.Name, null, holds, [.. events.Select(traced => RoundEvents.Of(here.Name, traced))]);
    }
}
