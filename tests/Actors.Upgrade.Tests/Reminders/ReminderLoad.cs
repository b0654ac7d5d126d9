using System.Collections.Concurrent;
using System.Net.Http.Json;

namespace Actors.Upgrade.Tests.Reminders;

/// <summary>Callers that register, update and remove reminders through whatever silo serves, and keep a <see cref="ReminderRecord"/>.
/// The load ends if a grain finds something other than what was confirmed, or if the handle of its reminder is refused.</summary>
/// <param name="nodes">The cluster.</param>
/// <param name="record">Gets each change.</param>
internal sealed class ReminderLoad(UpgradeCluster nodes, ReminderRecord record) : IAsyncDisposable
{
    /// <summary>Orleans' words for an outdated handle.</summary>
    private const string Refusal = "tag mismatch";

    private const int Callers = 2,
        FirstUsers = 50,
        Batch = 8;

    /// <summary>So many users of each caller get half of its changes, so that removed reminders are registered again.</summary>
    private const int BusyUsers = 20;

    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(200);

    private readonly List<string>[] _users = [.. Enumerable.Range(0, Callers).Select(_ => new List<string>())];
    private readonly ConcurrentDictionary<string, byte[]?> _handles = new();

    /// <summary>The users of the confirmed reminders that are due within seconds. They are never changed.</summary>
    private readonly ConcurrentQueue<string> _alarms = new();
    private readonly CancellationTokenSource _enough = new();
    private readonly int[] _rounds = new int[Callers];
    private Task[] _callers = [];
    private int _changes;

    public static async Task<ReminderLoad> StartAsync(UpgradeCluster nodes, ReminderRecord record)
    {
        var load = new ReminderLoad(nodes, record);
        foreach (var users in load._users)
            users.AddRange(
                await load.ConfirmedAsync(Enumerable.Range(0, FirstUsers).Select(_ => new ReminderChange(load.Distant(NewUser()))))
            );
        load._callers = [.. load._users.Select(load.CallAsync)];
        return load;
    }

    /// <summary>Waits until each caller has made some more rounds of changes without an error.</summary>
    public async Task GoesOnAsync()
    {
        int[] before = [.. _rounds];
        await Eventually.IsAsync("changes are confirmed", () =>
            Task.FromResult(_rounds.Zip(before).All(rounds => rounds.First >= rounds.Second + 5) || _callers.Any(each => each.IsFaulted))
        );
        await Task.WhenAll(_callers.Where(caller => caller.IsFaulted));
    }

    /// <summary>Ends the calls, and demands that each alarm rings, and that the table agrees with the record.</summary>
    public async Task EndAsync()
    {
        await _enough.CancelAsync();
        await Task.WhenAll(_callers);
        Assert.NotEmpty(_alarms);
        await Eventually.IsAsync(() => $"the alarms of {string.Join(", ", Silent())} ring", () => Task.FromResult(!Silent().Any()));
        record.Require("The table", (await nodes.Clients["n1"].GetFromJsonAsync<UserReminder[]>("/reminders"))!);

        IEnumerable<string> Silent() => _alarms.Except(TickFile.ReadAll(nodes.Data));
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await Task.WhenAll(_callers).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _enough.Dispose();
    }

    private static string NewUser() => $"{Guid.NewGuid():N}";

    private async Task CallAsync(List<string> users, int caller)
    {
        while (!_enough.IsCancellationRequested)
        {
            var alarm = Due(NewUser(), Random.Shared.NextDouble() * TimeSpan.FromSeconds(10));
            var newcomer = NewUser();
            var picked = Enumerable.Range(0, Batch).Select(i => users[Random.Shared.Next(i % 2 == 0 ? BusyUsers : users.Count)]);
            List<ReminderChange> changes = [.. picked.Distinct().Select(ChangeOf), new(Distant(newcomer)), new(alarm)];
            users.Add(newcomer);
            var confirmed = await ConfirmedAsync(changes);
            // A change with an unknown outcome may take effect at any time.
            foreach (var user in changes.Select(change => change.Reminder.User).Except(confirmed))
                users.Remove(user);
            if (confirmed.Contains(alarm.User))
                _alarms.Enqueue(alarm.User);
            if (confirmed.Count == changes.Count)
                Interlocked.Increment(ref _rounds[caller]);
            await Task.Delay(confirmed is [] ? 10 * Rest : Rest);
        }
    }

    private ReminderChange ChangeOf(string user) =>
        _handles[user] is { } handle && Random.Shared.Next(2) == 0 ? new(new(user), handle, Looks: true) : new(Distant(user), Looks: true);

    /// <returns>The users whose changes were confirmed.</returns>
    private async Task<List<string>> ConfirmedAsync(IEnumerable<ReminderChange> asked)
    {
        var (changes, confirmed) = (asked.ToList(), new List<UserReminder>());
        record.Add(changes.Select(change => change.Reminder), isConfirmed: false);
        foreach (var ((reminder, _, looks), outcome) in changes.Zip(await SendAsync(changes)))
        {
            if (outcome.Error is { } error)
            {
                Assert.DoesNotContain(Refusal, error, StringComparison.Ordinal);
                continue;
            }
            if (looks && outcome.WasThere != _handles[reminder.User] is not null)
                Assert.Fail($"The grain of {reminder.User} finds {(outcome.WasThere ? "a removed reminder" : "no reminder")}.");
            _handles[reminder.User] = outcome.Handle;
            confirmed.Add(reminder);
        }
        record.Add(confirmed, isConfirmed: true);
        return confirmed.ConvertAll(reminder => reminder.User);
    }

    private async Task<IEnumerable<ReminderOutcome>> SendAsync(List<ReminderChange> changes)
    {
        string? silo = null;
        await Eventually.IsAsync("a silo serves", () =>
            Task.FromResult((silo = UpgradeCluster.Names.Shuffle().FirstOrDefault(nodes.Serving.ContainsKey)) is not null)
        );
        try
        {
            using var answer = await nodes.Clients[silo!].PostAsJsonAsync("/reminders", changes);
            return (await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<ReminderOutcome[]>())!;
        }
        catch (HttpRequestException exception) when (!nodes.Serving.ContainsKey(silo!))
        {
            return changes.Select(_ => new ReminderOutcome(Error: exception.Message));
        }
    }

    private UserReminder Distant(string user) => Due(user, (1 + Random.Shared.NextDouble()) * TimeSpan.FromDays(30));

    /// <summary>Each change has a period of its own.</summary>
    private UserReminder Due(string user, TimeSpan within) =>
        new(user, DateTime.UtcNow + within, TimeSpan.FromDays(1, seconds: Interlocked.Increment(ref _changes)));
}
