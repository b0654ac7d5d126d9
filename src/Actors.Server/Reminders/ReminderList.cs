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
            .Select(row => (Position: PositionOf(row.Grain, row.Name), row.Grain, row.Name, row.Reminder))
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

    /// <summary>One page from the same page of several tables.</summary>
    public static ReminderPage Join(IReadOnlyCollection<ReminderPage> pages, int limit)
    {
        var all = pages
            .SelectMany(page => page.Reminders)
            .OrderBy(each => PositionOf(each.Grain, each.Name), StringComparer.Ordinal)
            .ToList();
        var last =
            all.Count > limit || pages.Any(page => page.Next is not null) ? PositionOf(all[limit - 1].Grain, all[limit - 1].Name) : null;
        return new(
            // Two tables may have the same reminder, and no token lies between these.
            last is null
                ? all
                : [.. all.TakeWhile(each => string.CompareOrdinal(PositionOf(each.Grain, each.Name), last) <= 0)],
            last is null ? null : Paging.TokenOf(last),
            pages.Sum(page => page.Total)
        );
    }

    private static string PositionOf(string grain, string name) => $"{First}{grain}\0{name}";

    private static ReminderStatus StatusOf(string grain, string name, StoredReminder reminder, DateTimeOffset now)
    {
        var (start, period) = (new DateTimeOffset(reminder.Schedule.StartAt.Ticks, TimeSpan.Zero), reminder.Schedule.Period);
        if (start >= now || reminder.IsNew || period <= TimeSpan.Zero)
            return new(grain, name, start, period, start);
        var left = TimeSpan.FromTicks(period.Ticks - ((now - start).Ticks % period.Ticks));
        return new(grain, name, start, period, left < DateTimeOffset.MaxValue - now ? now + left : DateTimeOffset.MaxValue);
    }
}
