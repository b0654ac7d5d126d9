using Actors.GrainState.Fences;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Data;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

// The data of a grain type without a class is named, and moves to another type.
public sealed partial class StoredDataTests
{
    [Fact]
    public async Task States_reminders_and_tokens_go_on_under_the_new_type()
    {
        string[] keys = ["ada", "eu/bob", new('é', 100), .. Enumerable.Range(0, 130).Select(number => $"{number}")];
        await Task.WhenAll(keys.Select(key => KeepAsync($"barrow/{key}", key == "ada" ? new string('x', 100_000) : key)));
        foreach (var key in (string[])["ada", keys[2], "without-state"])
            await new FenceLog(shop.Get<GrainLogs>().FenceOf(GrainId.Create("barrow", key))).TakeAsync(above: 40);
        var due = await RemindAsync("barrow/ada");
        Assert.Equal("", (await Trolley("ada").GetAsync()).Note);

        Assert.Equal((133, 1, 2), Sums(await RenameAsync(new("barrow", "trolley"), isDryRun: true)));
        Assert.Equal(133, (await shop.Get<IGrainStates>().CountAsync("barrow", End)).States);
        Assert.Equal((133, 1, 2), Sums(await RenameAsync(new("barrow", "trolley"))));

        Assert.Equal(100_000, (await Trolley("ada").GetAsync()).Note.Length);
        Assert.Equal(keys[1..4], (await Task.WhenAll(keys[1..4].Select(key => Trolley(key).GetAsync()))).Select(each => each.Note));
        foreach (var key in (string[])["ada", keys[2], "without-state"])
            Assert.True((await Trolley(key).GetAsync()).Token > 41);
        var moved = Assert.Single((await shop.Operator.ListRemindersAsync("trolley/ada", null, 10, End)).Reminders);
        Assert.InRange(moved.Next, due.AddSeconds(-1), due.AddMinutes(5));
        Assert.Equal((0, 0, 2), Sums(await RenameAsync(new("barrow", "trolley"))));
        await shop.Log.WaitAsync("reminders 1");

        static (int, int, int) Sums(List<RenameStep> steps) =>
            (steps.Sum(step => step.States), steps.Sum(step => step.Reminders), steps.Sum(step => step.Fences));
    }

    [Fact]
    public async Task A_rename_that_ended_between_a_copy_and_a_removal_goes_on_and_replaces_no_other_state_unasked()
    {
        foreach (
            var (grain, note) in new[] { ("wagon/copied", "a"), ("trolley/copied", "a"), ("wagon/taken", "old"), ("trolley/taken", "new") }
        )
            await KeepAsync(grain, note);
        await RemindAsync("wagon/copied");
        await RemindAsync("trolley/copied");

        var steps = await RenameAsync(new("wagon", "trolley"));

        Assert.Contains("trolley/taken", Assert.Single(steps.SelectMany(step => step.Taken ?? [])), StringComparison.Ordinal);
        Assert.Equal("old", (await shop.Get<IGrainStates>().ListAsync<Wishes>("wagon", End).SingleAsync(End)).State.Note);
        Assert.Equal(("a", "new"), ((await Trolley("copied").GetAsync()).Note, (await Trolley("taken").GetAsync()).Note));
        Assert.Equal(0, (await shop.Operator.ListRemindersAsync("wagon/", null, 1, End)).Total);
        await RenameAsync(new("wagon", "trolley") { Overwrites = true });
        Assert.Equal("old", (await Trolley("taken").GetAsync()).Note);
    }

