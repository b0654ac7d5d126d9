using System.Globalization;
using Orleans.Concurrency;

namespace Actors.Bench.ManySilos;

public interface ITickedUser : IGrainWithIntegerKey
{
    Task RemindAsync(int reminder, TimeSpan dueTime, TimeSpan period);

    Task ForgetAsync(int reminder);

    Task<int> CountAsync();
}

/// <summary>A user whose reminders have numbers as their names. The process counts their ticks.</summary>
[Reentrant]
public sealed class TickedUser : Grain, ITickedUser, IRemindable
{
    private static readonly Lazy<bool[]> HasTicked = new(() => new bool[SilosPlan.Whole.Reminders]);

    private static long s_ticks,
        s_ticked;

    internal static long Ticks => Volatile.Read(ref s_ticks);

    /// <summary>How many reminders have ticked at least once.</summary>
    internal static long Ticked => Volatile.Read(ref s_ticked);

    /// <inheritdoc/>
    public Task RemindAsync(int reminder, TimeSpan dueTime, TimeSpan period) =>
        this.RegisterOrUpdateReminder($"{reminder}", dueTime, period);

    /// <inheritdoc/>
    public async Task ForgetAsync(int reminder) => await this.UnregisterReminder((await this.GetReminder($"{reminder}"))!);

    /// <inheritdoc/>
    public async Task<int> CountAsync() => (await this.GetReminders()).Count;

    /// <inheritdoc/>
    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        Interlocked.Increment(ref s_ticks);
        if (!Interlocked.Exchange(ref HasTicked.Value[int.Parse(reminderName, CultureInfo.InvariantCulture)], true))
            Interlocked.Increment(ref s_ticked);
        return Task.CompletedTask;
    }
}
