namespace Actors.Upgrade.Tests.Reminders;

public interface IUserGrain : IGrainWithStringKey
{
    Task<bool> HasReminderAsync();

    Task<IGrainReminder> RegisterAsync(DateTime startAt, TimeSpan period);

    Task UnregisterAsync(IGrainReminder handle);
}

/// <summary>A grain with one reminder.</summary>
internal sealed class UserGrain(TickFile ticks) : Grain, IUserGrain, IRemindable
{
    public const string Name = "due";

    public async Task<bool> HasReminderAsync() => await this.GetReminder(Name) is not null;

    public Task<IGrainReminder> RegisterAsync(DateTime startAt, TimeSpan period) =>
        this.RegisterOrUpdateReminder(Name, new TimeSpan(Math.Max(0, (startAt - DateTime.UtcNow).Ticks)), period);

    public Task UnregisterAsync(IGrainReminder handle) => this.UnregisterReminder(handle);

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        ticks.Add(this.GetPrimaryKeyString());
        return Task.CompletedTask;
    }
}

/// <summary>The ticks that the grains of one silo have got, in a file beside its data directory.</summary>
internal sealed class TickFile(string data)
{
    private const string Ending = ".ticks";

    private readonly Lock _lock = new();

    /// <summary>The user of each tick, from the files of all silos in a directory.</summary>
    public static List<string> ReadAll(string directory) =>
        [.. Directory.EnumerateFiles(directory, $"*{Ending}").SelectMany(File.ReadLines)];

    public void Add(string user)
    {
        lock (_lock)
            File.AppendAllLines(data + Ending, [user]);
    }
}