    /// <summary>A step that has timed out goes on while the command repeats the step.</summary>
    [Fact]
    public async Task Overlapping_attempts_at_a_rename_report_no_moved_state_as_left_behind()
    {
        string[] keys = [.. Enumerable.Range(0, 100).Select(number => $"{number}")];
        await Task.WhenAll(keys.Select(key => KeepAsync($"dray/{key}", key)));

        var attempts = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => RenameAsync(new("dray", "lorry"))));

        Assert.Empty(attempts.SelectMany(steps => steps).SelectMany(step => (step.Taken ?? []).Concat(step.Refused ?? [])));
        Assert.Equal(0, (await shop.Get<IGrainStates>().CountAsync("dray", End)).States);
        Assert.Equal(keys.Length, (await shop.Get<IGrainStates>().CountAsync("lorry", End)).States);
    }

    [Theory]
    [InlineData("invoice", "still runs on guest")]
    [InlineData("keeper", "still runs on guest, n1, n3")]
    [InlineData("keeper`1[[int]]", "still runs")]
    [InlineData("Sales", "still runs")]
    [InlineData("bill", "MoveFrom")]
    public async Task A_type_that_is_in_use_is_not_renamed(string type, string reason)
    {
        await KeepAsync($"bill/{Guid.NewGuid()}", "tea", storage: "invoices");
        var refusal = await Assert.ThrowsAsync<RefusedException>(() => RenameAsync(new(type, "other")));
        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("sled", "wishes", """{"Count":"many"}""", "cannot read the value")]
    [InlineData("sledge", "Shop.SledgeGrain", "{}", "Shop.SledgeGrain=NEW")]
    [InlineData("sleigh", "money", """{"PendingStates":[{"TransactionManager":{}}]}""", "unfinished transaction")]
    public async Task A_state_that_the_new_type_could_not_use_stays(string type, string state, string json, string reason)
    {
        var id = new GrainStateId(GrainId.Create(type, type), state);
        await shop.Operator.ChangeStateAsync(new(id, System.Text.Encoding.UTF8.GetBytes(json), null), End);

        var steps = await RenameAsync(new(type, "trolley"));

        Assert.Contains(reason, Assert.Single(steps.SelectMany(step => step.Refused ?? [])), StringComparison.Ordinal);
        Assert.NotNull(await shop.Get<IGrainStates>().FindAsync<Wishes>(id, End));
        Assert.Equal(0, (await shop.Get<IGrainStates>().CountAsync($"trolley/{type}", End)).States);
    }

    [Fact]
    public async Task The_option_for_a_state_that_is_named_after_its_class_can_be_pasted()
    {
        var state = $"{string.Concat(Pasted.OddKeys.Take(3))} *.LugeGrain`1[[{Pasted.OddKeys[3]}]]";
        await shop.Operator.ChangeStateAsync(new(new(GrainId.Create("luge", "a"), state), "{}"u8.ToArray(), null), End);

        var refusal = Assert.Single((await RenameAsync(new("luge", "trolley"))).SelectMany(step => step.Refused ?? []));

        Assert.Equal(["--state", $"{state}=NEW"], await Pasted.ArgumentsAsync(refusal, "--state "));
    }

    [Theory]
    [InlineData("box", "crate", "box`1[[int]]/a/b", "crate`1[[int]]/a/b")]
    [InlineData("box`1", "crate", "box`1[[int]]/a", "crate`1[[int]]/a")]
    [InlineData("box`1[[int]]", "number", "box`1[[int]]/a", "number/a")]
    [InlineData("box/", "Shop/Box", "box/a", "Shop/Box/a")]
    [InlineData("box/", "crate", "box`1[[int]]/a", null)]
    [InlineData("box", "crate", "boxer/a", null)]
    public void A_rename_keeps_keys_and_type_arguments(string from, string to, string grain, string? renamed)
    {
        var rename = new TypeRename(from, to);
        Assert.Null(rename.Problem());
        Assert.Equal(
            renamed,
            rename.Prefixes().Any(prefix => grain.StartsWith(prefix, StringComparison.Ordinal)) ? rename.Of(grain) : null
        );
    }

    [Theory, InlineData("box", "box"), InlineData("box", "box/large"), InlineData("", "box"), InlineData("box`1", "pair`2")]
    public void A_rename_that_could_lose_states_is_refused(string from, string to) => Assert.NotNull(new TypeRename(from, to).Problem());

    [Fact]
    public async Task Data_without_a_class_is_a_notice_after_a_restart_would_be_over_and_a_problem_after_a_deployment()
    {
        string[] grains = ["lost/a", "lost/b", "lost`1[[int]]/a", "lost`1[[long]]/a", $"lost-long/{new string('x', 400)}", "Sales/lost"];
        foreach (var grain in grains.Concat(["trolley/kept", "lost-cleared/a"]))
            await KeepAsync(grain, "tea");
        var cleared = await shop.Get<IGrainStates>().ListAsync<Wishes>("lost-cleared", End).SingleAsync(End);
        await shop.Get<IGrainStates>().ClearAsync(cleared.Id, cleared.ETag, End);
        await RemindAsync("lost/a");
        await RemindAsync("lost-reminded/a");
        var time = new FakeTimeProvider();
        var source = ActivatorUtilities.CreateInstance<MissingClasses>(shop.Nodes.Services("n1"), time);
        await source.StartedAsync(End);
        Assert.Empty(await source.FindProblemsAsync(End));

        List<Finding> found = [];
        await Eventually.IsAsync("they are listed", async () =>
        {
            time.Advance(TimeSpan.FromSeconds(20));
            return (found = await FindAsync()).Count > 0;
        });

        Assert.Equal(
            [
                "Sales: 1 state and 0 reminders.",
                "lost-long: 1 state and 0 reminders.",
                "lost-reminded: 0 states and 1 reminder.",
                "lost: 2 states and 1 reminder.",
                "lost`1: 2 states and 0 reminders.",
            ],
            found.Select(each => $"{each.Subject}: {each.Detail.Split("which has ")[1]}").Order(StringComparer.Ordinal)
        );
        Assert.All(found, each => Assert.True(ProblemNames.IsNotice(each.Kind)));
        foreach (var each in found)
            Assert.Equal(["state", "rename", each.Subject, "NEW-TYPE"], await Pasted.ArgumentsAsync(each.Remedy, "actors "));
        time.Advance(TimeSpan.FromMinutes(15));
        Assert.Equal(Enumerable.Repeat(ProblemNames.DataStranded, 5), (await FindAsync()).Select(each => each.Kind));

        async Task<List<Finding>> FindAsync() =>
            [.. (await source.FindProblemsAsync(End)).Where(each => each.Subject is ['l', 'o', 's', 't', ..] or "Sales" or "trolley")];
    }

    [Fact(Explicit = true)]
    public async Task A_class_is_missing_from_when_its_last_silo_leaves_until_its_data_is_renamed()
    {
        var time = new FakeTimeProvider();
        var source = ActivatorUtilities.CreateInstance<MissingClasses>(shop.Nodes.Services("n1"), time);
        await shop.Nodes.StartGuestAsync("leaving", silo => silo.UseWriteOnceReminders());
        await HaveSilosAsync(5);
        await source.StartedAsync(End);
        await shop.Get<IGrainFactory>().GetGrain<IPramGrain>("pram").SetAsync("tea");
        time.Advance(TimeSpan.FromDays(1));
        Assert.Null(await FindAsync());

        await shop.Nodes.StopAsync("leaving");
        await HaveSilosAsync(4);

        Finding? found = null;
        await Eventually.IsAsync("it is listed", async () => (found = await FindAsync()) is not null);
        Assert.Equal(ProblemNames.ClassMissing, found!.Kind);
        Assert.True(time.GetUtcNow() - found.Since >= TimeSpan.FromSeconds(20));
        await RenameAsync(new("pram", "trolley"));
        Assert.Equal("tea", (await Trolley("pram").GetAsync()).Note);
        await Eventually.IsAsync("it is not listed", async () => await FindAsync() is null);

        async Task<Finding?> FindAsync()
        {
            time.Advance(TimeSpan.FromSeconds(2));
            return (await source.FindProblemsAsync(End)).FirstOrDefault(each => each.Subject == "pram");
        }

        Task HaveSilosAsync(int count) =>
            Eventually.IsAsync($"the nodes know {count} silos", () =>
                Task.FromResult(shop.Nodes.Nodes.Keys.All(silo => shop.Get<IClusterManifestProvider>(silo).Current.Silos.Count == count))
            );
    }

    private async Task<List<RenameStep>> RenameAsync(TypeRename rename, bool isDryRun = false)
    {
        List<RenameStep> steps = [];
        do steps.Add(await shop.Operator.RenameAsync(rename, steps.LastOrDefault()?.Next, isDryRun, End));
        while (steps[^1].Next is not null);
        return steps;
    }

    private async Task KeepAsync(string grain, string note, string storage = "Default") =>
        await StorageOf("guest", storage).WriteStateAsync("wishes", GrainId.Parse(grain), new GrainState<Wishes>(new() { Note = note }));

    private async Task<DateTimeOffset> RemindAsync(string grain)
    {
        var due = DateTime.UtcNow.AddHours(5);
        await shop.Get<IReminderTable>()
            .UpsertRow(
                new()
                {
                    GrainId = GrainId.Parse(grain),
                    ReminderName = "expire",
                    StartAt = due,
                    Period = TimeSpan.FromDays(1),
                }
            );
        return due;
    }

    private ITrolleyGrain Trolley(string key) => shop.Get<IGrainFactory>().GetGrain<ITrolleyGrain>(key);
}

public interface IPramGrain : IGrainWithStringKey
{
    Task SetAsync(string note);
}

internal sealed class PramGrain([PersistentState("wishes")] IPersistentState<Wishes> wishes) : Grain, IPramGrain
{
    public Task SetAsync(string note)
    {
        wishes.State.Note = note;
        return wishes.WriteStateAsync();
    }
}

public interface ITrolleyGrain : IGrainWithStringKey
{
    Task<(string Note, long Token)> GetAsync();
}

internal sealed class TrolleyGrain([PersistentState("wishes")] IPersistentState<Wishes> wishes, [Fence] IActivationFence fence)
    : Grain,
        ITrolleyGrain
{
    public Task<(string Note, long Token)> GetAsync() => Task.FromResult((wishes.State.Note, fence.Token));
}
