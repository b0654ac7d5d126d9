using System.Text;
using Orleans.Configuration;
using Orleans.Placement;

// The application of tests/chaos/reminders. Each guest changes reminders while the file "load" exists, and keeps the record for ./judge.
var builder = WebApplication.CreateBuilder(args);
builder.UseOrleans(silo =>
    silo.UseWriteOnceReminders()
        .Configure<ReminderOptions>(o => o.MinimumReminderPeriod = TimeSpan.FromSeconds(1))
        .AddOutgoingGrainCallFilter(call =>
        {
            if (call.Request.GetInterfaceType() == typeof(IRemindable))
                Record.Tick("send", call.TargetId, (string)call.Request.GetArgument(0), (TickStatus)call.Request.GetArgument(1));
            return call.Invoke();
        })
);
builder.Services.AddHostedService<Sleepers>();

var app = builder.Build();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.MapGet("/silos", (IClusterMembershipService silos) =>
    string.Concat(silos.CurrentSnapshot.Members.Values.Select(silo => $"{silo.Name} {silo.Status}\n"))
);
app.MapPut("/alarms/{key}/{name}", (string key, string name, int due, int period, IGrainFactory grains) =>
    grains.GetGrain<IAlarm>(key).SetAsync(name, TimeSpan.FromSeconds(due), TimeSpan.FromSeconds(period))
);

// Lists the reminders of the grains whose keys are the lines of the request.
app.MapPost("/list", async (HttpRequest request, IGrainFactory grains) =>
{
    var (keys, found) = (await new StreamReader(request.Body).ReadToEndAsync(), new List<string>());
    foreach (var some in keys.Split('\n', StringSplitOptions.RemoveEmptyEntries).Chunk(32))
        found.AddRange(await Task.WhenAll(some.Select(key => grains.GetGrain<IAlarm>(key).ListAsync())));
    return string.Concat(found);
});
app.Run();

public interface IAlarm : IGrainWithStringKey
{
    Task SetAsync(string name, TimeSpan due, TimeSpan period);

    Task RemoveAsync(string name);

    /// <summary>A line for each reminder, with its period in the table.</summary>
    Task<string> ListAsync();
}

[RandomPlacement]
public sealed class Alarm(IReminderTable table) : Grain, IAlarm, IRemindable
{
    public Task SetAsync(string name, TimeSpan due, TimeSpan period) =>
        ChangeAsync(name, $"set {due.TotalMilliseconds} {period.TotalMilliseconds}", () =>
            this.RegisterOrUpdateReminder(name, due, period)
        );

    public async Task RemoveAsync(string name)
    {
        if (await this.GetReminder(name) is { } reminder)
            await ChangeAsync(name, "remove", () => this.UnregisterReminder(reminder));
    }

    public async Task<string> ListAsync()
    {
        var lines = "";
        foreach (var reminder in await this.GetReminders())
        {
            var row = await table.ReadRow(this.GetGrainId(), reminder.ReminderName);
            lines += $"{this.GetPrimaryKeyString()}/{reminder.ReminderName} {row?.Period.TotalMilliseconds ?? 0}\n";
        }
        return lines;
    }

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        Record.Tick("handle", this.GetGrainId(), reminderName, status);
        return Task.FromResult(reminderName == "overflow" ? Overflow() : 0);
    }

    private static int Overflow() => Overflow() + 1;

    private async Task ChangeAsync(string name, string what, Func<Task> change)
    {
        var id = $"{this.GetPrimaryKeyString()}/{name} {Guid.NewGuid():N}";
        Record.Note($"begin {id} {what}");
        try
        {
            await change();
            Record.Note($"confirmed {id}");
        }
        catch (Exception exception)
        {
            Record.Note($"failed {id} {exception.GetType().Name}");
            throw;
        }
    }
}

/// <summary>The file of this process. Each line is one unbuffered write, so a kill loses none. Times are milliseconds since 1970.</summary>
public static class Record
{
    private static readonly FileStream Lines = new(
        $"record/{Environment.GetEnvironmentVariable("Process")}",
        FileMode.Append,
        FileAccess.Write,
        FileShare.Read,
        bufferSize: 0
    );

    public static void Note(string line)
    {
        var bytes = Encoding.UTF8.GetBytes($"{TextOf(DateTime.UtcNow)} {line}\n");
        lock (Lines)
            Lines.Write(bytes);
    }

    public static void Tick(string kind, GrainId grain, string name, TickStatus status) =>
        Note(
            $"{kind} {grain.Key}/{name} {status.Period.TotalMilliseconds} {TextOf(status.FirstTickTime)} {TextOf(status.CurrentTickTime)}"
        );

    private static string TextOf(DateTime time) => $"{(time - DateTime.UnixEpoch).TotalMilliseconds:F3}";
}

/// <summary>Each sleeper sets a new reminder, changes it a few times, and leaves it, so that no later change hides a loss.</summary>
internal sealed class Sleepers(IGrainFactory grains, IConfiguration settings) : BackgroundService
{
    private const int Count = 12,
        RemindersOfGrain = 3;

    private static readonly Random Random = Random.Shared;

    private static bool IsLoaded => File.Exists("load");

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(Enumerable.Range(0, Count).Select(sleeper => RunAsync($"{settings["Process"]}-{sleeper}", stoppingToken)));

    private async Task RunAsync(string sleeper, CancellationToken token)
    {
        for (var number = 0; ; number++)
        {
            do await Task.Delay(200, token);
            while (!IsLoaded);
            await ChangeAsync(grains.GetGrain<IAlarm>($"{sleeper}-{number / RemindersOfGrain}"), $"r{number % RemindersOfGrain}", token);
        }
    }

    private static async Task ChangeAsync(IAlarm alarm, string name, CancellationToken token)
    {
        for (var change = 1; change < 1000 && IsLoaded; change++)
        {
            var call = change > 1 && Random.Next(2) == 0 ? alarm.RemoveAsync(name) : alarm.SetAsync(name, NewDueTime(), NewPeriod(change));
            await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            // Another change follows each failed one, which must not undo it.
            if (call.IsCompletedSuccessfully && Random.Next(3) == 0)
                return;
            await Task.Delay(Random.Next(4) == 0 ? Random.Next(6000) : Random.Next(500), token);
        }
    }

    private static TimeSpan NewDueTime() => TimeSpan.FromMilliseconds(Random.Next(2) == 0 ? Random.Next(50) : Random.Next(8000));

    /// <summary>Most periods outlast an outage, so that no next tick hides a skipped one. The milliseconds tell the registrations of a
    /// reminder apart, even if <see cref="TickStatus.FirstTickTime"/> is wrong.</summary>
    private static TimeSpan NewPeriod(int change) =>
        TimeSpan.FromSeconds(
            Random.Next(10) switch
            {
                < 2 => Random.Next(2, 10),
                < 8 => Random.Next(20, 120),
                _ => 86_400,
            },
            milliseconds: change
        );
}
