using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The backup that a command line means: a file, the standard input, or a moment of a directory.</summary>
internal sealed class BackupChoice(Runner runner)
{
    public Option<MomentChoice?> At { get; } =
        new("--at")
        {
            Description =
                "In a directory of backups, the id of a moment, or the last moment at or before this time: "
                + $"{Moments.Examples}. Default: the latest.",
            HelpName = "TIME",
            CustomParser = result => Parsers.Moment(result, runner.Time),
        };

    public Option<string> Timeline { get; } = TimelineOption();

    public static Option<string> TimelineOption() =>
        new("--timeline")
        {
            Description = "If the directory has several timelines or clusters, the id of one. 'backup list' shows them.",
            HelpName = "ID",
        };

    public bool IsGiven(ParseResult parsed) => parsed.GetValue(At) is not null || parsed.GetValue(Timeline) is not null;

    /// <summary>Does something with the backup, and says first which moment it has chosen.</summary>
    /// <param name="isHarmless">Whether the latest single backup of a directory may be taken without <see cref="At"/>. Jobs of earlier
    /// releases rely on the refusal of such a restore, which lists the files.</param>
    /// <exception cref="UsageException">The path names no backup.</exception>
    /// <exception cref="BackupException">The directory cannot restore that moment.</exception>
    public async Task<Answer> UseAsync(
        ParseResult parsed,
        string path,
        bool isHarmless,
        Func<IBackup, Task<Answer>> use,
        CancellationToken cancellationToken
    )
    {
        var (isGiven, at) = (IsGiven(parsed), parsed.GetValue(At).GetValueOrDefault() with { Timeline = parsed.GetValue(Timeline) });
        if (isGiven && path == FileArguments.Standard)
            throw new UsageException("--timeline or --at needs a directory of backups, and '-' is a single one.");
        if (path != FileArguments.Standard && (isGiven || Directory.Exists(path)))
        {
            var catalog = await BackupCatalog.ReadAsync(path, cancellationToken);
            var singles = BackupCatalog.SingleNames(path);
            if (isGiven || catalog.Chains.Count > 0 || (isHarmless && singles.Count > 0))
                return await catalog
                    .LineOf(at)
                    .UseAsync(at, async (moment, warning) =>
                    {
                        if (!runner.AsJson(parsed))
                            runner.Terminal.Error.WriteLine(
                                $"Using the backup of {Moments.Show(moment.TakenAt, runner.Time)}, moment {moment.Id}"
                                    + (moment.Timeline is { } timeline ? $", in the {timeline}." : ".")
                            );
                        if (warning is not null && !runner.AsJson(parsed))
                            runner.Terminal.Error.WriteLine($"warning: {warning}");
                        var answer = await use(moment);
                        return answer.Json is BackupAnswer json ? answer with { Json = json with { Warning = warning } } : answer;
                    });
            if (singles.Count > 0)
                throw new UsageException(
                    $"'{path}' is a directory. Give '--at now' for its latest backup, or name a backup in it: {string.Join(", ", singles)}."
                );
            if (StoppedNode.IsAt(path))
                throw new UsageException($"'{path}' is the data directory of a node, and no backup. For a single node, use 'actors move'.");
        }
        await using var file = BackupAnswer.Open(runner.Terminal, path);
        return await use(new StreamedBackup(file));
    }
}
