using System.Globalization;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Actors.Server.Reminders;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Reminders;

/// <summary>The reminders of 0.8 become rows. The variable <c>UPGRADE_REMINDERS</c> sets their number.</summary>
[Collection(nameof(Installations))]
public sealed partial class ConversionTests(Installations installed) : IAsyncDisposable
{
    private const string Running = "The conversion of the reminders is running",
        Finished = "The conversion of the reminders has finished";

    private static readonly Release Earlier = new("0.8");

    private static readonly int Count = int.Parse(
        Environment.GetEnvironmentVariable("UPGRADE_REMINDERS") ?? "3000",
        CultureInfo.InvariantCulture
    );

    private readonly TempDirectory _files = new();

    /// <summary>Each backup, with the part of the record that was written meanwhile.</summary>
    private readonly Dictionary<string, Range> _backups = [];

    private readonly UpgradeCluster _nodes = new(installed, Earlier);

    /// <summary>The silos with the application.</summary>
    private IReadOnlyList<string> _silos = UpgradeCluster.Names;

    private ReminderRecord Record => field ??= new(Path.Combine(_files.Path, "record"));

    [Fact(Explicit = true)]
    public Task On_nodes_an_upgrade_under_changes_and_a_kill_agrees_with_the_record_of_the_callers() => TellAsync(hasServers: false);

    [Fact(Explicit = true)]
    public Task On_a_guest_an_upgrade_under_changes_and_a_kill_agrees_with_the_record_of_the_callers() => TellAsync(hasServers: true);

    public async ValueTask DisposeAsync()
    {
        await _nodes.DisposeAsync();
        _files.Dispose();
    }

    private static void Say(string text) => TestContext.Current.TestOutputHelper?.WriteLine($"{DateTime.UtcNow:HH:mm:ss} {text}");

    /// <summary>Also finds an id between other hexadecimal digits.</summary>
    [GeneratedRegex("(?=([0-9a-f]{32}))")]
    private static partial Regex User();

    /// <summary>The key of a slot of the state machine or its snapshots. Those are compressed, which hides their ids.</summary>
    [GeneratedRegex(@"reminders/default/(snapshots/)?\d{16}")]
    private static partial Regex MachineSlot();

    private async Task TellAsync(bool hasServers)
    {
        var release = installed.Of(Earlier);
        string[] guests = hasServers ? [UpgradeCluster.Guest] : [];
        _silos = hasServers ? guests : UpgradeCluster.Names;
        await Task.WhenAll(UpgradeCluster.Names.Select(node => _nodes.StartAsync(node, release with { IsServer = hasServers })));
        await Task.WhenAll(guests.Select(guest => _nodes.StartAsync(guest, release)));
        await using var load = new ReminderLoad(_nodes, _silos, Record);
        var earlyTicks = await RingEarlyAsync(load);
        await load.FillAsync(Count);
        Say($"0.8 has {Count} reminders.");
        load.Start();
        await load.GoesOnAsync();
        await BackUpAsync("of-0.8");

        await _nodes.RunToolAsync("format", "hold");
        await _nodes.ChangeAsync(Build.Present with { IsServer = hasServers }, UpgradeCluster.Names);
        await _nodes.ChangeAsync(Build.Present, guests);
        await ConvertAsync(load);

        await AlarmsRingAsync(load);
        Assert.Contains(ReminderLoad.Refusal, await load.RemoveWithOutdatedHandleAsync(), StringComparison.Ordinal);
        Record.Require("The table", (await _nodes.Clients[_silos[^1]].GetFromJsonAsync<UserReminder[]>("/reminders"))!);
        var listed = (await ListAsync()).ConvertAll(each => new UserReminder(each.Grain.Split('/')[1], each.StartAt, each.Period));
        Record.Require("'actors reminder list'", listed);
        Say($"{listed.Count} reminders agree with the record, and {load.Alarms.Count} alarms have rung.");
        await _nodes.RunToolAsync("compact");
        await Task.WhenAll(_nodes.Serving.Keys.Select(_nodes.KillAsync));
        Assert.Equal(earlyTicks, TickFile.ReadAll(_nodes.Data).Where(earlyTicks.Contains).Order());
        AssertErased(listed);
        foreach (var (file, during) in _backups)
            await RestoreAsync(file, during);
    }

    /// <summary>Returns the users of first ticks that 0.8 has delivered and recorded.</summary>
    private async Task<List<string>> RingEarlyAsync(ReminderLoad load)
    {
        // Under its first rules, the machine records no first ticks.
        await Eventually.IsAsync("0.8 follows its latest rules", async () =>
            await _nodes.Clients[_silos[0]].GetFromJsonAsync<int>("/reminders/rules") == MachineRules.Latest.Reminders
        );
        var users = await load.RingAsync(50);
        Assert.NotEmpty(users);
        await Eventually.IsAsync("the first ticks are delivered and recorded", async () =>
            !users.Except(TickFile.ReadAll(_nodes.Data)).Any() && (await ListAsync()).TrueForAll(listed => listed.Next > listed.StartAt)
        );
        return [.. TickFile.ReadAll(_nodes.Data).Order()];
    }

