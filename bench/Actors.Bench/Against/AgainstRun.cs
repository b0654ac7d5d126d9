using System.Globalization;
using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.Against;

/// <summary>Compares this build with an earlier one. The bench of each build measures it, in turns, because the machine changes.</summary>
/// <param name="revision">Its commit or tag, or the name of a release.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class AgainstRun(string revision, BenchSettings settings, Progress progress) : ComparedRun(AgainstComparison.With(revision))
{
    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var earlier = await EarlierBench.BuildAsync(revision, settings.Directory, progress, cancellationToken);
        for (var round = 0; round < settings.Rounds; round++)
        {
            await MeasureAsync(AgainstComparison.Now, typeof(AgainstRun).Assembly.Location, round, cancellationToken);
            await MeasureAsync(revision, earlier, round, cancellationToken);
        }
    }

    private async Task MeasureAsync(string version, string program, int round, CancellationToken cancellationToken)
    {
        progress.Say($"round {round + 1}/{settings.Rounds}, {version}");
        var results = Path.Combine(settings.Directory, "against.jsonl");
        string[] arguments =
        [
            program,
            "--quick",
            "--only",
            SystemNames.Actors,
            .. Comparison.Metrics.Select(metric => metric.Workload).Distinct().SelectMany(workload => (string[])["--workload", workload]),
            "--seconds",
            settings.Times.Window.TotalSeconds.ToString(CultureInfo.InvariantCulture),
            "--directory",
            Path.Combine(settings.Directory, "against"),
            "--json",
            results,
        ];
        await Tool.RunAsync("dotnet", arguments, version, "see global.json", cancellationToken);
        foreach (var line in await File.ReadAllLinesAsync(results, cancellationToken))
            Add(MeasurementJson.Read(line) with { Round = round + 1, System = version });
        File.Delete(results);
    }
}
