using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Chains;

/// <summary>Some stores at one moment, and the file that is made of them.</summary>
internal sealed class Cut
{
    /// <summary>Freezes those of some nodes whose stores do not fail.</summary>
    public Cut(ClusterLayout layout, IEnumerable<SimulatedNode> nodes, string reader, SeededRandom random)
    {
        Layout = layout;
        foreach (var node in nodes)
            if (node.Acceptors?.BackUp(engine => Freeze(node, engine)) is { } source)
                Sources.Add(source);
        Generation = StoreGeneration.LatestOf(Sources.Select(source => source.Whole));
        Sources.RemoveAll(source => !Generation.Follows(source.Whole.Generation));

        Source Freeze(SimulatedNode node, AcceptorEngine engine) =>
            new(node, engine.OpenNotes().Bookmark(reader, random.NextGuid()), engine.Freeze());
    }

    public ClusterLayout Layout { get; }
    public List<Source> Sources { get; } = [];
    public StoreGeneration Generation { get; }

    /// <summary>The pages of its file.</summary>
    public List<StorePage> Pages { get; } = [];

    public string[] Names => [.. Sources.Select(source => source.Name)];

    public Dictionary<string, NoteCursor> Cursors => Sources.ToDictionary(source => source.Name, source => source.Cursor);

    /// <summary>A page of each source but some, in the generation of the cut.</summary>
    public Dictionary<string, StorePage> Read(Func<Source, StorePage> read, IEnumerable<string> without) =>
        Generation.Advance(Sources.ExceptBy(without, source => source.Name).ToDictionary(source => source.Name, read));
}

/// <summary>A node in a cut.</summary>
internal sealed record Source(SimulatedNode Node, NoteCursor Cursor, FrozenStore Store)
{
    private readonly int _life = Node.Life;

    public string Name => Node.Name;

    /// <summary>Whether a crash has ended the snapshot.</summary>
    public bool IsLost => Node.Life != _life;

    /// <summary>All its rows.</summary>
    public StorePage Whole { get; } = Store.ReadPage(null, int.MaxValue);
}
