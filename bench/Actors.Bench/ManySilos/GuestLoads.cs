using System.Collections.Concurrent;
using System.Text;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.ManySilos;

internal enum Operation
{
    MapChange,
    StreamEvent,
    LockGrant,
    Reminder,
}

/// <param name="ByAll">Whether each silo has callers, or only the first one.</param>
/// <param name="IsPaced">Whether the calls come at <see cref="GuestLoads.PerSecond"/>, or from a closed loop.</param>
internal sealed record GuestLoad(Operation Operation, bool ByAll, bool IsPaced)
{
    /// <summary>A reminder is registered by the silo that owns it, so all silos write.</summary>
    public static IReadOnlyList<GuestLoad> All { get; } =
    [
        .. from isPaced in (bool[])[false, true]
        from operation in Enum.GetValues<Operation>()
        from byAll in (bool[])[true, false]
        where byAll || operation != Operation.Reminder
        select new GuestLoad(operation, byAll, isPaced),
    ];

    public string What =>
        Operation switch
        {
            Operation.MapChange => "map change",
            Operation.StreamEvent => "stream event",
            Operation.LockGrant => "lock grant",
            _ => "reminder",
        };

    public string By =>
        Operation == Operation.Reminder ? ""
        : ByAll ? ", all write"
        : ", one writes";

    public override string ToString() => $"{What}s{By}{(IsPaced ? $", {GuestLoads.PerSecond}/s" : "")}";
}

/// <summary>The callers of one load in the silos of this process.</summary>
internal sealed class GuestLoads(IServiceProvider[] silos, GuestLoad load)
{
    public const int PerSecond = 200;

    private const int CallersOfLoneWriter = 60,
        KeysOfMap = 1_000,
        EventBytes = 200;

    private static long s_last;

    private readonly ConcurrentQueue<Task> _deliveries = [];

    /// <summary>A silo has the same callers at each size of the cluster. With fewer, its calls would share fewer slots.</summary>
    private int Callers => load.ByAll ? GuestReminders.CallersOfSilo * silos.Length : CallersOfLoneWriter;

    /// <summary>All silos follow the map and the locks, whichever silos write. They share the cores, so they take turns.</summary>
    public async Task OpenAsync(CancellationToken token)
    {
        foreach (var silo in silos)
            await OpenAsync(silo, token);
    }

    /// <param name="perSecond">The rate of a paced load.</param>
    /// <param name="hasServers">Whether to count the <see cref="Costs"/>, of all calls of the load.</param>
    public async Task<Measurement> RunAsync(LoadTimes times, int perSecond, bool hasServers, CancellationToken token)
    {
        await OpenAsync(token);
        var (before, first) = (hasServers ? await Costs.BeginAsync(token) : null, s_last);
        var result = await (
            load.IsPaced
                ? PoissonLoop.RunAsync(perSecond, () => CallAsync(Random.Shared.Next(Callers), token), times, [], token)
                : ClosedLoop.RunAsync(Callers, (caller, _) => CallAsync(caller, token), times, [], null, token)
        );
        await Task.WhenAll(_deliveries).WaitAsync(TimeSpan.FromMinutes(3), token);
        var (used, calls) = (before is null ? null : await before.EndAsync(token), s_last - first);
        // All guests share one heap, so the garbage collector would mark these grains during each later load.
        if (load.Operation == Operation.Reminder)
            await RemindedUser.DeactivateAllAsync();
        return new(0, "", "", 0, result.OpsPerSecond, result.P50Ms, result.P99Ms)
        {
            Calls = calls,
            Syncs = used?.Syncs / calls,
            Bytes = used?.Bytes / calls,
        };
    }

    private Task OpenAsync(IServiceProvider silo, CancellationToken token) =>
        load.Operation switch
        {
            Operation.MapChange => silo.GetRequiredService<KeyValueMap>().GetAsync("0", token),
            Operation.LockGrant => silo.GetRequiredService<LockService>().Leases.FindAsync("0", token),
            _ => Task.CompletedTask,
        };

    private async Task CallAsync(int caller, CancellationToken token)
    {
        var (silo, number) = (silos[load.ByAll ? caller % silos.Length : 0], Interlocked.Increment(ref s_last));
        switch (load.Operation)
        {
            case Operation.MapChange:
                var value = Encoding.UTF8.GetBytes(Keys.Value(caller, number));
                await silo.GetRequiredService<KeyValueMap>().SetAsync($"{number % KeysOfMap}", value, cancellationToken: token);
                break;
            case Operation.StreamEvent:
                _deliveries.Enqueue(await new GuestStreams(silo).SendAsync(caller, number, EventBytes));
                break;
            case Operation.LockGrant:
                await (await silo.GetRequiredService<LockService>().AcquireAsync($"{number}", cancellationToken: token)).DisposeAsync();
                break;
            default:
                await silo.GetRequiredService<IGrainFactory>().GetGrain<IRemindedUser>(number).RemindAsync();
                break;
        }
    }
}
