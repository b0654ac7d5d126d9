using Actors.Server.Census;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.Options;

namespace Actors.Server.Sweeps;

/// <summary>Asks the nodes for the time. The clocks of guests do not count.</summary>
internal sealed class NodeClocks(IGrainFactory grains, RegisterHost host, IOptions<WriteOnceOptions> options, [OwnClock] TimeProvider time)
{
    /// <exception cref="NoQuorumException">No majority of the nodes answers.</exception>
    public async Task<AgreedTime> ReadAsync(CountedSilos silos)
    {
        var nodes = silos.Running.Where(silo => silo.Declaration is not null).Select(silo => silo.Name).Intersect(host.Nodes);
        var answers = await Task.WhenAll(nodes.Select(AskAsync));
        var clocks = Array.FindAll(answers, answer => answer.Nodes > 0);
        return AgreedTime.Of(clocks.Select(clock => clock.Now), clocks.Select(clock => clock.Nodes).DefaultIfEmpty().Max())
            ?? throw new NoQuorumException(
                $"States expire by the clocks of a majority of the nodes, and only {clocks.Length} have told their time.",
                "Start the others, with this release."
            );
    }

    private async Task<(DateTimeOffset Now, int Nodes)> AskAsync(string node)
    {
        try
        {
            return await grains.GetGrain<IExpiryGrain>(node).ReadClockAsync().WaitAsync(options.Value.OperationTimeout, time);
        }
        catch (Exception)
        {
            return default;
        }
    }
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
