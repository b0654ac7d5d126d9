using System.Diagnostics;
using System.Net;
using Actors.Bench.Load;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Inheritance;

/// <summary>Fills the stores of two of our nodes, and replaces the third one, whose stores are lost, while callers go on.</summary>
/// <param name="system">Our nodes.</param>
/// <param name="states">How many states to store on each.</param>
/// <param name="settings">Where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class InheritanceRun(ActorsSystem system, int states, BenchSettings settings, Progress progress)
{
    private const int Callers = 16,
        Lost = 2;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public async Task<InheritanceResult> RunAsync(CancellationToken cancellationToken)
    {
        var young = await RunAsync(writes: 2, cancellationToken);
        return (await RunAsync(writes: 1000, cancellationToken)) with { YoungSeconds = young.Seconds };
    }

    private async Task<InheritanceResult> RunAsync(int writes, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("inheritance");
        progress.Say(await system.VersionAsync(cancellationToken));
        await new ColdStates(states, writes).FillNewAsync(system, directory, Lost, cancellationToken);
        progress.Say($"{states:#,0} states with {writes:#,0} past writes in each of {Lost} stores");
        await using var running = await RunningSystem.StartAsync(system, directory, cancellationToken);
        await using var client = await running.ConnectAsync<IRegisterClient>();
        await running.LoseAsync(Lost);
        var result = await running.GuardAsync(token => ReplaceAsync(running, client, token));
        Directory.Delete(directory, recursive: true);
        return result;
    }

    private async Task<InheritanceResult> ReplaceAsync(RunningSystem running, IRegisterClient client, CancellationToken cancellationToken)
    {
        using var http = new HttpClient();
        while (!await system.AnswersAsync(http, Lost, cancellationToken))
            await Task.Delay(Pause, cancellationToken);
        var callers = new SteadyCallers(client, Callers, cancellationToken);
        await Task.Delay(settings.FirstWarmUp, cancellationToken);
        var (cpu, started) = (new CpuMeter(running.ProcessIds), Stopwatch.GetTimestamp());
        callers.Count(started);
        while (await system.ReplaceAsync(http, Lost, cancellationToken) != HttpStatusCode.Accepted)
            await Task.Delay(Pause, cancellationToken);
        progress.Say("the cluster replaces the node");
        await system.ReadyAsync(http, Lost, cancellationToken);
        var ended = Stopwatch.GetTimestamp();
        var used = cpu.Read();
        var (decisions, gap) = await callers.EndAsync(ended);
        return new InheritanceResult(
            states,
            Stopwatch.GetElapsedTime(started, ended).TotalSeconds,
            used.Servers.TotalSeconds,
            Memory.PeakMiB(running.ProcessIds[Lost]),
            decisions,
            gap.TotalMilliseconds
        );
    }
}
