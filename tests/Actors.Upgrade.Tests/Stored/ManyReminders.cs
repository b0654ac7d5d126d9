using System.Security.Cryptography;
using Actors.Upgrade.Tests.Reminders;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>A table of reminders of which some were changed, some were removed, and some have ticked, and a file with its rows.</summary>
internal static class ManyReminders
{
    private const int Count = 1000,
        Ticked = 20;

    /// <summary>Later than any test runs.</summary>
    private static readonly DateTime Distant = new(2100, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    /// <summary>The file with the <see cref="ReadAllAsync"/> of the release.</summary>
    public static string RecordIn(string data) => Path.Combine(data, "record");

    public static async Task WriteAsync(Release release, string data)
    {
        await using var application = await StoredApplication.StartAsync(release, data);
        var (table, grains) = (Table(application.Services), application.Services.GetRequiredService<IGrainFactory>());
        var callers = new ParallelOptions { MaxDegreeOfParallelism = 400 };
        await Parallel.ForAsync(0, Count, callers, async (number, token) => await table.UpsertRow(Reminder(number, days: 1), token));
        var period = TimeSpan.FromDays(36_500);
        for (var number = 0; number < Ticked; number++)
            await grains.GetGrain<IUserGrain>($"early-{number}").RegisterAsync(DateTime.UtcNow.AddSeconds(10), period);
        await Eventually.IsAsync("the first ticks are delivered", () => Task.FromResult(TickFile.ReadAll(data).Count == Ticked));
        await Parallel.ForAsync(0, Count / 10, callers, async (number, token) =>
        {
            await table.UpsertRow(Reminder(number, days: 2), token);
            var removed = Reminder(Count + number, days: 3);
            Assert.True(await table.RemoveRow(removed.GrainId, removed.ReminderName, (await table.UpsertRow(removed, token))!, token));
        });
        var rows = await ReadAllAsync(application.Services);
        Assert.Equal(Count + Ticked, rows.Count);
        await File.WriteAllLinesAsync(RecordIn(data), rows);

        ReminderEntry Reminder(int number, int days) =>
            new()
            {
                GrainId = grains.GetGrain<IUserGrain>(UserOf(number)).GetGrainId(),
                ReminderName = UserGrain.Name,
                StartAt = Distant.AddSeconds(number),
                Period = TimeSpan.FromDays(days),
            };
    }

    /// <summary>A line with all fields of each row, in order.</summary>
    public static async Task<List<string>> ReadAllAsync(IServiceProvider silo) =>
        [
            .. (await Table(silo).ReadRows(0, 0))
                .Reminders.Select(row => $"{row.GrainId} {row.ReminderName} {row.StartAt.Ticks} {row.Period} {row.ETag}")
                .Order(StringComparer.Ordinal),
        ];

    private static string UserOf(int number) => Convert.ToHexStringLower(SHA256.HashData(BitConverter.GetBytes(number)), 0, 16);

    private static IReminderTable Table(IServiceProvider silo) => silo.GetRequiredService<IReminderTable>();
}
