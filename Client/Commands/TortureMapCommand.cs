using System.CommandLine;
using Actors.Torture.Maps;

namespace Actors.Client.Commands;

/// <summary>Uses the map of the demo server at random, or judges what several such processes saw.</summary>
internal static class TortureMapCommand
{
    private static readonly TimeSpan DurationDefault = TimeSpan.FromSeconds(60);
    private const int AnomaliesShownMax = 10;

    public static Command Create(ClientRunner runner)
    {
        var duration = new TortureOptions().Duration;
        var history = new Option<string>("--history")
        {
            Description = "Append the history to this file. Watches resume where it ends.",
            HelpName = "FILE",
            DefaultValueFactory = _ => "map.jsonl",
        };
        var check = new Option<string[]>("--check")
        {
            Description = "Make no calls; judge the histories of all processes together. Exit code 1 if they contradict each other.",
            HelpName = "FILE",
            AllowMultipleArgumentsPerToken = true,
        };
        var command = new ToolCommand(
            "torture-map",
            "Change, list and watch the map at random, and record the history. Run several at once, kill some, and judge all their "
                + "histories.",
            "torture-map --duration 60s --history a.jsonl",
            "torture-map --check a.jsonl b.jsonl c.jsonl"
        )
        {
            duration,
            history,
            check,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            if (parsed.GetValue(check) is { Length: > 0 } files)
                return Check(files);
            await using var connection = await runner.ConnectAsync(parsed, runner.NodesOf(parsed), cancellationToken);
            using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            over.CancelAfter(parsed.GetValue(duration) ?? DurationDefault);
            var path = parsed.GetValue(history)!;
            await new MapTorture(connection.Registers, Path.GetFileNameWithoutExtension(path), path, runner.Time).RunAsync(over.Token);
            return Answer.Line(ExitCode.Done, new { History = path }, $"written: {path}");
        });
        return command;
    }

    private static Answer Check(string[] files)
    {
        var judge = new MapJudge();
        try
        {
            foreach (var seen in files.SelectMany(File.ReadLines).Select(MapEvent.Parse))
                if (seen is not null)
                    judge.Add(seen);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"The history cannot be read: {exception.Message}");
        }
        var anomalies = judge.Check();
        var json = new
        {
            Consistent = anomalies.Count == 0,
            Anomalies = anomalies.Count,
            FirstAnomalies = anomalies.Take(AnomaliesShownMax),
        };
        return anomalies.Count == 0
            ? Answer.Line(ExitCode.Done, json, $"consistent: {judge.Summary}")
            : new Answer(ExitCode.Lost, json, terminal =>
            {
                foreach (var anomaly in anomalies.Take(AnomaliesShownMax))
                    terminal.Error.WriteLine(anomaly);
                terminal.Error.WriteLine($"not consistent: {anomalies.Count} contradictions in {judge.Summary}");
            });
    }
}
