using Actors.Protocol.Node.Identity;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Overload;

/// <summary>Nodes with slow disks, and guests whose callers do not wait for answers.</summary>
internal sealed class OverloadWorld
{
    /// <param name="disks">The bytes a second of each node. Three of the nodes keep each register.</param>
    public OverloadWorld(int seed, double[] disks)
    {
        Random = new(seed, "overload");
        Layout = new(disks.Select((_, index) => $"n{index + 1}"), 3, epoch: 1);
        Nodes = [.. disks.Select(speed => new SlowNode(Layout, Events, speed))];
    }

    public EventQueue Events { get; } = new();

    public SeededRandom Random { get; }

    /// <summary>Sabotage: every call runs at once.</summary>
    public bool AdmitsAll { get; init; }

    /// <summary>Sabotage: acceptors take all requests for those of one sender.</summary>
    public bool NoFairness { get; init; }

    public ClusterLayout Layout { get; }

    public IReadOnlyList<SlowNode> Nodes { get; }

    /// <summary>Makes calls at random moments from now on: a Poisson process.</summary>
    public void Offer(double perSecond, int seconds, Action call)
    {
        for (var at = 0.0; at < seconds; at -= Math.Log(1 - Random.NextDouble()) / perSecond)
            Events.After(TimeSpan.FromSeconds(at), call);
    }

    public void Run(int seconds)
    {
        var end = Events.Now + TimeSpan.FromSeconds(seconds);
        while (Events.Step(end)) { }
    }
}
