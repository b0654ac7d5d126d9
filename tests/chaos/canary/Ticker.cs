public interface ITicker : IGrainWithStringKey
{
    Task StartAsync();
}

public sealed class Ticker : Grain, ITicker, IRemindable
{
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(3);

    public Task StartAsync() => this.RegisterOrUpdateReminder("tick", Period, Period);

    public Task ReceiveReminder(string reminderName, TickStatus status) => Events.Note($"tick {this.GetPrimaryKeyString()}");
}

/// <summary>The script gathers the output of all silos in one file.</summary>
public static class Events
{
    public static Task Note(string line) => Console.Error.WriteLineAsync(line);
}
