using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;

namespace Actors.Upgrade.Tests.Reminders;

/// <summary>The reminder of a user. In a change, a zero period stands for a removal.</summary>
internal sealed record UserReminder(string User, DateTime StartAt = default, TimeSpan Period = default);

/// <param name="Reminder">What to store.</param>
/// <param name="Handle">The result of the last registration, which a removal needs.</param>
/// <param name="Looks">Whether the grain looks for its reminder first.</param>
internal sealed record ReminderChange(UserReminder Reminder, byte[]? Handle = null, bool Looks = false);

/// <param name="Handle">The result of a registration.</param>
/// <param name="WasThere">Whether the grain has looked for its reminder, and found it.</param>
/// <param name="Error">Null if the change is confirmed.</param>
internal sealed record ReminderOutcome(byte[]? Handle = null, bool WasThere = false, string? Error = null);

/// <summary>The part of <see cref="UpgradeNode"/> that changes the reminders of many users at once.</summary>
internal static class ReminderCalls
{
    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapPost("/reminders", (ReminderChange[] changes) =>
            Task.WhenAll(changes.Select(change => ApplyAsync(app.ServiceProvider, change)))
        );
        app.MapGet("/reminders", () => ReadAllAsync(app.ServiceProvider));
    }

    /// <summary>The reminders of all users, as Orleans' table has them.</summary>
    public static async Task<List<UserReminder>> ReadAllAsync(IServiceProvider silo) =>
        [
            .. from row in (await silo.GetRequiredService<IReminderTable>().ReadRows(0, 0)).Reminders
            where row.ReminderName == UserGrain.Name
            select new UserReminder($"{row.GrainId.Key}", row.StartAt, row.Period),
        ];

    private static async Task<ReminderOutcome> ApplyAsync(IServiceProvider silo, ReminderChange change)
    {
        var (reminder, serializer) = (change.Reminder, silo.GetRequiredService<Serializer>());
        var user = silo.GetRequiredService<IGrainFactory>().GetGrain<IUserGrain>(reminder.User);
        try
        {
            var wasThere = change.Looks && await user.HasReminderAsync();
            if (reminder.Period != TimeSpan.Zero)
                return new(serializer.SerializeToArray(await user.RegisterAsync(reminder.StartAt, reminder.Period)), wasThere);
            await user.UnregisterAsync(serializer.Deserialize<IGrainReminder>(change.Handle!)!);
            return new(WasThere: wasThere);
        }
        catch (Exception exception)
        {
            return new(Error: $"{exception.GetType().Name}: {exception.Message}");
        }
    }
}
