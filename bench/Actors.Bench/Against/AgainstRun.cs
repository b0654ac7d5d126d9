using System.Globalization;
using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.Against;

/// <summary>Compares this build with an earlier one. The bench of each build measures it, in turns, because the machine changes.</summary>
/// <param name="revision">Its commit or tag, or the name of a release.</param>
/// <param name="repository">The directory of this repository.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class AgainstRun(string revision, string repository, BenchSettings settings, Progress progress)
    : ComparedRun(AgainstComparison.With(revision))
{
    private const string Project = "bench/Actors.Bench",
        Program = $"{Project}/bin/Release/net10.0/Actors.Bench.dll";

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        // A clone may have no tags.
        var released = Path.Combine(repository, "tests/Actors.Upgrade.Tests/Releases", revision, "commit");
        var name = File.Exists(released) ? (await File.ReadAllTextAsync(released, cancellationToken)).Trim() : revision;
        // A commit never changes, so its source and its build are kept for the next run.
        var commit = (await GitAsync(["-C", repository, "rev-parse", "--verify", $"{name}^{{commit}}"], cancellationToken)).Trim();
        var source = Path.Combine(settings.Directory, commit);
        if (!Directory.Exists(source))
            await GitAsync(["clone", "--quiet", "--shared", "--no-checkout", repository, source], cancellationToken);
        await GitAsync(["-C", source, "checkout", "--quiet", "--detach", commit], cancellationToken);
        progress.Say($"{revision}: building");
        await Tool.RunAsync(
            "dotnet",
            ["build", Path.Combine(source, Project), "-c", "Release", "-v", "quiet", "--nologo"],
            "The .NET SDK",
            "see global.json",
            cancellationToken
        );
        for (var round = 0; round < settings.Rounds; round++)
        {
            await MeasureAsync(AgainstComparison.Now, typeof(AgainstRun).Assembly.Location, round, cancellationToken);
            await MeasureAsync(revision, Path.Combine(source, Program), round, cancellationToken);
        }
    }

    private static Task<string> GitAsync(string[] arguments, CancellationToken cancellationToken) =>
        Tool.RunAsync("git", arguments, "git", "apt-get install git", cancellationToken);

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
