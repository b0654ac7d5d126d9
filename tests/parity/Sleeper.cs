using System.Collections.Concurrent;

namespace Parity;

public interface ISleeper : IGrainWithIntegerCompoundKey
{
    /// <summary>Saves a note, sets a reminder, and deactivates.</summary>
    Task SleepAsync(string note, TimeSpan period);

    Task<string> ReadAsync();
}

/// <summary>A grain with a plain state class. While its group is ill, its activations fail.</summary>
public sealed class Sleeper : Grain<Diary>, ISleeper, IRemindable
{
    public static ConcurrentDictionary<string, bool> IsIll { get; } = new();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (!IsIll.GetValueOrDefault(this.Group()))
            return Task.CompletedTask;
        Counters.Add($"{this.GetGrainId()} has failed");
        throw new InvalidOperationException("A dependency of the grain is down.");
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        Counters.Add($"{this.GetGrainId()} sleeps");
        return Task.CompletedTask;
    }

    public async Task SleepAsync(string note, TimeSpan period)
    {
        State.Notes.Add(note);
        await WriteStateAsync();
        await this.RegisterOrUpdateReminder(this.Group(), TimeSpan.FromSeconds(1), period);
        DeactivateOnIdle();
    }

    public Task<string> ReadAsync() => Task.FromResult(string.Join(' ', State.Notes));

    public async Task ReceiveReminder(string name, TickStatus status)
    {
        if (await this.GetReminder(name) is not { } reminder)
            return;
        State.Notes.Add("ticked");
        await WriteStateAsync();
        await this.UnregisterReminder(reminder);
        Counters.Add($"{this.GetGrainId()} has ticked");
    }
}

/// <summary>Orleans' own serializer does not know this class.</summary>
public sealed class Diary
{
    public List<string> Notes { get; set; } = [];
}
