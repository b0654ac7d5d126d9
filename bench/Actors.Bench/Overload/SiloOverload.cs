using System.Collections.Concurrent;
using System.Text;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Bench.Overload;

/// <summary>What each call of a load does.</summary>
internal enum CallKind
{
    /// <summary>Activates a new grain, which reads and writes its state.</summary>
    Activation,

    /// <summary>The same, and the grain deactivates, so that a long load fills no memory.</summary>
    State,

    Register,
    Log,
    Map,
    Stream,

    /// <summary>A reminder's tick activates a grain, which writes its state.</summary>
    Reminder,

    /// <summary>A transaction activates and changes two accounts, one after the other.</summary>
    Transfer,
}

/// <summary>The callers that overload a silo. The silo also holds a lock and leads a singleton.</summary>
internal sealed class SiloOverload(IServiceProvider services)
{
    private const string Name = "overload";

    private readonly IGrainFactory _grains = services.GetRequiredService<IGrainFactory>();
    private readonly IRegisters _registers = services.GetRequiredService<IRegisters>();
    private readonly ConcurrentDictionary<long, TaskCompletionSource> _ticks = new();
    private readonly TaskCompletionSource<CancellationToken> _leadership = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private HeldLock? _held;
    private long _last;

    private IReplicatedLog<string> Log => field ??= _registers.Log<string>(Name);

    private KeyValueMap Map => field ??= new(_registers, $"{Name}-map");

    public static void Add(ISiloBuilder silo, SiloSettings settings)
    {
        silo.UseWriteOnceReminders().AddWriteOnceStreams(Name).Services.AddSingleton(settings).AddSingleton<SiloOverload>();
        if (settings.Node % SiloSettings.Count == 0)
            silo.Services.AddClusterSingleton<Leader>(Name);
    }

    public TaskCompletionSource TickOf(long key) =>
        _ticks.GetOrAdd(key, static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    public async Task<Measurement> RunAsync(SiloOrder.Saturate order, CancellationToken token)
    {
        await CallAsync(order.Kind, order.Bytes);
        var result = await ClosedLoop.RunAsync(order.Callers, (_, _) => CallAsync(order.Kind, order.Bytes), order.Times, [], null, token);
        return Measurement.Of(0, "", "", order.Callers, result);
    }

    public async Task<Measurement> RunAsync(SiloOrder.Offer order, CancellationToken token)
    {
        _held ??= await new LockService(_registers).AcquireAsync(Name, cancellationToken: token);
        var leadership = await _leadership.Task.WaitAsync(token);
        var call = order.Kind == CallKind.Reminder ? await SetRemindersAsync(order.Calls, token) : () => CallAsync(order.Kind, order.Bytes);
        var result = await new OpenLoop(call, order.Calls, order.Time).RunAsync(() => CallAsync(order.Kind, order.Bytes));
        var silos = services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot.Members.Values;
        return Measurement.None with
        {
            OpenLoop = result,
            Lost =
                silos.Any(silo => silo.Status == SiloStatus.Dead) ? "silo"
                : _held.Lost.IsCancellationRequested ? "lock"
                : leadership.IsCancellationRequested ? "leader"
                : null,
        };
    }

    private Task CallAsync(CallKind kind, int bytes)
    {
        var key = Interlocked.Increment(ref _last);
        return kind switch
        {
            CallKind.Register => _registers.WriteOnce<string>($"{Name}/{key}").TryInitializeAsync(StoringGrains.RandomText(bytes)),
            CallKind.Log => Log.AppendAsync(StoringGrains.RandomText(bytes)),
            CallKind.Map => Map.SetAsync($"{key % 100}", Encoding.ASCII.GetBytes(StoringGrains.RandomText(bytes))),
            CallKind.Stream => services
                .GetRequiredKeyedService<IStreamProvider>(Name)
                .GetStream<string>(Name, key % 100)
                .OnNextAsync(StoringGrains.RandomText(bytes)),
            CallKind.Transfer => TransferAsync(key),
            _ => _grains.GetGrain<ILoadedGrain>(key).WriteAsync(bytes, deactivates: kind == CallKind.State),
        };
    }

    private Task TransferAsync(long key)
    {
        var type = services.GetRequiredService<SiloSettings>().Overloaded + AccountGrains.Suffix;
        return services
            .GetRequiredService<ITransactionClient>()
            .RunTransaction(TransactionOption.Create, async () =>
            {
                await _grains.Get<IAccountGrain>(type, 2 * key).AddAsync(-1);
                await _grains.Get<IAccountGrain>(type, (2 * key) + 1).AddAsync(1);
            });
    }

    /// <summary>Ends when the reminders fall due. Their grains are all on this silo, and their ticks come from all silos.</summary>
    /// <returns>Waits for the tick of the next reminder.</returns>
    private async Task<Func<Task>> SetRemindersAsync(int count, CancellationToken token)
    {
        // A tenth shows how long all will take.
        var began = DateTime.UtcNow;
        await SetAsync(count / 10, began.AddHours(1));
        var (at, next) = (began + (13 * (DateTime.UtcNow - began)), 0L);
        await SetAsync(count, at);
        var left = at - DateTime.UtcNow;
        await Task.Delay(left > TimeSpan.Zero ? left : throw new BenchException("The reminders fell due before all were set."), token);
        return () => TickOf(next++ * SiloSettings.Count).Task;

        Task SetAsync(int grains, DateTime due) =>
            Parallel.ForAsync(
                0,
                grains,
                new ParallelOptions { MaxDegreeOfParallelism = 256, CancellationToken = token },
                async (index, _) => await _grains.GetGrain<IRemindedGrain>(index * SiloSettings.Count).RemindAsync(due)
            );
    }

    private sealed class Leader(SiloOverload load) : IClusterSingleton
    {
        public Task ExecuteAsync(Leadership term, CancellationToken lost)
        {
            load._leadership.TrySetResult(lost);
            return Task.Delay(Timeout.Infinite, lost);
        }
    }
}
