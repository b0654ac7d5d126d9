using System.Text;
using Actors.Log;
using Actors.Operations;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Data;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>An application and its operator list and correct what the grains have stored.</summary>
public sealed partial class StoredDataTests(Shop shop) : IClassFixture<Shop>
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("n3")]
    [InlineData("guest")]
    public async Task States_are_listed_by_their_class_and_no_grain_is_activated(string silo)
    {
        string[] keys = [$"{silo}-1", $"{silo}-ada@example.com", $"{silo}-{new string('東', 60)}", $"{silo}-large"];
        var states = shop.Get<IGrainStates>(silo);
        foreach (var key in keys)
        {
            await states.WriteAsync(WishesOf(key), new Wishes { Note = NoteOf(key) }, etag: null, End);
            await states.WriteAsync(VisitsOf(key), new List<string> { key }, etag: null, End);
        }

        var wishes = await states.ListAsync<Wishes>($"shopper/{silo}-", End).ToListAsync(End);

        Assert.Equal(keys.Select(NoteOf).Order(), wishes.Select(each => each.State.Note).Order());
        var visits = await states.ListAsync<List<string>>($"shopper/{silo}-", End).ToListAsync(End);
        Assert.Equal(keys.Order(), visits.Select(each => each.State[0]).Order());
        Assert.Equal(
            new(8, wishes.Sum(each => each.Size) + visits.Sum(each => each.Size), 0),
            await states.CountAsync($"shopper/{silo}-", End)
        );
        var refusal = await Assert.ThrowsAsync<ArgumentException>(async () =>
            await states.ListAsync<string>("shopper", End).ToListAsync(End)
        );
        Assert.Contains("'wishes'", refusal.Message, StringComparison.Ordinal);
        foreach (var key in keys)
            Assert.Null(await shop.Get<IGrainFactory>().GetGrain<IManagementGrain>(0).GetActivationAddress(Shopper(key)));

        static string NoteOf(string key) => key.EndsWith("large", StringComparison.Ordinal) ? new string('x', 200_000) : key;
    }

    [Fact]
    public async Task With_all_nodes_up_a_list_begins_no_round()
    {
        RegisterKey[] keys = [new("quiet/1"), new("log/grains/Default/wishes/shopper%2Fquiet/0000000000000000")];
        await shop.Get<IRegisters>().WriteOnce<int>("quiet/1").TryInitializeAsync(1, End);
        await shop.Get<IGrainStates>().WriteAsync(WishesOf("quiet"), new Wishes(), etag: null, End);
        var before = Rounds();

        Assert.Single(await shop.Get<IRegisters>("n2").ListAsync("quiet/", End).ToListAsync(End));
        Assert.Equal(1, (await shop.Get<IGrainStates>("n2").CountAsync("shopper/quiet", End)).States);

        // A write may have taken a classic round. Its promise goes when the node learns the decision.
        Assert.All(before.Zip(Rounds()), round => Assert.InRange(round.Second, 0, round.First));

        long[] Rounds() =>
            [.. keys.Select(key => shop.Nodes.Nodes.Keys.Max(node => shop.Get<RegisterHost>(node).Node.Inspect(key).Promised.Round))];
    }

    [Fact]
    public async Task A_node_reads_no_faster_than_its_rate()
    {
        await shop.Get<IRegisters>().WriteOnce<string>("paced").TryInitializeAsync(new string('x', 50_000), End);
        var (time, node) = (new FakeTimeProvider(), shop.Get<RegisterHost>().Node);
        var (source, began) = (new RangeSource(() => 10_000, new(time)), time.GetTimestamp());
        await Eventually.IsAsync("n1 has it", async () => (await ReadAsync()).Page.Registers.Count == 1);

        var next = ReadAsync();
        await Eventually.IsAsync("the next page is read", () =>
        {
            var isRead = next.IsCompleted;
            time.Advance(isRead ? TimeSpan.Zero : TimeSpan.FromSeconds(1));
            return Task.FromResult(isRead);
        });

        Assert.True(time.GetElapsedTime(began) >= TimeSpan.FromSeconds(5));

        Task<NodeRange> ReadAsync() =>
            source.ReadAsync(node, new(RangeKind.Registers, "paced", null, 1), node.Layout.Epoch, node.Layout.Fingerprint);
    }

    [Fact]
    public async Task A_grain_with_a_long_key_is_listed_once_it_has_written()
    {
        var key = $"long-{new string('/', 200)}";
        await Shopper(key).SetAsync("tea");
        Assert.Equal(WishesOf(key), (await shop.Get<IGrainStates>().ListAsync<Wishes>("shopper/long-", End).SingleAsync(End)).Id);
    }

    [Fact]
    public async Task A_correction_reaches_an_active_grain_and_only_one_of_two_wins()
    {
        var (states, id) = (shop.Get<IGrainStates>(), WishesOf("corrected"));
        await Shopper("corrected").SetAsync("spoiled");
        var read = (await states.FindAsync<Wishes>(id, End))!;
        read.State.Note = "mended";

        var etag = await states.WriteAsync(id, read.State, read.ETag, End);

        await Assert.ThrowsAsync<InconsistentStateException>(() => states.WriteAsync(id, read.State, read.ETag, End));
        await Eventually.IsAsync("the grain has the new state", async () => await Shopper("corrected").GetAsync() == "mended");
        await states.ClearAsync(id, etag, End);
        await Eventually.IsAsync("the grain has no state", async () => await Shopper("corrected").GetAsync() == "");
        Assert.Null(await states.FindAsync<Wishes>(id, End));
    }

    [Fact]
    public async Task An_activation_that_has_read_an_earlier_version_cannot_write()
    {
        var (storage, id, held) = (StorageOf("n3", "Default"), WishesOf("stale"), new GrainState<Wishes>(new()));
        await storage.ReadStateAsync(id.State, id.Grain, held);
        await shop.Get<IGrainStates>().WriteAsync(id, new Wishes { Note = "mended" }, etag: null, End);
        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync(id.State, id.Grain, held));
    }

    [Theory]
    [InlineData("Default", """{"Count":"many"}""", "Count")]
    [InlineData("Default", """{"Ntoe":"tea"}""", "no member 'Ntoe'")]
    [InlineData("Default", "[1]", "cannot read the value")]
    [InlineData("Default", "null", "Clear the state instead")]
    [InlineData("Default", "", "cannot read the value")]
    [InlineData("Default", "{", "cannot read the value")]
    [InlineData("Default", null, "StateBytesMax")]
    [InlineData("Defualt", "{}", "no grain storage 'Defualt'")]
    public async Task What_the_grain_could_not_read_is_refused(string storage, string? json, string reason)
    {
        var id = WishesOf("refused") with { Storage = storage };
        var result = await shop.Operator.ChangeStateAsync(
            new(id, Encoding.UTF8.GetBytes(json ?? new string(' ', (16 * 1024 * 1024) + 1)), null),
            End
        );
        Assert.Equal(StateChangeOutcome.Refused, result.Outcome);
        Assert.Contains(reason, result.Refusal, StringComparison.Ordinal);
        Assert.Null(await shop.Get<IGrainStates>().FindAsync<Wishes>(id, End));
    }

    [Fact]
    public async Task A_state_name_in_another_letter_case_gets_a_suggestion()
    {
        var id = WishesOf("shouted");
        var change = new StateChange(id with { State = id.State.ToUpperInvariant() }, "{}"u8.ToArray(), null, IsDryRun: true);
        var result = await shop.Operator.ChangeStateAsync(change, End);
        Assert.Equal(StateChangeOutcome.Created, result.Outcome);
        Assert.EndsWith($"Do you mean '{id.State}'?", result.Warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shopper", " wishes ", "Default", "begins with white space (U+0020). Do you mean the state 'wishes' of shopper/padded")]
    [InlineData("shopper", "wishes\u00a0", "Default", "ends with white space (U+00A0)")]
    [InlineData("shopper", "Wishes\t", "Default", "Do you mean the state 'wishes'")]
    [InlineData("\ufeffshopper", "wishes", "Default", "(U+FEFF)")]
    [InlineData("shopper", "wishes", "Default ", "'Default ' ends with white space")]
    public async Task White_space_around_a_declared_name_creates_no_state(string type, string state, string storage, string cause)
    {
        var change = new StateChange(new(GrainId.Create(type, "padded"), state, storage), "{}"u8.ToArray(), null);
        var exported = change with { ETag = "1-0123456789abcdef", IsDryRun = true, MayHaveMore = true };
        foreach (var result in (await shop.Operator.ImportAsync([exported], End)).Append(await shop.Operator.ChangeStateAsync(change, End)))
        {
            Assert.Equal(StateChangeOutcome.Refused, result.Outcome);
            Assert.Contains(cause, result.Refusal, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_state_that_has_white_space_around_its_name_stays_reachable()
    {
        var id = WishesOf("really padded") with { State = " wishes " };
        await shop.Get<IGrainStates>().WriteAsync(id, new Wishes(), null, End);
        var stored = await shop.Get<IGrainStates>().FindAsync<Wishes>(id, End);
        var set = await shop.Operator.ChangeStateAsync(new(id, """{"Note":"tea"}"""u8.ToArray(), stored!.ETag), End);
        Assert.Equal(StateChangeOutcome.Replaced, set.Outcome);
        Assert.Equal(StateChangeOutcome.Cleared, (await shop.Operator.ChangeStateAsync(new(id, null, set.ETag), End)).Outcome);

        var unknown = await shop.Operator.ChangeStateAsync(new(id with { State = "other " }, "{}"u8.ToArray(), null, IsDryRun: true), End);
        Assert.Equal((StateChangeOutcome.Created, "'other ' ends with white space (U+0020)."), (unknown.Outcome, unknown.Warning));
    }

    [Fact]
    public async Task A_state_of_an_earlier_class_keeps_its_further_members()
    {
        var change = new StateChange(WishesOf("earlier"), """{"Note":"tea","Gone":1}"""u8.ToArray(), null) { MayHaveMore = true };
        Assert.Equal(StateChangeOutcome.Created, (await shop.Operator.ChangeStateAsync(change, End)).Outcome);
        Assert.Equal(change.Bytes, (await shop.Get<IGrainStates>().FindAsync<Wishes>(change.Id, End))!.Bytes!.Value.ToArray());
    }

    [Fact]
    public async Task Each_state_of_an_import_has_its_own_outcome_deactivation_and_audit_line()
    {
        await Shopper("import-active").GetAsync();
        StateChange[] changes = [Change("import-idle", null), Change("import-stale", "1-ab"), Change("import-active", null)];

        var results = await shop.Operator.ImportAsync(changes, End);

        Assert.Equal(
            [(StateChangeOutcome.Created, false), (StateChangeOutcome.Conflict, false), (StateChangeOutcome.Created, true)],
            results.Select(result => (result.Outcome, result.WasActive))
        );
        foreach (var (change, outcome) in changes.Zip(["created", "conflict", "created"]))
            await Eventually.IsAsync($"{change.Id} is logged", () =>
                Task.FromResult(shop.Log.All.Any(line => new[] { "/states/import", $"{change.Id.Grain}", outcome }.All(line.Text.Contains)))
            );

        StateChange Change(string key, string? etag) => new(WishesOf(key), """{"Note":"tea"}"""u8.ToArray(), etag) { MayHaveMore = true };
    }

    [Fact]
    public async Task The_audit_log_has_the_operator_and_the_state_but_not_the_value()
    {
        await Shopper("audited").GetAsync();
        var result = await shop.Operator.ChangeStateAsync(new(WishesOf("audited"), """{"Note":"secret"}"""u8.ToArray(), null), End);

        Assert.Equal((StateChangeOutcome.Created, typeof(Wishes).FullName, true), (result.Outcome, result.CheckedAs, result.WasActive));
        await Eventually.IsAsync("it is logged", () =>
            Task.FromResult(shop.Log.All.Any(line => line.Text.Contains("ada@laptop") && line.Text.Contains("shopper/audited")))
        );
        Assert.False(shop.Log.Has("secret"));
    }

    [Fact]
    public async Task A_state_that_moves_is_changed_at_the_silo_that_has_its_class_and_in_both_storages()
    {
        var id = new GrainStateId(GrainId.Parse("invoice/moving"), "state", "invoices");
        var (old, there) = (StorageOf("guest", "old"), new GrainState<Wishes>(new() { Note = "old" }));
        await old.WriteStateAsync(id.State, id.Grain, there);
        var change = new StateChange(id, """{"Note":"new"}"""u8.ToArray(), null);

        var unseen = await shop.Operator.ChangeStateAsync(change, End);
        var made = await shop.Operator.ChangeStateAsync(change with { ETag = unseen.ETag }, End);

        Assert.Equal((StateChangeOutcome.Conflict, StateChangeOutcome.Replaced), (unseen.Outcome, made.Outcome));
        await old.ReadStateAsync(id.State, id.Grain, there);
        Assert.Equal("new", there.State!.Note);
        Assert.Equal("new", await shop.Get<IGrainFactory>("guest").GetGrain<IInvoiceGrain>("moving").GetAsync());
        var unknown = await shop.Operator.ChangeStateAsync(change with { Id = id with { State = "other" } }, End);
        Assert.Contains("MoveFrom", unknown.Refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reminders_are_listed_in_pages_and_removed()
    {
        foreach (var name in new[] { "b", "a", "c/d" })
            await Shopper("reminded").RemindAsync(name);

        var first = await shop.Operator.ListRemindersAsync("shopper/rem", null, 2, End);
        var second = await shop.Operator.ListRemindersAsync("shopper/rem", first.Next, 2, End);

        Assert.Equal(["a", "b", "c/d"], first.Reminders.Concat(second.Reminders).Select(reminder => reminder.Name));
        Assert.Equal((3, null, TimeSpan.FromDays(2)), (first.Total, second.Next, first.Reminders[0].Period));
        Assert.True(await shop.Operator.RemoveReminderAsync("shopper/reminded", "c/d", End));
        Assert.False(await shop.Operator.RemoveReminderAsync("shopper/reminded", "c/d", End));
        Assert.Equal(2, (await shop.Operator.ListRemindersAsync("shopper/rem", null, 10, End)).Total);
    }

    [Fact]
    public async Task Registers_and_logs_are_listed()
    {
        var registers = shop.Get<IRegisters>();
        await Shopper("beside").SetAsync("tea");
        foreach (var name in new[] { "audit", "audit/0", "zoo" })
        {
            await registers.WriteOnce<string>($"orders/{name}").TryInitializeAsync(name, End);
            await using var log = registers.Log<int>(name);
            for (var entry = 0; entry < 20; entry++)
                await log.AppendAsync(entry, cancellationToken: End);
        }

        var page = await shop.Operator.ListRegistersAsync("orders/", "orders/audit", 1, End);

        Assert.Equal("\"audit/0\""u8, Assert.Single(page.Registers).Winner.Value.Bytes.Span);
        Assert.Equal(3, await shop.Get<IRegisters>("guest").ListAsync("orders/", End).CountAsync(End));
        await Assert.ThrowsAsync<RefusedException>(() => shop.Operator.ListRegistersAsync("log/", null, 1, End));
        var logs = await shop.Get<StoredData>("guest").ListLogsAsync("", null, 100, End);
        Assert.Equal(["audit", "audit/0", "zoo"], logs.Names.Where(name => name[0] is 'a' or 'g' or 'z').Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_backup_shows_the_same_states_and_usage_as_the_cluster_and_a_list_does_not_end_it()
    {
        foreach (var key in new[] { "saved", $"saved{new string('é', 100)}", "saved-large", "saved-cleared" })
        {
            await Shopper(key).SetAsync("before");
            await Shopper(key).SetAsync(key == "saved-large" ? new string('x', 300_000) : key);
        }
        var cleared = (await shop.Get<IGrainStates>().FindAsync<Wishes>(WishesOf("saved-cleared"), End))!;
        await shop.Get<IGrainStates>().ClearAsync(cleared.Id, cleared.ETag, End);
        using var file = new MemoryStream();
        await shop.Get<IClusterOperator>().BackUpAsync(file, new ListsMeanwhile(shop), End);

        var live = await ListAsync(shop.Operator);

        Assert.Equal(live, await ListAsync(await OpenAsync()));
        Assert.Equal(7, live.Count(state => state.Id.Grain.Key.ToString()!.StartsWith("saved", StringComparison.Ordinal)));
        foreach (var data in new IStoredData[] { shop.Operator, await OpenAsync() })
        {
            var usage = await data.GetUsageAsync(recount: false, End);
            var wishes = live.FindAll(state => state.Id.State == "wishes");
            var group = usage.Groups.Single(each => each is { Kind: UsageKind.States, Name: "shopper", State: "wishes" });
            Assert.Equal(
                (UsageBasis.Count, wishes.Count, wishes.Sum(state => state.Size)),
                (usage.Basis, (int)group.States, (int)group.StateBytes)
            );
            Assert.Equal("shopper/saved-large", usage.Largest[0].Grain);
        }

        async Task<BackupData> OpenAsync() => new(await BackupFile.OpenAsync(new MemoryStream(file.ToArray()), End));
    }

    private static async Task<List<(GrainStateId Id, string ETag, int Size, string Text)>> ListAsync(IStoredData data) =>
        (await data.ListAllStatesAsync("shopper", pageSize: 3, withBytes: true)).ConvertAll(each =>
            (each.Id, each.ETag, each.Size, Encoding.UTF8.GetString(each.Bytes!.Value.Span))
        );

    private static GrainStateId WishesOf(string key) => new(GrainId.Create("shopper", key), "wishes");

    private static GrainStateId VisitsOf(string key) => new(GrainId.Create("shopper", key), "visits", "archive");

    private IShopperGrain Shopper(string key) => shop.Get<IGrainFactory>().GetGrain<IShopperGrain>(key);

    private IGrainStorage StorageOf(string silo, string name) => shop.Nodes.Services(silo).GetRequiredKeyedService<IGrainStorage>(name);

    private sealed class ListsMeanwhile(Shop shop) : IProgress<BackupProgress>
    {
        public void Report(BackupProgress value) => Task.Run(() => shop.Get<IGrainStates>().CountAsync("shopper")).GetAwaiter().GetResult();
    }
}
