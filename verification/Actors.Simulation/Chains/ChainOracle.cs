using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;
using Actors.Simulation.Worlds;
using Rows = System.Collections.Generic.Dictionary<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Simulation.Chains;

/// <summary>
/// A folded chain equals a full backup of its last cut, from the same sources. Two differences are allowed. A floor may differ because a
/// node that had it was missing; then slots count from the higher floor on. And a source that drops out of the base may count for some keys
/// and not for others, as in any full backup.
/// </summary>
/// <param name="world">The world.</param>
/// <param name="cuts">Those of the folded files.</param>
/// <param name="dropped">See <see cref="Chain.Dropped"/>.</param>
internal sealed class ChainOracle(World world, List<Cut> cuts, List<string> dropped)
{
    private readonly Cut _last = cuts[^1];

    /// <returns>The violation; null if there is none.</returns>
    public string? Check(Rows folded)
    {
        world.Count("cuts compared");
        if (cuts.Count > 1 && dropped.Count > 0)
            world.Count("cuts after a dropout");
        if (!_last.Layout.Covers(_last.Names.Except(dropped)))
            return "too few of the sources are in the base";
        Rows[] backups = [.. Enumerable.Range(0, dropped.Count + 1).Select(count => BackUp(dropped.Take(count)))];
        var full = backups[0];
        foreach (var key in folded.Keys.Union(full.Keys))
        {
            if (dropped.Count == 0 && folded.ContainsKey(key) && IsTrimmed(folded, key))
                return $"the chain has {key} below its floor";
            var own = folded.GetValueOrDefault(key);
            if (IsTrimmed(folded, key) || IsTrimmed(full, key) || backups.Any(backup => backup.GetValueOrDefault(key) == own))
                continue;
            if (!SlotKey.IsFloor(key) || !IsExplained(key, FloorIn(folded, key), FloorIn(full, key)))
                return $"{key} is {Show(folded, key)}, and {Show(full, key)} in a full backup of {string.Join(", ", _last.Names)}";
            world.Count("floors of missing nodes");
        }
        return null;
    }

    private Rows BackUp(IEnumerable<string> without) =>
        BackupPages.Merge(_last.Layout, _last.Read(source => source.Whole, without)).Registers.ToDictionary();

    /// <summary>A higher floor is that of a node that is missing now. A lower one, of a state alone, is that of a cut without the nodes
    /// that have more.</summary>
    private bool IsExplained(RegisterKey key, long folded, long full)
    {
        var earlier = cuts.Where(cut => IsOfLastLife(key, cut)).Select(cut => FloorsIn(cut, key));
        var now = FloorsIn(_last, key);
        if (folded > full)
            return earlier.Any(floors => floors.Any(floor => floor.Value == folded && !now.ContainsKey(floor.Key)));
        return PurgeList.LogOf(key) is not null
            && earlier.Any(floors => floors.Values.Max() == folded && floors.Keys.All(node => now.GetValueOrDefault(node) <= folded));
    }

    private bool IsOfLastLife(RegisterKey key, Cut cut) =>
        PurgeList.LogOf(key) is not { } log
        || world.Purges?.Ledger is not { } ledger
        || ledger.PlaceOf(log, 0, cut.Generation.Number) == ledger.PlaceOf(log, 0, _last.Generation.Number);

    private static Dictionary<string, long> FloorsIn(Cut cut, RegisterKey key) =>
        cut.Sources.ToDictionary(
            source => source.Name,
            source => cut.Generation.Keeps(source.Whole.Generation, key) ? TrimmedSlot.FloorOf(source.Store.Rows.Read(key)) : 0
        );

    private static long FloorIn(Rows rows, RegisterKey key) => TrimmedSlot.FloorOf(rows.GetValueOrDefault(key, AcceptorState.Initial));

    private static bool IsTrimmed(Rows rows, RegisterKey key) => SimulatedDisk.StateOf(rows, key) == TrimmedSlot.State;

    private static string Show(Rows rows, RegisterKey key) =>
        SlotKey.IsFloor(key) ? $"{FloorIn(rows, key)}"
        : rows.GetValueOrDefault(key)?.Chosen is { } value ? Name.Of(value)
        : "absent";
}
