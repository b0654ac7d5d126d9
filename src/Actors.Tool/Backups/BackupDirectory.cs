using System.Globalization;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>A directory that keeps the latest backups. They are the files called <c>backup-</c> and digits; no other file is
/// touched.</summary>
internal sealed class BackupDirectory(string path)
{
    /// <summary>Adds a backup, and then deletes those that are older than <paramref name="count"/> undamaged ones.</summary>
    /// <param name="now">Gives the backup its name.</param>
    /// <param name="count">How many undamaged backups stay. The new one is among them, whatever the clocks said at the others.</param>
    /// <param name="write">Writes a backup to a path, or throws.</param>
    /// <param name="cancellationToken">Interrupts it.</param>
    /// <exception cref="UsageException">There is no such directory.</exception>
    /// <exception cref="BackupException">The new backup does not read back. No backup is deleted.</exception>
    public async Task<(T Written, Pruned Pruned)> AddAsync<T>(
        DateTimeOffset now,
        int count,
        Func<string, Task<T>> write,
        CancellationToken cancellationToken
    )
    {
        if (path == FileArguments.Standard || !Directory.Exists(path))
            throw new UsageException($"'{path}' is not a directory. With --keep, name an existing directory: the command names the file.");
        // Listed now: two runs that overlap would otherwise delete each other's backups.
        var earlier = BackupCatalog.SingleNames(path);
        var next = PathOf(string.Create(CultureInfo.InvariantCulture, $"backup-{now.UtcDateTime:yyyy-MM-dd-HHmmss}"));
        await InheritAsync(next + WholeFile.Ending, cancellationToken);
        return (await write(next), await PruneAsync(next, earlier, count, cancellationToken));
    }

    /// <summary>Takes over what the latest interrupted run has left, and deletes what earlier ones have: no run can go on with that, and it
    /// may have filled the disk.</summary>
    private async Task InheritAsync(string heir, CancellationToken cancellationToken)
    {
        foreach (var left in BackupCatalog.SingleNames(path, WholeFile.Ending).Select(PathOf).OrderBy(File.GetLastWriteTimeUtc))
        {
            try
            {
                // A run that still writes has locked its file.
                await using (var file = File.Open(left, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
                    await BackupFile.OpenAsync(file, cancellationToken);
                File.Move(left, heir, overwrite: true);
            }
            catch (Exception exception) when (exception is BackupException or IOException or UnauthorizedAccessException)
            {
                // It is no backup, or belongs to another run or user.
            }
        }
    }

    private async Task<Pruned> PruneAsync(string latest, IReadOnlyList<string> earlier, int count, CancellationToken cancellationToken)
    {
        await BackupFiles.VerifyAsync(latest, progress: null, cancellationToken);
        var pruned = new Pruned([Path.GetFileName(latest)], [], []);
        var (own, others) = (await BackupMoment.ReadSingleAsync(latest, cancellationToken), new List<BackupMoment>());
        foreach (var name in earlier.Except(pruned.Kept))
            await TryAsync($"{name} stays, and does not count towards --keep", async () =>
                others.Add(await BackupMoment.ReadSingleAsync(PathOf(name), cancellationToken))
            );
        var catalog = new BackupCatalog(path, [], [.. others, own], own.TakenAt);
        var expiring = own.Timeline is null ? [] : Retention.Expiring(catalog, own.Timeline);
        // A backup without a timeline may be the last one of a lost cluster.
        var keepsUnknown = false;
        foreach (var other in catalog.Moments.Except([own]).Reverse())
        {
            var name = Path.GetFileName(other.Path);
            var isUnknown = own.Timeline is not null && other.Timeline is null && other.Stores?.Intersect(own.Stores ?? []).Any() != true;
            if (other.Timeline is { } timeline && !expiring.Contains(timeline.Id))
                pruned.Warnings.Add($"{name} stays, because it belongs to the {timeline}. To delete it: rm \"{other.Path}\"");
            else if (pruned.Kept.Count < count || (isUnknown && !keepsUnknown))
                await TryAsync($"{name} does not count towards --keep", async () =>
                {
                    await BackupFiles.VerifyAsync(PathOf(name), progress: null, cancellationToken);
                    keepsUnknown |= isUnknown;
                    if (pruned.Kept.Count < count)
                        pruned.Kept.Add(name);
                    else
                        pruned.Warnings.Add($"{name} stays as the newest backup that names no cluster. To delete it: rm \"{other.Path}\"");
                });
            else
                await TryAsync($"{name} cannot be deleted", () =>
                {
                    File.Delete(PathOf(name));
                    pruned.Deleted.Add(name);
                    return Task.CompletedTask;
                });
        }
        return pruned;

        // If the command failed for an old file, it would be repeated, and each new backup would push an older one out.
        async Task TryAsync(string otherwise, Func<Task> step)
        {
            try
            {
                await step();
            }
            catch (Exception exception) when (exception is BackupException or IOException or UnauthorizedAccessException)
            {
                pruned.Warnings.Add($"{otherwise}: {exception.Message}");
            }
        }
    }

    private string PathOf(string name) => Path.Combine(path, name);
}

/// <summary>What became of the backups of a directory, by name, the latest first.</summary>
/// <param name="Kept">The undamaged ones that stay.</param>
/// <param name="Deleted">Those that were older.</param>
/// <param name="Warnings">A sentence for each file that is damaged or of another cluster, or cannot be read or deleted.</param>
internal sealed record Pruned(List<string> Kept, List<string> Deleted, List<string> Warnings);
