using Orleans.Concurrency;

namespace Parity;

public interface IAlarm : IGrainWithIntegerCompoundKey
{
    Task SetAsync(TimeSpan due);

    Task UnsetAsync();

    Task<string> StatusAsync();
}

/// <summary>A reminder whose handler runs until the scenario lets it end.</summary>
[Reentrant]
public sealed class Alarm : Grain, IAlarm, IRemindable
{
    private IGrainReminder? _reminder;
    private string _status = "no tick";

    public async Task SetAsync(TimeSpan due) => _reminder = await this.RegisterOrUpdateReminder(this.Group(), due, Scenarios.Period);

    public async Task UnsetAsync()
    {
        if (_reminder is not null)
            await this.UnregisterReminder(_reminder);
        _reminder = null;
    }

    public Task<string> StatusAsync() => Task.FromResult(_status);

    public async Task ReceiveReminder(string name, TickStatus status)
    {
        _status = _reminder is null ? "ticked after its removal" : "ticked";
        Counters.Add($"{name} has begun");
        await Counters.ReachedAsync($"{name} may end");
    }
}

/// <summary>Keeps a scenario's ticks back until all its reminders are registered, so they fall due together on a machine of any speed.
/// Then counts each tick that it passes on. A later call reaches the grain after that tick, unless a provider holds the tick.</summary>
internal sealed class SentTicks : IOutgoingGrainCallFilter
{
    public static Task ToAsync(IAlarm alarm) => Counters.ReachedAsync($"tick to {alarm.GetGrainId()}");

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        if (context.MethodName != nameof(IRemindable.ReceiveReminder))
        {
            await context.Invoke();
            return;
        }
        await Counters.ReachedAsync($"{context.Request.GetArgument(0)} is set");
        var call = context.Invoke();
        Counters.Add($"tick to {context.TargetId}");
        await call;
    }
}
