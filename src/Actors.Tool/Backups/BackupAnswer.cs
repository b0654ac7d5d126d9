using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>What a command says of the file of a backup.</summary>
internal sealed record BackupAnswer(string File, DateTimeOffset TakenAt, long Registers, long Bytes, string? Losses)
{
    /// <inheritdoc cref="BackupSummary.Moment"/>
    public string? Moment { get; init; }

    /// <inheritdoc cref="BackupSummary.Warning"/>
    public string? Warning { get; init; }

    /// <summary>After a restore, whether it is a drill.</summary>
    public bool? Drill { get; init; }

    /// <summary>After a restore, the background work that starts, or that a drill holds back.</summary>
    public IReadOnlyList<string>? Work { get; init; }

    /// <summary>What <c>--keep</c> did; null without it.</summary>
    public Pruned? Directory { get; init; }

    /// <summary>What a restore means for states that expire; null if there are none.</summary>
    public RestoredExpiry? Expiry { get; init; }

    public static BackupAnswer Of(string file, BackupSummary summary) =>
        new(file, summary.TakenAt, summary.Registers, summary.Bytes, summary.Losses) { Moment = summary.Moment };

    /// <summary>Does something with a backup, shows how far it is, and says what the backup has.</summary>
    public static async Task<Answer> ShowAsync(
        Runner runner,
        ParseResult parsed,
        string file,
        string begin,
        Func<IProgress<BackupProgress>, Task<BackupSummary>> run
    )
    {
        BackupSummary? summary = null;
        await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, !runner.AsJson(parsed), begin, async tell =>
            summary = await run(new Told<BackupProgress>(tell))
        );
        return Answer.Line(ExitCode.Done, Of(file, summary!), $"{file}: {summary}.");
    }

    /// <summary>The answer of <see cref="ShowAsync"/>, and what became of the other backups.</summary>
    public static Answer With(Answer answer, Pruned pruned) =>
        answer with
        {
            Json = (BackupAnswer)answer.Json! with { Directory = pruned },
            Print = terminal =>
            {
                answer.Print(terminal);
                terminal.Output.WriteLine($"Kept: {string.Join(", ", pruned.Kept)}.");
                if (pruned.Deleted.Count > 0)
                    terminal.Output.WriteLine($"Deleted: {string.Join(", ", pruned.Deleted)}.");
                foreach (var warning in pruned.Warnings)
                    terminal.Error.WriteLine(warning);
            },
        };

    /// <summary>The answer of <see cref="ShowAsync"/>, and what the states' expiry will do.</summary>
    public static Answer With(Answer answer, RestoredExpiry expiry) =>
        answer with
        {
            Json = (BackupAnswer)answer.Json! with { Expiry = expiry },
            Print = terminal =>
            {
                answer.Print(terminal);
                terminal.Output.WriteLine(
                    $"States with ExpireAfter: {expiry.States:N0}. "
                        + (
                            expiry.KeepAges
                                ? "They keep their age: those that are older by now are cleared as soon as the application runs."
                                : "Their time to live restarts now."
                        )
                );
            },
        };

    /// <summary>Opens a backup to read it.</summary>
    /// <exception cref="UsageException">That is not possible.</exception>
    public static Stream Open(Terminal terminal, string file)
    {
        if (file == FileArguments.Standard && terminal.IsInputTerminal)
            throw new UsageException("'-' reads the backup from the standard input, which is a terminal. Redirect it, as in < FILE.");
        return FileArguments.Open(terminal, file);
    }

    /// <summary>Where a backup is to be written.</summary>
    /// <exception cref="UsageException">It is a terminal.</exception>
    public static string Target(Terminal terminal, string file) =>
        file == FileArguments.Standard && terminal.IsOutputTerminal
            ? throw new UsageException(
                "'-' writes the backup to the standard output, which is a terminal. Redirect it, as in | gzip > FILE."
            )
            : file;
}

/// <param name="States">About how many states count towards their <c>ExpireAfter</c>.</param>
/// <param name="KeepAges">Whether they count on from their last write.</param>
internal sealed record RestoredExpiry(long States, bool KeepAges);
