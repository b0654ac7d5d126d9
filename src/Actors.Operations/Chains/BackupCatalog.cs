using System.Text.RegularExpressions;

namespace Actors.Operations;

/// <summary>The moments that a directory can restore: those of its chains, and its single backups.</summary>
/// <param name="Path">The directory.</param>
/// <param name="Chains">Its chains, by their beginning.</param>
/// <param name="Moments">What can be restored, by time.</param>
/// <param name="Problems">A message for each bad file.</param>
internal sealed partial record BackupCatalog(
    string Path,
    IReadOnlyList<BackupChain> Chains,
    IReadOnlyList<BackupMoment> Moments,
    IReadOnlyList<string> Problems
)
{
    /// <summary>The neighbouring moments between which a follower has missed more than one cut.</summary>
    public IEnumerable<(BackupMoment From, BackupMoment To)> Gaps =>
        Moments.Zip(Moments.Skip(1)).Where(pair => pair.Second.TakenAt - pair.First.TakenAt > 2.5 * pair.First.Link?.Every);

    /// <summary>Reads a directory of backups, the folder of one chain, or one file.</summary>
    /// <param name="path">Its path.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <param name="verify">Checks a whole file; null to read only the beginning and the end of each.</param>
    /// <exception cref="BackupException">The path cannot be read.</exception>
    public static async Task<BackupCatalog> ReadAsync(string path, CancellationToken cancellationToken, Func<string, Task>? verify = null)
    {
        try
        {
            if (File.Exists(path))
                return new(path, [], [await ReadSingleAsync(path)], []);
            if (!Directory.Exists(path))
                throw new BackupException($"'{path}' cannot be read: there is no such directory or file.");
            var (chains, singles, problems) = (new List<BackupChain>(), new List<BackupMoment>(), new List<string>());
            foreach (var folder in FoldersOf(path))
                chains.Add(await BackupChain.ReadAsync(folder, verify, cancellationToken));
            foreach (var name in SingleNames(path))
                try
                {
                    singles.Add(await ReadSingleAsync(System.IO.Path.Combine(path, name)));
                }
                catch (BackupException exception)
                {
                    problems.Add(exception.Message);
                }
            chains.Sort((one, other) => one.BeganAt.CompareTo(other.BeganAt));
            return new(
                path,
                chains,
                [.. chains.SelectMany(chain => chain.Moments).Concat(singles).OrderBy(moment => moment.TakenAt)],
                [.. chains.Select(chain => chain.Problem).OfType<string>(), .. problems]
            );
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BackupException($"'{path}' cannot be read: {exception.Message}", exception);
        }

        async Task<BackupMoment> ReadSingleAsync(string single)
        {
            var file = (await BackupFile.OpenAsync(single, cancellationToken)).RequireFull();
            await (verify?.Invoke(single) ?? Task.CompletedTask);
            return new(single, file.Header, file.Link, new FileInfo(single).Length, null);
        }
    }

    /// <summary>The single backups in a directory: the files called <c>backup-</c>, digits, an ending. A link is left out: it would count
    /// a backup twice, and the file behind it could be the one that is deleted. So is what has no length: opening a named pipe would wait
    /// without end.</summary>
    public static List<string> SingleNames(string directory, string ending = "") =>
        Directory.Exists(directory)
            ?
            [
                .. new DirectoryInfo(directory)
                    .EnumerateFiles($"*{ending}", new EnumerationOptions { AttributesToSkip = FileAttributes.ReparsePoint })
                    .Where(file => file.Length > 0)
                    .Select(file => file.Name)
                    .Where(name => SingleName().IsMatch(name[..^ending.Length]))
                    .Order(StringComparer.Ordinal),
            ]
            : [];

    /// <summary>The last moment at or before a time. A time without a fraction includes its second, because moments are shown so.</summary>
    /// <param name="time">The time; null for the latest moment.</param>
    /// <exception cref="BackupException">There is none, or a bad file may have had a later one.</exception>
    public BackupMoment At(DateTimeOffset? time)
    {
        var limit = time ?? DateTimeOffset.MaxValue;
        var end = limit.Ticks % TimeSpan.TicksPerSecond == 0 ? limit.AddTicks(TimeSpan.TicksPerSecond - 1) : limit;
        // If a clock was set back, a moment that seems early enough contains one that is too late.
        var late = Chains.SelectMany(chain => chain.Moments.SkipWhile(moment => moment.TakenAt <= end)).ToHashSet();
        var found = Moments.LastOrDefault(moment => moment.TakenAt <= end && !late.Contains(moment));
        var broken = Chains.LastOrDefault(chain =>
            chain.Problem is not null
            && !(found?.TakenAt >= chain.LastAt)
            && (chain.Moments is [.., var good] ? good.TakenAt < limit : chain.BeganAt <= end)
        );
        if (broken is not null)
            throw new BackupException(broken.Problem + (found is null ? "" : $" To go on without that file, give the time {Show(found)}."));
        return found
            ?? throw (
                Moments is [var first, ..]
                    ? new(
                        $"'{Path}' has no backup as early as {Operations.Moments.Show(limit, TimeProvider.System)}. "
                            + $"Its first is of {Show(first)}."
                    )
                    : NoBackups()
            );
    }

    /// <summary>Says why it has no moment.</summary>
    public BackupException NoBackups() =>
        new(
            Chains.Any(chain => chain.IsUnfinished)
                ? $"'{Path}' has no backup yet: its first full backup is not finished."
                : string.Join(' ', Problems.Prepend($"'{Path}' has no backups."))
        );

    private static string Show(BackupMoment moment) => Operations.Moments.Show(moment.TakenAt);

    private static IEnumerable<ChainFolder> FoldersOf(string directory) =>
        new ChainFolder(System.IO.Path.TrimEndingDirectorySeparator(directory)) is var own
        && (own.NamedAt is not null || own.Numbers is [.., > 0])
        && !ChainFolder.In(directory).Any()
            ? [own]
            : ChainFolder.In(directory);

    [GeneratedRegex(@"^backup-[0-9][0-9-]*\z")]
    private static partial Regex SingleName();
}
