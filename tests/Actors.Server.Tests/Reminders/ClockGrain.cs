using System.Collections.Concurrent;

namespace Actors.Server.Tests;

internal interface IClockGrain : IGrainWithStringKey
{
    Task SetAsync(TimeSpan dueTime, TimeSpan period);

    Task UnsetAsync();
}

/// <summary>Has its silo's <see cref="ClockTicks"/> record and handle each tick.</summary>
internal sealed class ClockGrain(ClockTicks ticks) : Grain, IClockGrain, IRemindable
{
    public Task SetAsync(TimeSpan dueTime, TimeSpan period) => this.RegisterOrUpdateReminder("ring", dueTime, period);

    public async Task UnsetAsync() => await this.UnregisterReminder((await this.GetReminder("ring"))!);

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        ticks.All.Enqueue((this.GetPrimaryKeyString(), status));
        return ticks.Handler(this);
    }
}

internal sealed class ClockTicks
{
    public ConcurrentQueue<(string Key, TickStatus Status)> All { get; } = [];

    public Func<ClockGrain, Task> Handler { get; set; } = _ => Task.CompletedTask;

    public List<TickStatus> Of(string key) => [.. from tick in All where tick.Key == key select tick.Status];
}
