using Actors.Protocol.Node.Identity;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Zones;

/// <summary>The zones of a world's nodes.</summary>
/// <param name="zones">The zone in each node's settings, as a letter. Unless they are fixed, the last node is outside at first.</param>
internal sealed class ZonePlan(string zones)
{
    /// <summary>Each has room for five acceptors, also without any one node if it has nine.</summary>
    private static readonly string[] Shapes = ["aabbc", "aabcd", "aabbcc", "aaabbcc", "aabbccd", "aaabbbcc", "aabbccdd", "aaabbbccc"];

    /// <summary>The zone in each node's settings, by its name.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; } =
        zones.Select((zone, index) => ($"n{index + 1}", $"{zone}")).ToDictionary();

    /// <summary>Whether the cluster has its zones from the beginning. Otherwise it may move to them.</summary>
    public bool AreDecided { get; init; } = true;

    /// <summary>Whether no configuration ever changes. Only then do nodes prove their starts and keep a membership table.</summary>
    public bool AreFixed { get; init; }

    /// <summary>Gives a plan the zones and the callers of its seed: 5 to 9 nodes in 3 to 5 zones.</summary>
    public static void Draw(WorldPlan plan)
    {
        var random = new SeededRandom(plan.Seed, "plan of the zones");
        var (zones, areFixed) = (random.Pick(Shapes).OrderBy(_ => random.NextDouble()).ToList(), random.Chance(0.2));
        if (!areFixed && zones.Count < 9)
            zones.Add(random.Chance(0.2) ? 'e' : random.Pick(zones));
        switch (random.Next(4))
        {
            case 0:
                plan.HaveWriters();
                break;
            case 1:
                plan.Activations = 40;
                break;
            case 2 when !areFixed:
                plan.HavePurges();
                break;
        }
        plan.HaveZones(new ZonePlan(string.Concat(zones)) { AreFixed = areFixed, AreDecided = areFixed || random.Chance(0.6) });
    }

    /// <summary>The zones in the settings of some nodes.</summary>
    public SortedDictionary<string, string> Of(IEnumerable<string> nodes) =>
        new(nodes.ToDictionary(node => node, node => Settings[node]), StringComparer.Ordinal);

    /// <summary>The zones that an operator asks for: those of the settings at first; later two nodes swap theirs, one joins another, or a
    /// zone gets a new name. Null if the operator changes something else, or is refused.</summary>
    public IReadOnlyDictionary<string, string>? DrawMove(ClusterMembers members, SeededRandom random)
    {
        if (!random.Chance(members.Zones is null ? 0.8 : 0.4))
            return null;
        var zones = members.Zones is null ? Of(members.Nodes.Keys) : Shuffle(members.Zones, random);
        return members.ProblemOf(zones) is null && !members.HasZones(zones) ? zones : null;
    }

    private static SortedDictionary<string, string> Shuffle(IReadOnlyDictionary<string, string> present, SeededRandom random)
    {
        var zones = new SortedDictionary<string, string>(present.ToDictionary(), StringComparer.Ordinal);
        string[] nodes = [.. zones.Keys];
        var one = random.Pick(nodes);
        var other = random.Pick([.. nodes.Where(node => present[node] != present[one])]);
        var kind = random.Next(5);
        if (kind < 2)
            (zones[one], zones[other]) = (zones[other], zones[one]);
        else if (kind < 4)
            zones[one] = zones[other];
        else
            foreach (var node in nodes.Where(node => present[node] == present[one]))
                zones[node] += "x";
        return zones;
    }
}
