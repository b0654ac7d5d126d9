using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;

namespace Actors.Simulation.Worlds;

/// <summary>Whenever a writer learns a winner, merges the disks of as few nodes as a backup needs, and checks that a restore would have all
/// winners so far.</summary>
internal sealed class Backups(World world)
{
    private readonly SeededRandom _random = world.Plan.Stream("backups");
    private readonly Dictionary<RegisterKey, Proposal> _winners = [];

    public void OnLearned(RegisterKey key, Proposal winner)
    {
        Expect(key, winner);
        TryTake(world.Layout.Nodes.Select(name => world.Find(name)!).Where(node => node.Votes));
    }

    /// <summary>All later backups must have a decision.</summary>
    public void Expect(RegisterKey key, Proposal winner) => _winners[key] = winner;

    /// <summary>Takes a backup of some nodes, unless they are too few.</summary>
    public bool TryTake(IEnumerable<SimulatedNode> nodes)
    {
        var layout = world.Layout;
        var sources = nodes
            .OrderBy(_ => _random.NextDouble())
            .UntilCovered(layout, node => node.Name)
            .ToDictionary(node => node.Name, node => new StorePage([.. node.Disk.Backup().States.OrderBy(row => row.Key)], Upto: null));
        if (!layout.Covers(sources.Keys))
            return false;
        var backup = world.Boundary.BackUp(layout, sources).Registers.ToDictionary();
        foreach (var (slot, value) in _winners)
            if (!world.Trimming.IsTrimmed(slot) && backup.GetValueOrDefault(slot)?.Chosen != value)
                world.Report("Backup", $"{slot} holds {Name.Of(value)}, and a backup of {string.Join(", ", sources.Keys)} does not");
        return true;
    }
}
