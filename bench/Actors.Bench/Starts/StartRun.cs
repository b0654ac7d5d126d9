using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Starts;

/// <summary>Measures how long our nodes take from the start of their processes until they are ready, and what idle ones use.</summary>
/// <param name="system">Our nodes.</param>
/// <param name="settings">How often, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class StartRun(ActorsSystem system, BenchSettings settings, Progress progress) : ComparedRun(StartComparison.Comparison)
{
    private const int Callers = 256,
        Nodes = 3,
        Restarted = 1,
        SamplePort = 5100;

    private static readonly TimeSpan Idle = TimeSpan.FromMinutes(1);

    private readonly HttpClient _http = new();

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        progress.Say(await system.VersionAsync(cancellationToken));
        for (var round = 0; round < settings.Rounds; round++)
        {
            await StartAsync(round, cancellationToken);
            await StartApplicationAsync(round, cancellationToken);
            await StartOneSiloAsync(round, StartComparison.OneSilo, BenchOptions.OneSilo, cancellationToken);
            await StartOneSiloAsync(round, StartComparison.MemorySilo, BenchOptions.MemorySilo, cancellationToken);
            await IdleAsync(round, cancellationToken);
        }
    }

    /// <summary>A new cluster, then one node again while the others are quiet, then again while callers load all of them.</summary>
    private async Task StartAsync(int round, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("start");
        var started = Stopwatch.GetTimestamp();
        await using (var running = await RunningSystem.StartAsync(system, directory, cancellationToken))
        {
            await running.GuardAsync(token => ReadyAsync(Enumerable.Range(0, Nodes), token));
            Add(round, StartComparison.NewCluster, started, running.ProcessIds);
            await using var client = await running.ConnectAsync<IRegisterClient>();
            await RestartAsync(StartComparison.Quiet);
            var callers = new SteadyCallers(client, Callers, cancellationToken);
            await Task.Delay(settings.FirstWarmUp, cancellationToken);
            await RestartAsync(StartComparison.Loaded);
            await callers.EndAsync(0);

            async Task RestartAsync(string workload)
            {
                var killed = Stopwatch.GetTimestamp();
                await running.RestartAsync(Restarted);
                await running.GuardAsync(token => ReadyAsync([Restarted], token));
                Add(round, workload, killed, [running.ProcessIds[Restarted]]);
            }
        }
        Directory.Delete(directory, recursive: true);
    }

    /// <summary>The three silos of an application, which chooses its ports and keeps its data below its working directory.</summary>
    private async Task StartApplicationAsync(int round, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("application");
        var started = Stopwatch.GetTimestamp();
        var silos = new List<ServerProcess>();
        try
        {
            for (var n = 1; n <= Nodes; n++)
                silos.Add(
                    ServerProcess.Start(
                        new($"Counter n{n}", Path.Combine(directory, $"n{n}"), "dotnet", [BenchOptions.Counter, $"n{n}"], [SamplePort + n])
                        {
                            RunsInDirectory = true,
                        }
                    )
                );
            foreach (var silo in silos)
                await ReadyAsync(silo, $"http://127.0.0.1:{silo.Spec.Ports[0]}", cancellationToken);
            Add(round, StartComparison.Application, started, silos.Select(silo => silo.Id));
        }
        finally
        {
            foreach (var silo in silos)
                using (silo)
                    await silo.EndAsync();
        }
        Directory.Delete(directory, recursive: true);
    }

    /// <summary>The second start of an application that a developer has killed.</summary>
    private async Task StartOneSiloAsync(int round, string workload, string program, CancellationToken cancellationToken)
    {
        var (directory, url) = (settings.EmptyPlace("silo"), $"http://127.0.0.1:{SamplePort}");
        var spec = new ServerSpec(workload, Path.Combine(directory, "app"), "dotnet", [program, "--urls", url], [SamplePort])
        {
            RunsInDirectory = true,
        };
        for (var start = 1; start <= 2; start++)
        {
            var started = Stopwatch.GetTimestamp();
            using var silo = ServerProcess.Start(spec);
            try
            {
                await ReadyAsync(silo, url, cancellationToken);
                if (start == 2)
                    Add(round, workload, started, [silo.Id]);
            }
            finally
            {
                await silo.EndAsync();
            }
        }
        Directory.Delete(directory, recursive: true);
    }

    /// <summary>All nodes as one process, of which nothing is asked.</summary>
    private async Task IdleAsync(int round, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("idle");
        using (var server = ServerProcess.Start(system.Together(directory)))
        {
            try
            {
                await ReadyAsync(server, system.Url(0), cancellationToken);
                var cpu = new CpuMeter([server.Id]);
                await Task.Delay(Idle, cancellationToken);
                var percent = 100 * (cpu.Read().Servers / Idle);
                Add(new Measurement(round + 1, SystemNames.Actors, StartComparison.Idle, 0, CorePercent: percent));
                progress.Say($"{StartComparison.Idle}: {percent:0.0} % of a core in the first minute");
            }
            finally
            {
                await server.EndAsync();
            }
        }
        Directory.Delete(directory, recursive: true);
    }

    private async Task ReadyAsync(ServerProcess server, string url, CancellationToken cancellationToken)
    {
        var ready = ActorsSystem.ReadyAsync(_http, url, cancellationToken);
        if (await Task.WhenAny(ready, server.Ended) != ready)
            throw server.Died();
        await ready;
    }

    private async Task<bool> ReadyAsync(IEnumerable<int> nodes, CancellationToken cancellationToken)
    {
        foreach (var node in nodes)
            await system.ReadyAsync(_http, node, cancellationToken);
        return true;
    }

    private void Add(int round, string workload, long started, IEnumerable<int> processes)
    {
        var ready = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var cpu = processes.Average(process => CpuMeter.UsedBy(process)?.TotalSeconds);
        Add(new Measurement(round + 1, SystemNames.Actors, workload, 0, ReadyS: ready, ReadyCpuS: cpu));
        progress.Say($"{workload}: ready after {ready:0.0} s, and {cpu:0.0} s of CPU time for each process");
    }
}
