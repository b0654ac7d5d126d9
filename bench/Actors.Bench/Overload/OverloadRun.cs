using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Overload;

/// <summary>What <c>--overload</c> measures.</summary>
internal enum OverloadPart
{
    /// <summary>Bursts of activations.</summary>
    Bursts,

    /// <summary>Bursts of all other calls.</summary>
    Features,

    /// <summary>Steady loads with the processor as the limit.</summary>
    Processor,

    /// <summary>Steady loads on slow disks.</summary>
    Disk,

    /// <summary>The same with states of several parts.</summary>
    Large,

    /// <summary>A burst of transactions.</summary>
    Transfers,
}

/// <summary>Offers more calls than a cluster can take, and compares the goodput with the capacity in the same run.</summary>
/// <param name="systems">Some of <see cref="OverloadResult.Systems"/>.</param>
internal sealed class OverloadRun(OverloadPart[] parts, string[] systems, BenchSettings settings, Progress progress)
{
    private const int Small = 1000,
        Medium = 16_000,
        Large = 250_000;

    private static readonly CallKind[] Features = [CallKind.Register, CallKind.Log, CallKind.Map, CallKind.Stream];

    private readonly List<OverloadRow> _rows = [];
    private RunningSystem _running = null!;
    private string _system = "";

    private bool IsOurs => OverloadResult.IsOurs(_system);

    public async Task<OverloadResult> RunAsync(CancellationToken cancellationToken)
    {
        foreach (var part in parts)
        foreach (var system in systems.Where(system => Applies(part, system)))
        {
            _system = system;
            await MeasureAsync(part, cancellationToken);
        }
        settings.EmptyPlace("silos");
        settings.EmptyPlace("database");
        return new(_rows);
    }

    private static bool Applies(OverloadPart part, string system) =>
        OverloadResult.IsOurs(system)
        || (part, system) is (OverloadPart.Bursts or OverloadPart.Processor, _) or (OverloadPart.Transfers, StoringGrains.Redis);

    private async Task MeasureAsync(OverloadPart part, CancellationToken token)
    {
        var place = settings.EmptyPlace("database");
        await using var redis = _system == StoringGrains.Redis ? await RedisServer.StartAsync(place, token) : null;
        await using var postgres =
            _system == StoringGrains.Postgres ? await PostgresServers.StartAsync(place, replicates: false, progress, token) : null;
        var silos = new SiloCluster(typeof(OverloadRun).Assembly.Location)
        {
            Overloaded = IsOurs ? StoringGrains.WriteOnce : _system,
            Layout = _system == OverloadResult.Guests ? Layout.Guests : Layout.Nodes,
            HasTransactions = part == OverloadPart.Transfers,
            HasRedis = redis is not null,
            Postgres = postgres is null ? [] : [_system],
            NarrowDisks = part is OverloadPart.Disk or OverloadPart.Large
                ? await SlowDisk.BuildAsync(settings.EmptyPlace("slow-disk"), token)
                : null,
        };
        await using var running = _running = await silos.StartAsync(settings.EmptyPlace("silos"), token);
        await SiloCluster.AwaitFormatAsync(token);
        await (
            part switch
            {
                OverloadPart.Bursts => BurstsAsync(),
                OverloadPart.Transfers => TransfersAsync(),
                OverloadPart.Features => FeaturesAsync(),
                OverloadPart.Processor => ProcessorAsync(),
                OverloadPart.Disk => silos.NarrowDisks!.SlowWhileAsync(DiskAsync),
                _ => silos.NarrowDisks!.SlowWhileAsync(LargeAsync),
            }
        );
    }

    private async Task BurstsAsync()
    {
        await SaturateAsync(CallKind.State, Small, 256, 0, settings.FirstWarmUp.TotalSeconds);
        foreach (var calls in (int[])[20_000, 50_000])
            await OfferAsync(await SaturateAsync(CallKind.Activation, Small, 256, 0.5, 3) with { Calls = calls });
    }

    private async Task TransfersAsync() =>
        await OfferAsync(await SaturateAsync(CallKind.Transfer, 0, 64, settings.FirstWarmUp.TotalSeconds, 3) with { Calls = 6000 });

    private async Task FeaturesAsync()
    {
        foreach (var kind in Features)
            await OfferAsync(await SaturateAsync(kind, Small, 256, kind == CallKind.Stream ? 5 : 1, 2) with { Calls = 50_000 });
        await OfferAsync(await SaturateAsync(CallKind.State, Large, 16, 1, 2) with { Calls = 500 });
        await OfferAsync(new(_system, CallKind.Reminder, Small, Capacity: null) { Calls = 20_000 });
    }

    private async Task ProcessorAsync()
    {
        var calls = await SaturateAsync(CallKind.State, Small, 256, settings.FirstWarmUp.TotalSeconds, 4);
        await OfferAsync(calls.At(0.5, seconds: 5));
        await OfferAsync(calls.At(1, seconds: 5));
        // Again, because the silos have compiled more of their code.
        await OfferAsync((await SaturateAsync(CallKind.State, Small, 256, 1, 6)).At(2, seconds: 60));
    }

    private async Task DiskAsync()
    {
        var calls = await SaturateAsync(CallKind.State, Medium, 16, 2, 8);
        await OfferAsync(calls.At(2, seconds: 60));
        await OfferAsync(calls.At(10, seconds: 60));
        foreach (var kind in Features)
            await OfferAsync((await SaturateAsync(kind, Medium, 16, 4, 12)).At(10, seconds: 60));
    }

    private async Task LargeAsync() => await OfferAsync((await SaturateAsync(CallKind.State, Large, 2, 4, 12)).At(10, seconds: 60));

    /// <summary>Measures the capacity in a closed loop.</summary>
    private async Task<OverloadRow> SaturateAsync(CallKind kind, int bytes, int callers, double warmUp, double seconds)
    {
        var order = new SiloOrder.Saturate(kind, bytes, callers, new(TimeSpan.FromSeconds(warmUp), TimeSpan.FromSeconds(seconds)));
        return new(_system, kind, bytes, (await SiloCluster.OrderAsync(_running, order)).OpsS);
    }

    private async Task OfferAsync(OverloadRow load)
    {
        var status = load.Times <= 1 ? Task.FromResult(true) : _running.GuardAsync(token => StatusAnswersAsync(load.Seconds / 2, token));
        try
        {
            var one = await SiloCluster.OrderAsync(
                _running,
                new SiloOrder.Offer(load.Kind, load.Bytes, load.Calls, TimeSpan.FromSeconds(load.Seconds))
            );
            _rows.Add(load with { Result = one.OpenLoop, Lost = one.Lost ?? (await status ? null : "status") });
        }
        catch (BenchException failure) when (!IsOurs)
        {
            progress.Say(failure.Message);
            _rows.Add(load with { Lost = "silo" });
        }
        progress.Say($"{string.Join(" | ", _rows[^1].Cells())} {string.Join(" ", _rows[^1].Result?.Failures.ToArray() ?? [])}");
    }

    private async Task<bool> StatusAnswersAsync(int afterSeconds, CancellationToken token)
    {
        await Task.Delay(TimeSpan.FromSeconds(afterSeconds), token);
        Task status = Tool.MeasureAsync([BenchOptions.Tool, "status", "--node", SiloSettings.LoopbackOf(0)], token);
        await status.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (status.Exception?.InnerException is { } failure)
            progress.Say(failure.Message);
        return status.IsCompletedSuccessfully;
    }
}
