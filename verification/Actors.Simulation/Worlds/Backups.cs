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
        _winners[key] = winner;
        var layout = world.Changes.Any ? world.Changes.Latest.Layout : world.Layouts.Registers;
        var sources = layout
            .Nodes.Select(name => world.Find(name)!)
            .Where(node => node is { Up: true, NotVotingReason: null } && world.Changes.IsSettled(node) && !world.Forgetting.Forgot(node))
            .OrderBy(_ => _random.NextDouble())
            .UntilCovered(layout, node => node.Name)
            .ToDictionary(node => node.Name, node => new StorePage([.. node.Disk.Backup().States.OrderBy(row => row.Key)], Upto: null));
        if (!layout.Covers(sources.Keys))
            return;
        var backup = world.Boundary.BackUp(layout, sources).Registers.ToDictionary();
        foreach (var (slot, value) in _winners)
            if (!world.Trimming.IsTrimmed(slot) && backup.GetValueOrDefault(slot)?.Chosen != value)
                world.Report("Backup", $"{slot} holds {Name.Of(value)}, and a backup of {string.Join(", ", sources.Keys)} does not");
    }
}
