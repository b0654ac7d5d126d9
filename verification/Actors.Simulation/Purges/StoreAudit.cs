using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Purges;

/// <summary>Looks at all stores again and again, and merges some of them as a backup, a recovery and a list do. None of these may have a
/// row of another life, and backups and lists must have the latest version of each state.</summary>
internal sealed class StoreAudit
{
    private static readonly RangeRequest Heads = new(RangeKind.Heads, KeySpace.Log + "grains/", null, int.MaxValue);

    private readonly World _world;
    private readonly PurgeWorkload _workload;
    private readonly SeededRandom _random;

    public StoreAudit(World world, PurgeWorkload workload)
    {
        (_world, _workload, _random) = (world, workload, world.Plan.Stream("audits"));
        PlanNext();
    }

    private Ledger Ledger => _workload.Ledger;

    private void PlanNext() => _world.Events.After(_random.Between(TimeSpan.Zero, _world.Plan.FaultsEnd / 20), () =>
        {
            if (_world.Healed)
                return;
            Audit();
            PlanNext();
        });

    private void Audit()
    {
        var pages = new Dictionary<string, StorePage>();
        foreach (var node in _world.Nodes.Where(node => node.Disk.IsOpen))
        {
            var page = pages[node.Name] = StoreGeneration.ReadPage(node.Disk, null, int.MaxValue);
            Ledger.CheckRows(node.Name, page, page.Generation);
        }
        var left = _world.Boundary.OnPages(PageUse.Recovery, pages.Where(_ => _random.Chance(0.5)).ToDictionary());
        if (left.Count > 0)
            Ledger.CheckRows("a recovery", BackupPages.MergeRest([.. left.Values]), StoreGeneration.LatestOf(left.Values).Number);
        var layout = _world.Layout;
        var sources = pages
            .Where(page => layout.IndexOf(page.Key) >= 0 && _world.Find(page.Key)!.Votes)
            .OrderBy(_ => _random.NextDouble())
            .UntilCovered(layout, page => page.Key, more: _random.Next(2))
            .ToDictionary();
        if (!layout.Covers(sources.Keys))
            return;
        if (sources.Values.DistinctBy(page => page.Generation).Count() > 1)
            _world.Count("backups during a purge");
        BackUp(layout, sources);
        List(layout, sources.Keys);
    }

    private void BackUp(ClusterLayout layout, Dictionary<string, StorePage> sources)
    {
        var generation = StoreGeneration.LatestOf(sources.Values);
        var pages = generation.Advance(_world.Boundary.OnPages(PageUse.Backup, sources));
        if (pages.Count < sources.Count)
            _world.Report("Backup", $"the stores of {string.Join(", ", sources.Keys)} cannot be brought to one generation");
        else
            Check("a backup", BackupPages.Merge(layout, pages), generation.Number);
    }

    private void List(ClusterLayout layout, IEnumerable<string> nodes)
    {
        var pages = nodes.ToDictionary(node => node, node => new StoreRange(_world.Find(node)!.Disk, Heads).Read());
        var answers = _world.Boundary.OnPages(PageUse.List, pages).ToDictionary(page => page.Key, page => new NodeRange(page.Value, false));
        if (RangeMerge.IsEnough(layout, answers) && RangeMerge.Merge(layout, Heads.Kind, answers) is var list)
            Check("a list", list, list.Generation);
    }

    private void Check(string source, StorePage page, long generation)
    {
        Ledger.CheckRows(source, page, generation);
        foreach (var log in _workload.Logs)
        {
            var last = page.Registers.Max(row => SlotKey.TryParse(row.Key, out var slot) && slot.Log == log ? slot.Slot : (long?)null);
            var (place, known) = (Ledger.PlaceOf(log, last ?? -1, generation), Ledger.Latest(log));
            if (place.CompareTo(known) < 0)
                _world.Report("Backup", $"{source} ends {log} with {place}, and {known} was decided before");
            if (last is { } end && page.Registers.Last(row => row.Key == new SlotKey(log, end).Key).Value.Chosen is { } version)
                Ledger.CheckCleared(source, place, version);
        }
    }
}

/// <summary>What the pages of stores are merged for.</summary>
internal enum PageUse
{
    Inheritance,
    Backup,
    Increment,
    Recovery,
    List,
}
