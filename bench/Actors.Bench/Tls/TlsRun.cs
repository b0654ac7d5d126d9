using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Tls;

/// <summary>Compares three nodes and their client with and without TLS. Both clusters run, and their loads take turns, because the machine
/// changes.</summary>
/// <param name="silo">The path of <c>Silo.dll</c>.</param>
/// <param name="client">The path of <c>Client.dll</c>, which makes the certificates.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class TlsRun(string silo, string client, BenchSettings settings, Progress progress) : ComparedRun(TlsComparison.Comparison)
{
    private static readonly int[] s_callers = [1, 64];

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("tls");
        var certificates = Path.Combine(directory, "certificates");
        foreach (var made in (string[])["init", "node n1", "node n2", "node n3", $"orleans-client {ActorsSystem.ClientName}"])
            await Tool.RunAsync(
                "dotnet",
                [client, "cluster", "certificates", .. made.Split(' '), "--directory", certificates],
                "The command line",
                "dotnet build Client -c Release",
                cancellationToken
            );
        await using (var open = await RunningSystem.StartAsync(new ActorsSystem(silo), Path.Combine(directory, "open"), cancellationToken))
        await using (var openClient = await open.ConnectAsync<IMeasuredClient>())
        await using (
            var tls = await RunningSystem.StartAsync(
                new ActorsSystem(silo, certificates),
                Path.Combine(directory, "with-tls"),
                cancellationToken
            )
        )
        await using (var tlsClient = await tls.ConnectAsync<IMeasuredClient>())
        {
            var warmUp = new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp);
            await MeasureAsync(open, openClient, s_callers[^1], warmUp);
            await MeasureAsync(tls, tlsClient, s_callers[^1], warmUp);
            (string, RunningSystem, IMeasuredClient)[] sides =
            [
                (TlsComparison.Open, open, openClient),
                (TlsComparison.WithTls, tls, tlsClient),
            ];
            for (var round = 0; round < settings.Rounds; round++)
                foreach (var callers in s_callers)
                foreach (var (name, running, caller) in Rounds.InTurn(round + 1, sides))
                    Add(Of(round, callers, name, await MeasureAsync(running, caller, callers, settings.Times)));
        }
        Directory.Delete(directory, recursive: true);
    }

    private static Measurement Of(int round, int callers, string system, LoadResult result) =>
        Measurement.Of(round, system, "decide", callers, result);

    private async Task<LoadResult> MeasureAsync(RunningSystem running, IMeasuredClient client, int callers, LoadTimes times)
    {
        var load = new LoadCase(Workload.Decide, callers);
        var result = await new Driver(running).RunAsync(client, load, times, default);
        progress.Say($"{running.System.Name}, {load}: {Progress.Describe(result)}");
        return result;
    }
}