    /// <summary>Begins the format. The conversion is slow until a backup and a kill have hit it.</summary>
    private async Task ConvertAsync(ReminderLoad load)
    {
        load.SetsAlarms = true;
        await load.GoesOnAsync();
        Say($"All silos are upgraded, with {load.Errors.Count} unknown outcomes.");
        load.Errors.Clear();
        await PaceAsync($"?perSecond={(int)(Count / Hang.OfWait.TotalSeconds)}");
        await _nodes.AskAsync(_silos[0], HttpMethod.Post, "/format/begin?despiteClients=true");
        await Eventually.IsAsync("the conversion runs", () => Task.FromResult(CountLines(Running) > 0));
        await load.GoesOnAsync();
        await AlarmsRingAsync(load);
        await BackUpAsync("half-converted");
        Assert.Empty(load.Errors);

        var converter = _silos.First(silo => _nodes.CountLines(silo, Running) > 0);
        // The status has only the jobs of nodes.
        if (converter != UpgradeCluster.Guest)
            Assert.Contains(
                $"job on {converter}: conversion of the reminders",
                await _nodes.RunToolAsync("status"),
                StringComparison.Ordinal
            );
        Assert.Equal(0, CountLines(Finished));
        await _nodes.KillAsync(converter);
        Say($"{converter} is killed.");
        await _nodes.StartAsync(converter, Build.Present);
        await load.GoesOnAsync();
        await PaceAsync("");
        // A large table may take longer than one wait, and logs its progress each minute.
        while (CountLines(Running) is var reports && CountLines(Finished) == 0)
            await Eventually.IsAsync("the conversion goes on", () => Task.FromResult(CountLines(Running) + CountLines(Finished) > reports));
        Say($"The conversion has finished. The kill has left {load.Errors.Count} unknown outcomes.");
        await load.GoesOnAsync();
        await load.EndAsync();

        int CountLines(string text) => _silos.Sum(silo => _nodes.CountLines(silo, text));

        Task PaceAsync(string query) =>
            Task.WhenAll(_silos.Select(silo => _nodes.AskAsync(silo, HttpMethod.Put, $"/reminders/conversion{query}")));
    }

    /// <summary>Waits for the first tick of each alarm that is confirmed so far.</summary>
    private Task AlarmsRingAsync(ReminderLoad load)
    {
        var silent = load.Alarms.Select(alarm => alarm.User).ToHashSet();
        Assert.NotEmpty(silent);
        return Eventually.IsAsync(
            () => $"the alarms of {string.Join(", ", silent)} ring",
            () =>
            {
                silent.ExceptWith(TickFile.ReadAll(_nodes.Data));
                return Task.FromResult(silent.Count == 0);
            }
        );
    }

    private void AssertErased(List<UserReminder> kept)
    {
        var files = UpgradeCluster
            .Names.SelectMany(node => Directory.EnumerateFiles(Path.Combine(_nodes.Data, node), "*", SearchOption.AllDirectories))
            .ToList();
        var stored = files.SelectMany(file => User().Matches(TextOf(file))).Select(user => user.Groups[1].Value).ToHashSet();
        var removed = Record.Removed();
        Assert.NotEmpty(removed);
        Assert.Empty(removed.Intersect(stored));
        Assert.DoesNotContain(files, file => MachineSlot().IsMatch(TextOf(file)));
        // Both searches can find something, although compression splits about half of the ids.
        Assert.All(_backups.Keys, file => Assert.Matches(MachineSlot(), TextOf(file)));
        Assert.InRange(kept.Count(reminder => stored.Contains(reminder.User)), kept.Count / 10, kept.Count);
        Say($"No file has the id of any of {removed.Count} removed reminders.");

        static string TextOf(string file) => File.ReadAllText(file, Encoding.Latin1);
    }

    private async Task BackUpAsync(string name)
    {
        var (file, before) = (Path.Combine(_files.Path, name), Record.Length);
        await _nodes.AskAsync(_silos[0], HttpMethod.Post, $"/backup?file={file}");
        _backups[file] = before..Record.Length;
    }

    private async Task RestoreAsync(string file, Range during)
    {
        await using var restored = await StoredApplication.RestoreAsync(Earlier, $"{file}-restored", file);
        Record.Require(file, await ReminderCalls.ReadAllAsync(restored.Services), during);
        var store = restored.Services.GetRequiredService<WriteOnceReminderTable>().Store;
        await Eventually.IsAsync("the restored reminders are converted", () => store.IsCopiedAsync(CancellationToken.None).AsTask());
        Record.Require($"{file}, once converted,", await ReminderCalls.ReadAllAsync(restored.Services), during);
        Say($"The backup {Path.GetFileName(file)} agrees with the record.");
    }

    private async Task<List<Listed>> ListAsync() =>
        JsonElement
            .Parse(await _nodes.RunToolAsync("reminder", "list", "--json"))
            .GetProperty("reminders")
            .Deserialize<List<Listed>>(JsonSerializerOptions.Web)!;

    private sealed record Listed(string Grain, DateTime StartAt, TimeSpan Period, DateTime Next);
}
