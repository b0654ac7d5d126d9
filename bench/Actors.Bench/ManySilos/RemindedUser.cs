using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Placement;

namespace Actors.Bench.ManySilos;

public interface IRemindedUser : IGrainWithIntegerKey
{
    Task RemindAsync();
}

/// <summary>A user with a daily reminder. No tick is due within an hour.</summary>
[GrainType(Type), PreferLocalPlacement]
public sealed class RemindedUser : Grain, IRemindedUser, IRemindable
{
    private const string Type = "user",
        Name = "daily";
    private const int Fillers = 512;

    private static readonly TimeSpan Period = TimeSpan.FromDays(1);

    private static readonly ConcurrentQueue<IGrainContext> Active = [];

    private static TimeSpan DueTime => TimeSpan.FromHours(1) + (Period * Random.Shared.NextDouble());

    /// <inheritdoc/>
    public Task RemindAsync()
    {
        Active.Enqueue(GrainContext);
        return this.RegisterOrUpdateReminder(Name, DueTime, Period);
    }

    /// <inheritdoc/>
    public Task ReceiveReminder(string reminderName, TickStatus status) => Task.CompletedTask;

    /// <summary>Ends the activations of all users in this process.</summary>
    internal static async Task DeactivateAllAsync()
    {
        var all = Active.ToArray();
        Active.Clear();
        await Parallel.ForEachAsync(all, new ParallelOptions { MaxDegreeOfParallelism = Fillers }, (user, token) =>
        {
            user.Deactivate(new(DeactivationReasonCode.ApplicationRequested, "The load has ended."), token);
            return new(user.Deactivated);
        });
    }

    internal static ReminderEntry EntryOf(int user) =>
        new()
        {
            GrainId = GrainId.Create(GrainType.Create(Type), GrainIdKeyExtensions.CreateIntegerKey(user)),
            ReminderName = Name,
            StartAt = DateTime.UtcNow + DueTime,
            Period = Period,
        };

    /// <summary>Stores the reminders of the first users through the tables of all silos, without grains.</summary>
    internal static Task FillAsync(IServiceProvider[] silos, int users, CancellationToken token) =>
        Parallel.ForAsync(
            0,
            users,
            new ParallelOptions { MaxDegreeOfParallelism = Fillers, CancellationToken = token },
            async (user, cancellationToken) =>
            {
                for (var attempt = 1; ; attempt++)
                    try
                    {
                        await silos[user % silos.Length].GetRequiredService<IReminderTable>().UpsertRow(EntryOf(user), cancellationToken);
                        return;
                    }
                    catch (RegisterException) when (attempt < 10)
                    {
                        // The fill overloads the servers.
                    }
            }
        );
}
