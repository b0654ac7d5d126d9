using System.Text.Json;
using Actors.Log.Machines;
using Actors.Server.Upgrades;

namespace Actors.Server.Tests;

/// <summary>A replay of the reminders' machine gives the state that earlier releases had.</summary>
public sealed class ReminderStateTests
{
    private static readonly StoredSchedule Daily = new(DateTime.UnixEpoch, TimeSpan.FromDays(1));
    private static readonly string[] Texts = ["", "account/17", "счёт/😀", new([.. Enumerable.Range(0, 128).Select(code => (char)code)])];

    [Fact]
    public void Only_the_second_version_of_the_rules_knows_new_reminders()
    {
        var set = new ReminderCommand("grain", 7, "0", Daily) { IsNew = true };
        var ticked = new ReminderCommand("grain", 7, "0", null, IfVersion: 1) { HasTicked = true };
        Assert.False(ReminderState.Empty.Apply(set).State.Find("grain", "0")!.IsNew);

        var (state, _) = ReminderState.Empty.ApplyWithTicks(set);
        Assert.True(state.Find("grain", "0")!.IsNew);
        Assert.False(state.ApplyWithTicks(ticked with { IfVersion = 2 }).Result.Done);
        var (after, result) = state.ApplyWithTicks(ticked);
        Assert.Equal(new ReminderResult(Done: true, 1), result);
        Assert.Equal(ReminderState.Empty.Apply(set).State.Find("grain", "0"), after.Find("grain", "0"));
    }

    [Fact]
    public void A_replay_refuses_new_reminders_beyond_the_quota_and_counts_as_after_a_snapshot()
    {
        var quota = new MachineQuota(Keys: 1);
        var state = Texts.Aggregate(ReminderState.Empty, (state, text) => state.ApplyWithTicks(Set("g", text)).State);
        Assert.Equal(new ReminderResult(false, 4) { OverQuota = true }, Apply(Set("g", "new")));
        Assert.True(Apply(Set("g", Texts[1]) with { IsNew = true }).Done);
        Assert.True(Apply(new ReminderCommand("g", 0, Texts[1], null, 5) { HasTicked = true }).Done);
        Assert.True(Apply(new ReminderCommand("g", 0, Texts[2], null, 3)).Done);
        Assert.True(Apply(Set("other", "")).OverQuota);
        Assert.True(Apply(new ReminderCommand(null, 0, "", null)).Done);
        Assert.Equal("""{"done":true,"version":6}""", Json(Apply(Set("other", ""))));
        Assert.StartsWith("""{"version":6,"grains":{"other":{"hash":0,""", Json(state), StringComparison.Ordinal);
        Assert.DoesNotContain("size", Json(state), StringComparison.Ordinal);

        static ReminderCommand Set(string grain, string name) => new(grain, 0, name, Daily);

        ReminderResult Apply(ReminderCommand command)
        {
            (state, var result) = state.ApplyWithin(quota, command);
            Assert.Equal(Read(state).Size, state.Size);
            return result;
        }
    }

    private static string Json<T>(T value) => JsonSerializer.Serialize(value, JsonSerializerOptions.Web);

    private static T Read<T>(T value) => JsonSerializer.Deserialize<T>(Json(value), JsonSerializerOptions.Web)!;
}
