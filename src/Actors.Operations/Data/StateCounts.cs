namespace Actors.Operations;

/// <summary>Counts the grain states at each moment, so that an empty cluster can be told from a small one. Large backups are not read:
/// their size says enough.</summary>
internal static class StateCounts
{
    private const long BytesMax = 64_000_000;

    /// <returns>The counts of the latest chains and single backups that have at most 64 MB together, up to any damaged file.</returns>
    public static async Task<Dictionary<BackupMoment, int>> ReadAsync(BackupCatalog catalog, CancellationToken cancellationToken)
    {
        var (counts, left) = (new Dictionary<BackupMoment, int>(), BytesMax);
        foreach (var run in catalog.Runs.Reverse().Where(run => run[^1].Size <= left))
        {
            left -= run[^1].Size!.Value;
            var states = new HashSet<string>();
            try
            {
                foreach (var moment in run)
                {
                    using var pages = await moment.OpenOwnAsync(cancellationToken);
                    for (var logs = new BackupData(pages); await logs.NextLogAsync(cancellationToken) is { } log; )
                        _ = log.Size is null ? states.Remove(log.Log) : states.Add(log.Log);
                    counts[moment] = states.Count;
                }
            }
            catch (BackupException)
            {
                // 'backup verify' names the file.
            }
        }
        return counts;
    }
}
