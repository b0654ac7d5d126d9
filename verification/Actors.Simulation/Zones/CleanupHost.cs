using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Zones;

/// <summary>What a node does around its <see cref="CleanupPass"/>: waits for the proofs, then reads its store page by page and has each
/// step taken. A step may reach the acceptors late, also in a later epoch. Lives until its node crashes or moves on.</summary>
internal sealed class CleanupHost(World world, SimulatedNode node, CleanupPass pass)
{
    private readonly Configuration _configuration = node.Present;
    private readonly SeededRandom _random = world.Plan.Stream($"cleanup {node.Name}/{node.Life}/{node.Present.Epoch}");
    private bool _isSettled;

    public static void Begin(World world, SimulatedNode node)
    {
        if (CleanupPass.Of(node.Present.Decided, world.Plan.Store, world.Changes.Configurations.First.Layout, node.Name) is { } pass)
            new CleanupHost(world, node, pass).Ask();
    }

    private void Ask()
    {
        if (_isSettled || node.Present != _configuration)
            return;
        if (world.Changes.MayVote(node))
            world.Changes.Configurations.WhenDecided(node, world.Boundary.BeforeCleanup(pass.Proofs), () =>
            {
                if (_isSettled)
                    return;
                _isSettled = true;
                Read();
            });
        node.After(_random.Spread(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(1)), Ask);
    }

    private void Read()
    {
        try
        {
            if (pass.Next(node.Store, 1 + _random.Next(40)) is { } step)
                node.After(_random.Spread(TimeSpan.FromMicroseconds(10), TimeSpan.FromMilliseconds(200)), () => Take(step));
        }
        catch (StoreException)
        {
            // The acceptors read the store back.
            node.Acceptors!.Look(default);
            if (node.Up)
                node.After(Weather.Tick, Read);
        }
    }

    private void Take(CleanupStep step)
    {
        try
        {
            node.Acceptors!.Clean(step);
        }
        catch (OtherConfigurationException)
        {
            world.Count("cleanups that came late");
            return;
        }
        if (step.Keys.Any(key => _configuration.Before?.SinceOf(node.Index, key) is not null))
            world.Count("displaced copies deleted");
        if (node.Up)
            Read();
    }
}
