using System.Diagnostics;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.Against;

/// <summary>Compares this build with an earlier one. The bench of each build measures its own nodes with its own client. Both run
/// throughout, in networks of their own, and take turns each second, because the speed of the machine changes within a window.</summary>
/// <param name="revision">Its commit or tag, or the name of a release.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class AgainstRun(string revision, BenchSettings settings, Progress progress) : ComparedRun(AgainstComparison.With(revision))
{
    private readonly int _turnsPerRound = (int)Math.Ceiling(settings.Times.Window.TotalSeconds);

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var program = await EarlierBench.BuildAsync(revision, settings.Directory, progress, cancellationToken);
        using var now = await StartAsync(AgainstComparison.Now, typeof(AgainstRun).Assembly.Location, "now", cancellationToken);
        using var earlier = await StartAsync(revision, program, "earlier", cancellationToken);
        Build[] builds = [now, earlier];
        await Task.WhenAll(builds.Select(build => build.AwaitTurnAsync(cancellationToken)));
        for (var goes = true; goes; Array.Reverse(builds))
            foreach (var build in builds)
            {
                await build.Process.StandardInput.WriteLineAsync();
                goes = await build.AwaitTurnAsync(cancellationToken);
            }
        foreach (var build in builds)
            AddRounds(build);
    }

    private async Task<Build> StartAsync(string name, string program, string place, CancellationToken cancellationToken)
    {
        var directory = Directory.CreateDirectory(settings.EmptyPlace(place)).FullName;
        var results = Path.Combine(directory, "turns.jsonl");
        string[] arguments =
        [
            program,
            .. (string[])["--only", SystemNames.Actors, "--directory", directory, "--json", results],
            .. (string[])["--seconds", "1", "--rounds", $"{settings.Rounds * _turnsPerRound}"],
            .. (string[])["--warm-up", $"{Math.Ceiling(settings.FirstWarmUp.TotalSeconds)}"],
            .. Loads(),
        ];
        var network = await Place.OpenAsync(DelayedNetwork.Addresses[0], cancellationToken);
        var start = new ProcessStartInfo("nsenter", network.Within("dotnet", arguments))
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { [TurnWriter.Variable] = "1" },
        };
        return new Build(name, Process.Start(start)!, network, results, progress);
    }

    /// <summary>The options for those compared loads that the command line has chosen.</summary>
    private string[] Loads()
    {
        var chosen = settings.Cases.Select(load => (Workload: $"{load.Workload}".ToLowerInvariant(), load.Callers));
        var loads = Comparison.Metrics.Select(metric => (metric.Workload, metric.Callers)).Intersect(chosen).ToList();
        if (loads is [])
            throw new BenchException("--against compares decide and append with 1, 16, 64 or 256 callers, and race with 64.");
        string[] callers = loads.TrueForAll(load => load.Callers == loads[0].Callers) ? ["--callers", $"{loads[0].Callers}"] : [];
        return [.. loads.Select(load => load.Workload).Distinct().SelectMany(workload => (string[])["--workload", workload]), .. callers];
    }

    private void AddRounds(Build build)
    {
        var turns = File.ReadLines(build.Results).Select(MeasurementJson.Read);
        foreach (var load in turns.GroupBy(turn => (Round: ((turn.Round - 1) / _turnsPerRound) + 1, turn.Workload, turn.Callers)))
            Add(
                new(load.Key.Round, build.Name, load.Key.Workload, load.Key.Callers)
                {
                    OpsS = load.Average(turn => turn.OpsS),
                    P99Ms = Rounds.Median(load.Select(turn => turn.P99Ms!.Value)),
                    CpuSPer1000 = load.Sum(turn => turn.CpuSPer1000 * turn.OpsS) / load.Sum(turn => turn.OpsS),
                }
            );
        Directory.Delete(Path.GetDirectoryName(build.Results)!, recursive: true);
    }

    /// <summary>The running bench of one build, and the network that lives as long.</summary>
    private sealed record Build(string Name, Process Process, Place Network, string Results, Progress Progress) : IDisposable
    {
        private readonly Task _tables = Process.StandardOutput.BaseStream.CopyToAsync(Stream.Null);

        /// <summary>Waits for the end of a turn; false if the bench has ended instead.</summary>
        /// <exception cref="BenchException">The bench has failed.</exception>
        public async Task<bool> AwaitTurnAsync(CancellationToken cancellationToken)
        {
            while (await Process.StandardError.ReadLineAsync(cancellationToken) is { } line)
            {
                Progress.Say($"{Name}: {line}");
                if (TurnWriter.EndsTurn(line))
                    return true;
            }
            await Task.WhenAll(_tables, Process.WaitForExitAsync(cancellationToken));
            return Process.ExitCode == 0 ? false : throw new BenchException($"The bench of '{Name}' has failed. Its last lines are above.");
        }

        public void Dispose()
        {
            Process.Kill(entireProcessTree: true);
            Process.Dispose();
        }
    }
}
