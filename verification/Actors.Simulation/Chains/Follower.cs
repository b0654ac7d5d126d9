using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Simulation.Purges;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Chains;

/// <summary>Takes chains of backups as the server does, until the world heals. It misses nodes, abandons cuts and reads bases slowly, and
/// the stores drop its notes.</summary>
internal sealed class Follower
{
    private const int FilesMax = 30;

    private readonly World _world;
    private readonly SeededRandom _random;
    private readonly double _misses,
        _mishaps;
    private readonly int _pageBytesMax,
        _noteBytesMax;
    private Chain? _chain;

    public Follower(World world)
    {
        (_world, _random) = (world, world.Plan.Stream("follower"));
        (_misses, _mishaps) = (_random.NextDouble(), 0.1 * _random.NextDouble());
        (_pageBytesMax, _noteBytesMax) = (64 << _random.Next(8), 256 << _random.Next(7));
    }

    /// <summary>Begins the next cut soon.</summary>
    public void Begin() =>
        Later(() =>
        {
            if (_random.Chance(_mishaps))
                Later(() => Use(_random.Pick(_world.Nodes), Erase));
            var layout = _random.Pick(_world.Nodes).Layout;
            if (_chain is { Cuts.Count: < FilesMax } chain)
                Ask(chain, layout);
            else
                TakeBase(layout);
        });

    private void TakeBase(ClusterLayout layout)
    {
        Begin();
        var reader = _random.Chance(0.9) ? "one" : "other";
        var cut = new Cut(layout, Reach(layout, _misses / 4), reader, _random);
        if (!layout.Covers(cut.Names))
            return;
        _world.Trace?.Add(_world.Now, -1, $"base of {string.Join(", ", cut.Names)}");
        ReadBase(_chain = new Chain(_world, reader, cut, PageBytes));
    }

    private void ReadBase(Chain chain)
    {
        while (chain.TryReadBase(source => source.IsLost || _random.Chance(_mishaps / 10)))
        {
            if (chain.Whole is not null)
                return;
            if (!_random.Chance(1.0 / Math.Sqrt(chain.Cuts[0].Pages.Count)))
                continue;
            Later(() => ReadBase(chain));
            return;
        }
        if (_chain == chain)
            _chain = null;
    }

    /// <summary>Asks the nodes whether they have all notes, and cuts a little later.</summary>
    private void Ask(Chain chain, ClusterLayout layout)
    {
        var parent = _world.Boundary.OnParent(chain.Position);
        var answers = Reach(layout, parent.IsProvisional ? _mishaps : _misses)
            .ToDictionary(
                node => node.Name,
                node => Use(node, notes => parent.Cursors.TryGetValue(node.Name, out var cursor) && notes.Advance(chain.Reader, cursor))
            );
        Later(() =>
        {
            Begin();
            var nodes = Reach(layout, misses: 0).Where(node => IsSource(node.Name));
            var cut = new Cut(layout, nodes, chain.Reader, _random);
            if (parent.Refusal(layout, cut.Names, cut.Generation.Number) is null)
                TakeIncrement(chain, parent, cut, [.. answers.Keys.Where(node => answers[node] == false)]);
            // A follower that does not hear of the refusal asks again.
            else if (_random.Chance(0.5))
            {
                _world.Count(layout.Epoch == parent.Epoch ? "chains refused" : "chains of a past epoch");
                _chain = null;
            }
        });

        bool IsSource(string node) =>
            answers.GetValueOrDefault(node) is { } hasNotes
            && (hasNotes || _world.Boundary.IsSourceWithoutNotes(parent.Cursors.ContainsKey(node)));
    }

