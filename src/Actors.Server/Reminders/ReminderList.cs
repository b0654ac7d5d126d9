using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Reminders;

/// <summary>Lists reminders for operators.</summary>
internal static class ReminderList
{
    private const string First = "reminder/";

    /// <summary>One page of the reminders whose grains have a prefix.</summary>
    public static async Task<ReminderPage> ReadAsync(
        WriteOnceReminderTable table,
        string prefix,
        string? after,
        int limit,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        Paging.Require(limit);
        var from = Paging.PositionOf(after, First);
        var all = (await table.ReadAsync(cancellationToken))
            .State.Grains.Where(grain => grain.Key.StartsWith(prefix, StringComparison.Ordinal))
            .SelectMany(grain => grain.Value.Reminders, (grain, each) => (Grain: grain.Key, Name: each.Key, Reminder: each.Value))
            .Select(row => (Position: $"{First}{row.Grain}\0{row.Name}", row.Grain, row.Name, row.Reminder))
            .ToList();
        var page = all.Where(row => string.CompareOrdinal(row.Position, from) > 0)
            .OrderBy(row => row.Position, StringComparer.Ordinal)
            .Take(limit + 1)
            .ToList();
        var now = time.GetUtcNow();
        return new(
            [.. page.Take(limit).Select(row => StatusOf(row.Grain, row.Name, row.Reminder, now))],
            page.Count > limit ? Paging.TokenOf(page[limit - 1].Position) : null,
            all.Count
        );
    }

    private static ReminderStatus StatusOf(string grain, string name, StoredReminder reminder, DateTimeOffset now)
    {
        var (start, period) = (new DateTimeOffset(reminder.Schedule.StartAt.Ticks, TimeSpan.Zero), reminder.Schedule.Period);
        if (start >= now || reminder.IsNew || period <= TimeSpan.Zero)
            return new(grain, name, start, period, start);
        var left = TimeSpan.FromTicks(period.Ticks - ((now - start).Ticks % period.Ticks));
        return new(grain, name, start, period, left < DateTimeOffset.MaxValue - now ? now + left : DateTimeOffset.MaxValue);
    }
}
