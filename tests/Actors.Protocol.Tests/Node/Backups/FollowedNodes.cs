using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Tests;

/// <summary>The acceptors of three nodes, and a chain of their backups. "13" stands for n1 and n3.</summary>
internal sealed class FollowedNodes(int pageBytes = 1_000_000)
{
    public const string All = "123";

    private readonly Dictionary<char, AcceptorEngine> _nodes = All.ToDictionary(
        node => node,
        _ => new AcceptorEngine(new MemoryStore(), new StoreMark(1, 0))
    );
    private long _generation;

    public List<List<StorePage>> Files { get; } = [];

    public ChainPosition Position { get; private set; } = null!;

    /// <summary>A full backup of the last cut.</summary>
    public List<Row> Full { get; private set; } = [];

    public void Send(string nodes, RegisterKey key, AcceptorMessage message)
    {
        foreach (var node in nodes)
            _nodes[node].Process([new(key, message, _generation)], default);
    }

    public void Purge(string log) => Send(All, PurgeList.KeyOf(++_generation), new Learn(new(ProposalId.New(), PurgeList.Encode([log])!)));

    /// <summary>Takes the base, or the next increment.</summary>
    /// <returns>The folded chain.</returns>
    public List<Row> Cut(string nodes = All)
    {
        var cursors = nodes.ToDictionary(node => $"n{node}", node => _nodes[node].OpenNotes().Bookmark("chain", Guid.NewGuid()));
        var stores = nodes.ToDictionary(node => $"n{node}", node => _nodes[node].Freeze());
        var pages = stores.ToDictionary(store => store.Key, store => store.Value.ReadPage(null, int.MaxValue));
        var full = new FloorFilter(null, BackupPages.Merge(ThreeNodes, pages)).Page;
        Full = [.. full.Registers];
        if (Files.Count > 0)
            TakeIncrement(cursors, stores);
        else
        {
            var open = new OpenRegisters(ThreeNodes, []);
            open.Take(pages, full);
            Position = new(0, _generation, cursors, open.Keys, IsProvisional: false);
            Files.Add([full]);
        }
        return Fold();
    }

    private void TakeIncrement(Dictionary<string, NoteCursor> cursors, Dictionary<string, FrozenStore> stores)
    {
        Assert.Null(Position.Refusal(ThreeNodes, stores.Keys, _generation));
        var changed = stores.SelectMany(store =>
            ChangeNote.ReadPage(store.Value.Rows.Read, Position.Cursors[store.Key], cursors[store.Key].Number, int.MaxValue)!.Changed
        );
        var (increment, file) = (new Increment(ThreeNodes, Position, stores.Keys, changed), new List<StorePage>());
        while (file is not [.., { Upto: null }])
            file.Add(increment.Take(stores.ToDictionary(store => store.Key, store => Read(store.Value))));
        Files.Add(InOrder(file));
        Position = Position.After(cursors, _generation, increment.Open);

        StorePage Read(FrozenStore store) => KeySpan.Read(store, increment.Spans, increment.After, pageBytes);
    }

    private List<Row> Fold()
    {
        var (fold, next, pages) = (new ChainFold(Files.Count, pageBytes), new int[Files.Count], new List<StorePage>());
        while (pages is not [.., { Upto: null }])
            if (fold.Next() is { } page)
                pages.Add(page);
            else
                fold.Give(Files[fold.Needs][next[fold.Needs]++]);
        return [.. InOrder(pages).SelectMany(page => page.Registers)];
    }

    /// <summary>Each row lies after the end of the page before, and not after that of its own.</summary>
    private static List<StorePage> InOrder(List<StorePage> pages)
    {
        RegisterKey? last = null;
        foreach (var page in pages)
        {
            foreach (var (key, _) in page.Registers)
            {
                Assert.False(last?.CompareTo(key) >= 0 || page.Upto?.CompareTo(key) < 0, $"{key} is out of order");
                last = key;
            }
            last = page.Upto;
        }
        return pages;
    }
}
