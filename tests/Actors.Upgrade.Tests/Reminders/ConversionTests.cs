using System.Net.Http.Json;
using System.Text;
using System.Text.RegularExpressions;
using Actors.Upgrade.Tests.Keeping;
using Actors.Upgrade.Tests.Stored;

namespace Actors.Upgrade.Tests.Reminders;

/// <summary>The reminders of 0.8, which a state machine has, become rows.</summary>
[Collection(nameof(Installations))]
public sealed partial class ConversionTests(Installations installed)
{
    private const string Running = "The conversion of the reminders is running",
        Finished = "The conversion of the reminders has finished";

    private static readonly Release Earlier = new("0.8");
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    [Fact(Explicit = true)]
    public async Task After_a_kill_during_the_conversion_the_table_equals_its_record_and_no_first_tick_is_repeated()
    {
        await using var nodes = new UpgradeCluster(installed, Earlier);
        KeptCluster.Reminders.Unpack(Earlier, nodes.Data);
        var ticks = TickFile.ReadAll(nodes.Data);
        Assert.NotEmpty(FilesWithMachine(nodes));
        foreach (var name in UpgradeCluster.Names)
            nodes.Launch(name, Build.Present, stallsAt: Running);
        await Eventually.IsAsync("the conversion runs", () => Task.FromResult(CountLines(Running) > 0));
        await Task.WhenAll(UpgradeCluster.Names.Select(nodes.KillAsync));
        Assert.Equal(0, CountLines(Finished));

        await nodes.StartAllAsync(Build.Present, UpgradeCluster.Names);

        var record = await File.ReadAllLinesAsync(ManyReminders.RecordIn(nodes.Data));
        Assert.Equal(record, await nodes.Clients["n2"].GetFromJsonAsync<string[]>("/reminders/rows"));
        await Eventually.IsAsync("the conversion has finished", () => Task.FromResult(CountLines(Finished) > 0));
        // A repeated first tick would be overdue, and so come before those of these later reminders.
        ReminderChange[] alarms = [.. Enumerable.Range(0, 20).Select(i => new ReminderChange(new($"alarm-{i}", DateTime.UtcNow, Day)))];
        (await nodes.Clients["n1"].PostAsJsonAsync("/reminders", alarms)).EnsureSuccessStatusCode();
        await Eventually.IsAsync("the alarms ring", () =>
            Task.FromResult(!alarms.Select(alarm => alarm.Reminder.User).Except(TickFile.ReadAll(nodes.Data)).Any())
        );
        await nodes.RunToolAsync("compact");
        await Task.WhenAll(UpgradeCluster.Names.Select(nodes.KillAsync));
        Assert.Equal(ticks.Order(), TickFile.ReadAll(nodes.Data).Where(ticks.Contains).Order());
        Assert.Empty(FilesWithMachine(nodes));

        int CountLines(string text) => UpgradeCluster.Names.Sum(name => nodes.CountLines(name, text));
    }

    /// <summary>The key of a slot of the state machine or its snapshots.</summary>
    [GeneratedRegex(@"reminders/default/(snapshots/)?\d{16}")]
    private static partial Regex MachineSlot();

    private static IEnumerable<string> FilesWithMachine(UpgradeCluster nodes) =>
        Directory
            .EnumerateFiles(nodes.Data, "*", SearchOption.AllDirectories)
            .Where(file => MachineSlot().IsMatch(File.ReadAllText(file, Encoding.Latin1)));
}
