using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Runs <c>backup --follow</c>, and prints a line for each thing that it does.</summary>
internal sealed class Following(Runner runner, ParseResult parsed) : IProgress<BackupEvent>
{
    private readonly Lock _lock = new();
    private readonly Action<string> _progress = ProgressLine.NowAndThen(runner.Terminal.ErrorConsole, !runner.AsJson(parsed));
    private readonly FailureLines _failures = new(runner.Time);

    public async Task<Answer> RunAsync(OperatorProgram program, string directory, ContinuousBackupOptions options, CancellationToken token)
    {
        if (directory == FileArguments.Standard || File.Exists(directory))
            throw new UsageException($"'{directory}' is not a directory. With --follow, name one: the command names the files.");
        if (options.Every < ContinuousBackupOptions.EveryMin)
            throw new UsageException("--every must be at least 5s, because each increment pauses the nodes for some milliseconds.");
        if (options.Keep < options.Every)
            throw new UsageException("--keep must be at least as long as --every.");
        using var cluster = program.Open(parsed);
        if (!runner.AsJson(parsed))
            runner.Terminal.Error.WriteLine(
                $"The follower backs up every {Amounts.OfTime(options.Every)}, and keeps "
                    + (options.Keep is { } keep ? $"every moment of the last {Amounts.OfTime(keep)}." : "all backups.")
            );
        try
        {
            await new BackupFollower(directory, options, ConnectAsync, this, runner.Time).RunAsync(token);
        }
        catch (OperationCanceledException) when (token.IsCancellationRequested)
        {
            // That is how it ends.
        }
        return Answer.Printed.Noting("Stopped. The same command continues the backups.");

        async Task<IBackupNode> ConnectAsync(CancellationToken cancellationToken)
        {
            try
            {
                await cluster.FindAsync(cancellationToken);
                return new BackupRoute(cluster);
            }
            catch (UnreachableException exception)
            {
                // The follower goes on, so the failure never reaches the runner.
                throw new UnreachableException($"{exception.Message} {runner.RemedyOf(exception)}".TrimEnd(), exception);
            }
        }
    }

    public void Report(BackupEvent value)
    {
        lock (_lock)
            if (value.Kind is BackupEventKind.Progress)
                _progress(value.Message);
            else if (value.Kind is BackupEventKind.Warning)
                Answer.Without(ExitCode.Done, value, $"warning: {value.Message}").Write(runner.Terminal, runner.AsJson(parsed));
            else if (value.Kind is not BackupEventKind.Failed)
            {
                _failures.Reset();
                Answer.Line(ExitCode.Done, value, value.Message).Write(runner.Terminal, runner.AsJson(parsed));
            }
            else if (_failures.Admits(value.Message))
            {
                var line = $"{Moments.Show(runner.Time.GetUtcNow())}: failed, and will try again. {value.Message}";
                Answer.Without(ExitCode.Done, value, line).Write(runner.Terminal, runner.AsJson(parsed));
            }
    }
}
