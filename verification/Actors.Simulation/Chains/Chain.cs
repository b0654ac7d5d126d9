using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Chains;

/// <summary>The files of a chain of backups. Its base is read page by page, while increments are added.</summary>
internal sealed class Chain(World world, string reader, Cut first, Func<int> pageBytes)
{
    private readonly OpenRegisters _open = new(first.Layout, []);
    private int _checked;

    public string Reader => reader;

    /// <summary>That of the base, and those of the increments.</summary>
    public List<Cut> Cuts { get; } = [first];

    /// <summary>The nodes that have dropped out of the base, in order.</summary>
    public List<string> Dropped { get; } = [];

    public ChainPosition Position { get; private set; } =
        new(first.Layout.Epoch, first.Generation.Number, first.Cursors, [], IsProvisional: true);

    /// <summary>The last position of the base; null while it is read.</summary>
    public ChainPosition? Whole { get; private set; }

    /// <summary>Reads the next page of the base.</summary>
    /// <returns>False if too few sources are left.</returns>
    public bool TryReadBase(Func<Source, bool> fails)
    {
        Dropped.AddRange([.. first.Sources.Where(fails).Select(source => source.Name).Except(Dropped)]);
        if (!first.Layout.Covers(first.Names.Except(Dropped)))
            return false;
        var after = first.Pages.LastOrDefault()?.Upto;
        var pages = Read(after);
        var filter = new FloorFilter(after, BackupPages.Merge(first.Layout, pages));
        while (filter.After is { } floors)
            filter.Take(floors, BackupPages.Merge(first.Layout, Read(floors)));
        first.Pages.Add(filter.Page);
        if (!CanCopy(after, first.Pages[^1]))
            _open.Take(pages, first.Pages[^1]);
        if (first.Pages[^1].Upto is not null)
            return true;
        var cursors = first.Cursors.ExceptBy(Dropped, cursor => cursor.Key).ToDictionary();
        Whole = new(first.Layout.Epoch, first.Generation.Number, cursors, _open.Keys, IsProvisional: false);
        Check();
        return true;
    }

    /// <summary>The file of an increment is durable.</summary>
    public void Add(Cut cut, ChainPosition position)
    {
        Cuts.Add(cut);
        Position = position;
        Check();
    }

    /// <summary>Whether an <see cref="UndecodedPage"/> has all rows of a merged page. As far as both reach, they must be equal.</summary>
    private bool CanCopy(RegisterKey? after, StorePage merged)
    {
        if (first.Layout.AcceptorsOfAll is null || first.Sources.Exists(source => source.Whole.Generation != first.Generation.Number))
            return false;
        var stores = first.Sources.ExceptBy(Dropped, source => source.Name).Select(source => source.Store.Rows).ToList();
        var bytes = PageCodec.Encode(merged).Length;
        var page = UndecodedPage.Read(stores[0], after, bytes);
        if (!UndecodedPage.IsConfirmed(page, stores.Skip(1).Select(store => UndecodedPage.ReadHash(store, after, bytes))))
            return false;
        var copied = PageCodec.Decode(page);
        if (copied.Registers.Count > 0)
            world.Count("undecoded pages");
        if (!copied.Until(merged.Upto).SequenceEqual(merged.Until(copied.Upto)))
            world.Report("Chain", $"the undecoded page after '{after}' differs from the merged page");
        return copied.Registers.Count >= merged.Registers.Count;
    }

    private Dictionary<string, StorePage> Read(RegisterKey? after) =>
        first.Read(source => source.Store.ReadPage(after, pageBytes()), Dropped);

    private void Check()
    {
        if (Whole is null)
            return;
        Position = Position.With(Whole);
        while (_checked < Cuts.Count)
            if (new ChainOracle(world, Cuts[..++_checked], Dropped).Check(Fold(_checked)) is { } problem)
                world.Report("Chain", $"after {_checked - 1} increments, {problem}");
    }

    private Dictionary<RegisterKey, AcceptorState> Fold(int files)
    {
        var (fold, next, pages) = (new ChainFold(files, pageBytes()), new int[files], new List<StorePage>());
        while (pages is not [.., { Upto: null }])
            if (fold.Next() is { } page)
                pages.Add(page);
            else
                fold.Give(Cuts[fold.Needs].Pages[next[fold.Needs]++]);
        return pages.SelectMany(page => page.Registers).ToDictionary();
    }
}
