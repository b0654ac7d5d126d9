namespace Actors.Operations;

/// <summary>The order in which backups were taken. Restores, epochs and the counters of stores decide; the clocks decide only between
/// backups that share none of these.</summary>
internal static class MomentOrder
{
    public static int Compare(BackupMoment one, BackupMoment other)
    {
        var order = (one.Timeline, other.Timeline) switch
        {
            _ when one.Chain is not null && one.Chain == other.Chain => one.Number.CompareTo(other.Number),
            ({ } a, { } b) when a.Id == b.Id => one.Epoch == other.Epoch ? CompareStores(one, other) : one.Epoch.CompareTo(other.Epoch),
            ({ } a, { } b) when a.Continues(b.Id) || b.Continues(a.Id) => a.Restores.Count.CompareTo(b.Restores.Count),
            _ => 0,
        };
        return order != 0 ? order : one.TakenAt.CompareTo(other.TakenAt);
    }

    /// <summary>Merges runs that are each in order. Clocks only interleave whole clusters, so they cannot reorder a timeline.</summary>
    public static IReadOnlyList<BackupMoment> Merge(IEnumerable<IReadOnlyList<BackupMoment>> runs) =>
        Interleave([.. runs.GroupBy(run => run[0].Timeline?.Cluster).Select(MergeCluster)]);

    private static IReadOnlyList<BackupMoment> MergeCluster(IEnumerable<IReadOnlyList<BackupMoment>> runs) =>
        [
            .. runs.OrderBy(run => run[0].Timeline?.RestoredAt)
                .GroupBy(run => run[0].Timeline?.Id)
                .SelectMany(timeline => Interleave([.. timeline])),
        ];

    private static IReadOnlyList<BackupMoment> Interleave(ReadOnlySpan<IReadOnlyList<BackupMoment>> runs)
    {
        if (runs.Length < 2)
            return runs.IsEmpty ? [] : runs[0];
        var (left, right) = (Interleave(runs[..(runs.Length / 2)]), Interleave(runs[(runs.Length / 2)..]));
        var all = new List<BackupMoment>(left.Count + right.Count);
        for (var (l, r) = (0, 0); l < left.Count || r < right.Count; )
            all.Add(r == right.Count || (l < left.Count && Compare(left[l], right[r]) <= 0) ? left[l++] : right[r++]);
        return all;
    }

    /// <summary>Any two cuts of an epoch share a node. Chains of 0.6 have only the cursors.</summary>
    private static int CompareStores(BackupMoment one, BackupMoment other)
    {
        var (own, others) = (one.Sequences, other.Sequences) is ({ } a, { } b) ? (a, b) : (NotesOf(one), NotesOf(other));
        return own.Sum(node => node.Value.CompareTo(others.GetValueOrDefault(node.Key, node.Value)));
    }

    /// <summary>A node that missed a cut keeps its cursor of the cut before.</summary>
    private static Dictionary<string, long> NotesOf(BackupMoment moment) =>
        moment
            .Cursors?.Where(node => node.Value != moment.Parent?.Cursors?.GetValueOrDefault(node.Key))
            .ToDictionary(node => node.Key, node => node.Value.Number)
        ?? [];
}
