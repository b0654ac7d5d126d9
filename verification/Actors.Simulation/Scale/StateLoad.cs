using Actors.GrainState.Versions;
using Actors.Protocol.Node.Identity;
using Actors.Simulation.Purges;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scale;

/// <summary>
/// The same load for clusters of any size, on the product's <see cref="StateLog"/> and engines, without faults. Each grain is activated,
/// writes its state several times and is deactivated. Then another node activates it.
/// </summary>
/// <param name="Grains">How many grains there are.</param>
/// <param name="Writes">How often each writes.</param>
/// <param name="Pause">The mean time between two writes of a grain. It decides how the log is trimmed.</param>
internal sealed record StateLoad(int Grains, int Writes, TimeSpan Pause)
{
    private const int StateBytes = 200;

    /// <summary>Runs it on a new cluster with three acceptors, whose nodes are dealt to three zones.</summary>
    public IReadOnlyList<CountedNode> RunOn(int size)
    {
        var zones = Enumerable.Range(0, size).ToDictionary(number => $"n{number + 1}", number => $"z{number % 3}");
        var layout = new ClusterLayout(zones.Keys, 3, epoch: 1, zones: zones, colocates: true);
        var (events, nodes) = (new EventQueue(), new List<CountedNode>());
        nodes.AddRange(layout.Nodes.Select(name => new CountedNode(name, layout, events, nodes)));
        var time = new MachineTime(() => events.Now, events.After, rate: 1);
        Task[] grains = [.. Enumerable.Range(0, Grains).Select(number => RunGrainAsync(number, nodes, time))];
        while (events.Step(TimeSpan.FromDays(1))) { }
        return Array.Find(grains, grain => !grain.IsCompletedSuccessfully) is { } failed
            ? throw new InvalidOperationException("A grain has not finished.", failed.Exception)
            : nodes;
    }

    public override string ToString() => $"{Grains:N0} grains write {StateBytes} bytes {Writes} times, {Pause.TotalSeconds} s apart";

    private async Task RunGrainAsync(int number, List<CountedNode> nodes, TimeProvider time)
    {
        var (random, id) = (new SeededRandom(number, "grain"), new GrainStateId(GrainId.Create("g", $"{number}"), "s", "d"));
        await PauseAsync();
        var log = LogOn(nodes[number % nodes.Count]);
        var version = await log.FindAsync(0);
        var position = log.PositionAt(version, version.ETag);
        for (var write = 0; write < Writes; write++)
        {
            await PauseAsync();
            await log.WriteAsync(position, new byte[StateBytes]);
        }
        await log.TrimRestAsync();
        await PauseAsync();
        if ((await LogOn(nodes[(number + 1) % nodes.Count]).FindAsync(0)).ETag != position.ETag)
            throw new InvalidOperationException($"Grain {number} does not find its last version.");

        StateLog LogOn(CountedNode node) => new GrainLogs(() => node, TimeSpan.FromMinutes(1), time).StateOf(id);

        Task PauseAsync() => Task.Delay(random.Between(0.75 * Pause, 1.25 * Pause), time);
    }
}
