using System.Runtime.CompilerServices;

namespace Parity;

internal sealed partial class Scenarios
{
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(5);

    /// <summary>The ticks are spread over the period. Each begins although no earlier handler has ended.</summary>
    public async Task<string> SlowReminders()
    {
        var alarms = await SetAsync(2500, spread: Period);
        var ticks = await TallyAsync(alarms, async alarm =>
        {
            await SentTicks.ToAsync(alarm);
            return await alarm.StatusAsync();
        });
        await EndAsync(alarms);
        return ticks;
    }

    public async Task<string> UnregisteredReminders()
    {
        var alarms = await SetAsync(5000, spread: TimeSpan.Zero);
        await Task.WhenAll(alarms.Select(SentTicks.ToAsync));
        var removed = alarms.Chunk(25).Select(some => some[0]).ToArray();
        await Task.WhenAll(removed.Select(alarm => alarm.UnsetAsync()));
        await Counters.ReachedAsync($"{nameof(UnregisteredReminders)} has begun", alarms.Length);
        var ticks = await TallyAsync(removed, alarm => alarm.StatusAsync());
        await EndAsync(alarms);
        return ticks;
    }

    /// <summary>Leaves 100 grains with a write for <c>OnDeactivateAsync</c>, and 12,000 ticks whose handlers end when all have begun and
    /// the silo is stopping.</summary>
    public async Task<string> BeforeStop()
    {
        var writers = await TallyAsync(Grains<IStoringWorker>(100), writer => writer.SaveAtDeactivationAsync("saved"));
        var alarms = await SetAsync(12_000, spread: TimeSpan.Zero);
        await Task.WhenAll(alarms.Select(SentTicks.ToAsync));
        var begun = Counters.ReachedAsync($"{nameof(BeforeStop)} has begun", alarms.Length);
        lifetime.ApplicationStopping.Register(() => begun.ContinueWith(_ => Counters.Add($"{nameof(BeforeStop)} may end")));
        return writers;
    }

    public Task<string> WritesOfTheStop() => TallyAsync(Grains<IStoringWorker>(100, nameof(BeforeStop)), writer => writer.ReadAsync());

    private async Task<IAlarm[]> SetAsync(int count, TimeSpan spread, [CallerMemberName] string group = "")
    {
        var alarms = Grains<IAlarm>(count, group);
        await InBatchesAsync(alarms.Index(), alarm => alarm.Item.SetAsync(TimeSpan.FromSeconds(1) + (spread * alarm.Index / count)));
        Counters.Add($"{group} is set");
        return alarms;
    }

    private static async Task EndAsync(IAlarm[] alarms, [CallerMemberName] string group = "")
    {
        await InBatchesAsync(alarms, alarm => alarm.UnsetAsync());
        Counters.Add($"{group} may end");
    }

    /// <summary>All at once, storage operations could be shed on a slow machine.</summary>
    private static async Task InBatchesAsync<T>(IEnumerable<T> items, Func<T, Task> call)
    {
        foreach (var batch in items.Chunk(1000))
            await Task.WhenAll(batch.Select(call));
    }
}
