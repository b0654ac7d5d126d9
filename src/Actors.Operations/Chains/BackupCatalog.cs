using System.Text.RegularExpressions;
using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>The moments that a directory can restore: those of its chains, and its single backups.</summary>
internal sealed partial class BackupCatalog
{
    public BackupCatalog(string path, IEnumerable<BackupChain> chains, IEnumerable<BackupMoment> singles, DateTimeOffset now)
    {
        var all = chains.OrderBy(chain => chain.BeganAt).ToList();
        foreach (var setup in all.Where(chain => chain.Last is not null).GroupBy(chain => chain.Last!.Link!.Cluster))
        {
            var assumed = setup.LastOrDefault(chain => chain.OwnTimeline is not null)?.OwnTimeline;
            foreach (var chain in setup)
                chain.Timeline = assumed ?? new($"{setup.Key:N}"[..RestoreRecord.IdLength], []);
        }
        var starts = MomentOrder.Merge([
            .. from chain in all where chain.Last is not null select new[] { chain.Files.ElementAtOrDefault(0) ?? chain.Last },
        ]);
        (Path, Now, Chains) = (path, now, [.. all.Where(chain => chain.Last is null), .. starts.Select(start => start.Chain!)]);
        Runs = [.. Chains.Select(chain => chain.Moments).Where(run => run.Count > 0), .. singles.Select(single => new[] { single })];
    }

    /// <summary>The directory.</summary>
    public string Path { get; }

    public DateTimeOffset Now { get; }

    /// <summary>The chains, in the order in which they began. Those without a readable file come first.</summary>
    public IReadOnlyList<BackupChain> Chains { get; }

    /// <summary>The moments of each chain that has any, and each single backup.</summary>
    public IReadOnlyList<IReadOnlyList<BackupMoment>> Runs { get; }

    /// <summary>What can be restored, of all timelines.</summary>
    public IReadOnlyList<BackupMoment> Moments => field ??= MomentOrder.Merge(Runs);

    /// <summary>A message for each bad file.</summary>
    public IReadOnlyList<string> Problems => [.. Chains.Select(chain => chain.Problem).OfType<string>(), .. BadSingles];

    /// <summary>A message for each single backup that cannot be read.</summary>
    public IReadOnlyList<string> BadSingles { get; private init; } = [];

    /// <summary>The last file of each timeline, even if a damaged file comes before it.</summary>
    public IReadOnlyList<BackupMoment> Ends =>
        field ??= [
            .. from last in Runs.Select(run => run[^1]).Union(Chains.Where(chain => chain.Problem is not null).Select(chain => chain.Last))
            where last?.Timeline is not null
            group last by last.Timeline!.Id into timeline
            select timeline.Max(Comparer<BackupMoment>.Create(MomentOrder.Compare)),
        ];

    /// <summary>The ends that no restore has succeeded. A timeline that was backed up after the restore competes with its child.</summary>
    public IReadOnlyList<BackupMoment> Heads =>
        field ??= [
            .. Ends.Where(end =>
                !Ends.Any(later =>
                    later.Timeline is { IsDrill: false } heir
                    && end.TakenAt <= heir.LeftAt(end.Timeline!.Id)
                    && end.TakenAt <= later.TakenAt
                )
            ),
        ];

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
                return new(path, [], [await ReadSingleAsync(path)], DateTimeOffset.UtcNow);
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
                    problems.Add(FileRights.Explain(exception));
                }
            return new(path, chains, singles, DateTimeOffset.UtcNow) { BadSingles = problems };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BackupException($"'{path}' cannot be read: {FileRights.Explain(exception)}", exception);
        }

        async Task<BackupMoment> ReadSingleAsync(string single)
        {
            var moment = await BackupMoment.ReadSingleAsync(single, cancellationToken);
            await (verify?.Invoke(single) ?? Task.CompletedTask);
            return moment;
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

    /// <summary>The line of succession in which a choice lies.</summary>
    /// <param name="own">The id of a timeline that is meant by default, if the directory has it.</param>
    /// <exception cref="BackupException">The directory lacks that line, or has several and the choice names none.</exception>
    public BackupLine LineOf(MomentChoice choice, string? own = null)
    {
        if (choice is { Id: { } id, Timeline: null })
            return new(this, (Moments.FirstOrDefault(moment => moment.Id == id) ?? throw Lacks($"moment {id}")).Timeline);
        var named = choice.Timeline?.ToLowerInvariant();
        if (Ends.FirstOrDefault(end => end.Timeline!.Id == (named ?? own)) is { } exact)
            return new(this, exact.Timeline);
        var heads = Heads.Where(head => named is null || head.Timeline!.Cluster == named).ToList();
        if (heads.Exists(head => !head.Timeline!.IsDrill))
            heads.RemoveAll(head => head.Timeline!.IsDrill);
        return heads switch
        {
            [] when named is not null => throw Lacks($"timeline or cluster {named}"),
            [] or [_] => new(this, heads.FirstOrDefault()?.Timeline),
            _ => throw new BackupException(
                $"'{Path}' has the backups of "
                    + (heads.DistinctBy(head => head.Timeline!.Cluster).Count() > 1 ? "unrelated clusters. " : "competing timelines. ")
                    + string.Join(' ', heads.Select(Describe))
                    + " Choose one with --timeline ID, or a moment by its id. 'actors backup list' counts their states."
            ),
        };
    }

    /// <summary>Whether a chain has the last moment that can be restored of one of the <see cref="Heads"/>.</summary>
    public bool IsLastOfItsLine(BackupChain chain) =>
        Heads.Any(head =>
            head.Timeline!.Id == chain.Timeline?.Id && new BackupLine(this, head.Timeline).Moments.LastOrDefault()?.Chain == chain
        );

    /// <summary>For people: the timeline of one of the <see cref="Ends"/>, its origin, and its last backup.</summary>
    public string Describe(BackupMoment end)
    {
        var timeline = end.Timeline!;
        var branch =
            timeline.Branch is { } backup && RestoreRecord.MomentOf(backup) is var id
                ? $" at {Moments.FirstOrDefault(moment => moment.Id == id)?.ToString() ?? $"moment {id}"}"
                : "";
        return $"The {timeline}{(timeline.Parent is { } parent ? $", restored from timeline {parent}{branch}," : "")} "
            + $"ends at {end}, which has {Amounts.OfBytes(end.Size!.Value)}.";
    }

    /// <summary>Says that the directory lacks what a caller has named.</summary>
    public BackupException Lacks(string what) =>
        new(
            string.Join(' ', Problems.Prepend($"'{Path}' has no {what}."))
                + $" To see the ids: actors backup list {ShellText.Quote(System.IO.Path.GetFullPath(Path))} --all"
        );

    /// <summary>Says why it has no moment.</summary>
    public BackupException NoBackups() =>
        new(
            Chains.Any(chain => chain.IsUnfinished)
                ? $"'{Path}' has no backup yet: its first full backup is not finished."
                : string.Join(' ', Problems.Prepend($"'{Path}' has no backups."))
        );

    private static IEnumerable<ChainFolder> FoldersOf(string directory) =>
        new ChainFolder(System.IO.Path.TrimEndingDirectorySeparator(directory)) is var own
        && (own.NamedAt is not null || own.Numbers is [.., > 0])
        && !ChainFolder.In(directory).Any()
            ? [own]
            : ChainFolder.In(directory);

    [GeneratedRegex(@"^backup-[0-9][0-9-]*\z")]
    private static partial Regex SingleName();
}