    private void TakeIncrement(Chain chain, ChainPosition before, Cut cut, string[] lost)
    {
        var parent = before with { Cursors = before.Cursors.ExceptBy(lost, cursor => cursor.Key).ToDictionary() };
        if (ReadNotes(parent, cut) is not { } noted || _random.Chance(_mishaps))
        {
            _world.Count("cuts abandoned");
            return;
        }
        var increment = new Increment(cut.Layout, parent, cut.Names, _world.Boundary.Changed(noted));
        while (cut.Pages is not [.., { Upto: null }])
        {
            var pages = cut.Read(source => KeySpan.Read(source.Store, increment.Spans, increment.After, PageBytes()), []);
            cut.Pages.Add(increment.Take(_world.Boundary.OnPages(PageUse.Increment, pages)));
        }
        _world.Trace?.Add(_world.Now, -1, $"increment {chain.Cuts.Count} of {string.Join(", ", cut.Names)}");
        CountIf(parent.IsProvisional, "cuts during a base");
        CountIf(parent.Cursors.Count < before.Cursors.Count, "cuts after lost notes");
        CountIf(parent.Open is [_, ..] && cut.Names.Except(chain.Cuts[^1].Names).Any(), "returns to open registers");
        CountIf(cut.Generation.Number > parent.Generation, "cuts across a purge");
        CountIf(cut.Sources.Exists(source => source.Whole.Generation < cut.Generation.Number), "cuts during a purge");
        CountIf(cut.Layout.Nodes.Count > cut.Layout.Quorums.Acceptors, "cuts of more nodes");
        CountIf(cut.Layout.Quorums.Acceptors == 5, "cuts of five acceptors");
        CountIf(cut.Layout.Zones.Count > 0, "cuts of zones");
        chain.Add(cut, parent.After(cut.Cursors, cut.Generation.Number, increment.Open));
        foreach (var source in cut.Sources.Where(_ => _random.Chance(0.7)))
            Later(() => Use(source.Node, notes => notes.Advance(chain.Reader, source.Cursor)));
    }

    /// <returns>Null if a source has dropped its notes since it was asked.</returns>
    private Dictionary<string, List<string>>? ReadNotes(ChainPosition parent, Cut cut)
    {
        var noted = cut.Names.ToDictionary(node => node, _ => new List<string>());
        foreach (var source in cut.Sources)
            for (var cursor = parent.Cursors.GetValueOrDefault(source.Name, source.Cursor); cursor.Number < source.Cursor.Number; )
            {
                if (ChangeNote.ReadPage(source.Store.Rows.Read, cursor, source.Cursor.Number, PageBytes()) is not { } page)
                    return null;
                noted[source.Name].AddRange(page.Changed);
                cursor = page.Upto;
            }
        return noted;
    }

    /// <summary>The nodes that vote in a layout; with some probability, only just enough of them.</summary>
    private List<SimulatedNode> Reach(ClusterLayout layout, double misses) =>
        _world
            .Nodes.Where(node => Votes(node) && node.Layout.Fingerprint == layout.Fingerprint && layout.IndexOf(node.Name) >= 0)
            .OrderBy(_ => _random.NextDouble())
            .UntilCovered(layout, node => node.Name, more: _random.Chance(misses) ? 0 : int.MaxValue);

    private bool Votes(SimulatedNode node) =>
        node is { Serves: true, NotVotingReason: null } && _world.Changes.MayVote(node) && !_world.Forgetting.Forgot(node);

    /// <returns>Null if the node does not answer.</returns>
    private bool? Use(SimulatedNode node, Func<ChangeNotes, bool> use) =>
        !Votes(node)
            ? null
            : node.Acceptors!.BackUp<bool?>(engine =>
            {
                var notes = engine.OpenNotes();
                notes.BytesMax = _noteBytesMax;
                return use(notes);
            });

    private bool Erase(ChangeNotes notes) => notes.Erase(_world.Plan.Purges ? notes.LastPurge : notes.Durable.Number);

    private int PageBytes() => _random.Next(1, _pageBytesMax);

    private void CountIf(bool happens, string what)
    {
        if (happens)
            _world.Count(what);
    }

    private void Later(Action action) => _world.Events.After(_random.Spread(_world.Plan.FaultsEnd / 2000, _world.Plan.FaultsEnd / 40), () =>
        {
            if (!_world.Healed)
                action();
        });
}
