using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>Reminders in rows: one with a single version, one with two, and one whose row is cleared.</summary>
internal static class StoredReminders
{
    private static readonly GrainId s_grain = GrainId.Create("cart", "rows");

    public static StoredThing Thing { get; } = new("rows of reminders", "changed 3, kept 1", WriteAsync, FindAsync) { Since = "0.9" };

    private static async Task WriteAsync(IServiceProvider services)
    {
        var table = services.GetRequiredService<IReminderTable>();
        await table.UpsertRow(Reminder("kept", days: 1));
        await table.UpsertRow(Reminder("changed", days: 2));
        await table.UpsertRow(Reminder("changed", days: 3));
        Assert.True(await table.RemoveRow(s_grain, "removed", (await table.UpsertRow(Reminder("removed", days: 4)))!));
    }

    /// <summary>Reads the whole ring, as a silo does that loads its reminders.</summary>
    private static async Task<string?> FindAsync(IServiceProvider services)
    {
        var all = (await services.GetRequiredService<IReminderTable>().ReadRows(0, 0)).Reminders;
        return string.Join(", ", all.Where(row => row.GrainId == s_grain).Select(row => $"{row.ReminderName} {row.Period.Days}").Order());
    }

    /// <summary>It is due later than any test runs.</summary>
    private static ReminderEntry Reminder(string name, int days) =>
        new()
        {
            GrainId = s_grain,
            ReminderName = name,
            StartAt = new DateTime(2100, 1, 1, 0, 0, 0, DateTimeKind.Utc),
            Period = TimeSpan.FromDays(days),
        };
}
