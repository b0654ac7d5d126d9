using Actors.Server.Calls;
using Actors.Server.Census;
using Actors.Server.Declarations;
using Actors.Server.Grains;
using Actors.Server.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Sweeps;

/// <summary>Asks the nodes for the time. The clocks of guests do not count.</summary>
internal sealed class NodeClocks(IGrainFactory grains, IOptions<WriteOnceOptions> options, [OwnClock] TimeProvider time)
{
    /// <exception cref="NoQuorumException">No majority of the nodes answers.</exception>
    public Task<AgreedTime> ReadAsync(CountedSilos silos) => ReadAsync(silos.Running, options.Value.OperationTimeout);

    /// <summary>The same on any silo, with a limit for each answer.</summary>
    /// <exception cref="NoQuorumException">No majority of the nodes answers.</exception>
    public async Task<AgreedTime> ReadAsync(IEnumerable<RunningSilo> silos, TimeSpan timeout)
    {
        var nodes = silos.Where(silo => silo.Declaration is not null && silo.Manifest!.HasClass(WriteOnceGrain.TypeName));
        var replies = await NodeCalls.AskAllAsync(nodes.Select(silo => silo.Name).Distinct(), AskAsync, timeout, time, default);
        var clocks = replies.Select(reply => reply.Value).Where(clock => clock.Nodes > 0).ToArray();
        return AgreedTime.Of(clocks.Select(clock => clock.Now), clocks.Select(clock => clock.Nodes).DefaultIfEmpty().Max())
            ?? throw new NoQuorumException(
                $"States expire by the clocks of a majority of the nodes, and only {clocks.Length} have reported their time.",
                "Start the other nodes, with this release."
            );
    }

    private Task<(DateTimeOffset Now, int Nodes)> AskAsync(string node, CancellationToken _) =>
        grains.GetGrain<IExpiryGrain>(node).ReadClockAsync();
}

/// <summary>Bounds of the time that hold whatever a minority of the clocks shows.</summary>
/// <param name="Earliest">A majority of the clocks has reached it.</param>
/// <param name="Latest">A majority of the clocks has not passed it.</param>
internal sealed record AgreedTime(DateTimeOffset Earliest, DateTimeOffset Latest)
{
    /// <summary>Null if the clocks are no majority of the nodes.</summary>
    public static AgreedTime? Of(IEnumerable<DateTimeOffset> clocks, int nodes)
    {
        var (sorted, majority) = (clocks.Order().ToList(), (nodes / 2) + 1);
        return sorted.Count < majority ? null : new(sorted[^majority], sorted[majority - 1]);
    }
}
