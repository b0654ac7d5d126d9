using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The backup that a command line means: a file, the standard input, or a moment of a directory.</summary>
internal sealed class BackupChoice(Runner runner)
{
    public Option<DateTimeOffset?> At { get; } =
        new("--at")
        {
            Description = $"In a directory of backups, the last moment at or before this time: {Moments.Examples}. Default: the latest.",
            HelpName = "TIME",
            CustomParser = result => Parsers.Moment(result, runner.Time),
        };

    /// <summary>Does something with the backup, and says first which moment it has chosen.</summary>
    /// <exception cref="UsageException">The path names no backup.</exception>
    /// <exception cref="BackupException">The directory cannot restore that moment.</exception>
    public async Task<Answer> UseAsync(
        ParseResult parsed,
        string path,
        Func<IBackup, Task<Answer>> use,
        CancellationToken cancellationToken
    )
    {
        var at = parsed.GetValue(At);
        if (at is not null && path == FileArguments.Standard)
            throw new UsageException("--at needs a directory of backups, and '-' is a single one.");
        if (path != FileArguments.Standard && (at is not null || Directory.Exists(path)))
        {
            var catalog = await BackupCatalog.ReadAsync(path, cancellationToken);
            if (at is not null || catalog.Chains.Count > 0)
            {
                var moment = catalog.At(at);
                var which = at is { } asked ? $"the last one at or before {Moments.Show(asked)}" : "the latest one";
                if (!runner.AsJson(parsed))
                    runner.Terminal.Error.WriteLine($"The backup of {Moments.Show(moment.TakenAt, runner.Time)} is {which}.");
                return await use(moment);
            }
        }
        await using var file = BackupAnswer.Open(runner.Terminal, path);
        return await use(new StreamedBackup(file));
    }
}
