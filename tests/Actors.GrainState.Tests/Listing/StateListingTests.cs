using System.Text;
using Actors.GrainState.Listing;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.GrainState.Tests;

/// <summary>What lists make of odd names, large states and the logs of others.</summary>
public sealed class StateListingTests
{
    private static readonly string LongKey = new('東', 60);

    private readonly MemoryRegisters _registers = new();
    private readonly GrainLogs _logs;
    private readonly StateListing _listing;

    public StateListingTests()
    {
        _logs = new(() => _registers, TimeSpan.FromMilliseconds(1), TimeProvider.System);
        _listing = new(_registers, _logs, TimeProvider.System);
    }

    [Fact]
    public async Task Whether_a_query_selects_a_state_does_not_depend_on_how_long_a_page_takes()
    {
        await SetAsync(Id("cart/1"));
        var slow = new StateListing(_registers, _logs, new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(2) });
        Assert.True(await slow.ReadAsync("box", null, 1, withBytes: false, CancellationToken.None) is { States: [], Next: not null });
        Assert.False(await slow.HasAnyAsync("box", CancellationToken.None));
        Assert.True(await slow.HasAnyAsync("cart", CancellationToken.None));
    }

    [Theory]
    [InlineData("", null, null, "cart/1 cart/1 cart/1 cart/10 cart/2 cartel/1")]
    [InlineData("cart/", null, null, "cart/1 cart/1 cart/1 cart/10 cart/2")]
    [InlineData("cart/1", "items", null, "cart/1 cart/1 cart/10")]
    [InlineData("cart/", "items", "Default", "cart/1 cart/10 cart/2")]
    [InlineData("", null, "sha256", "cart/1")]
    [InlineData("", "a/b", null, "cart/1")]
    [InlineData("cart/3", null, null, "")]
    public async Task A_query_selects_by_prefix_state_and_storage(string prefix, string? state, string? storage, string expected)
    {
        foreach (var grain in new[] { "cart/1", "cart/10", "cart/2", "cartel/1" })
            await SetAsync(Id(grain));
        await SetAsync(Id("cart/1") with { State = "a/b" });
        await SetAsync(Id("cart/1") with { Storage = "sha256" });

        var (states, _) = await ListAsync(
            new()
            {
                Prefix = prefix,
                State = state,
                Storage = storage,
            }
        );

        Assert.Equal(expected, string.Join(' ', states.Select(each => each.Id.Grain.ToString()).Order(StringComparer.Ordinal)));
    }

    [Fact]
    public async Task All_states_of_one_grain_are_found_without_their_names()
    {
        GrainStateId[] own = [Id("cart/1"), Id("cart/1") with { State = "coupons", Storage = "Other" }];
        foreach (var id in own.Append(Id("cart/10")))
            await SetAsync(id);

        Assert.Equal(own, (await ListAsync(new() { Prefix = "cart/1", IsExact = true })).States.Select(state => state.Id));
    }

    [Fact]
    public async Task A_long_name_is_placed_by_the_register_beside_its_log_and_one_without_is_counted()
    {
        var (named, earlier, cleared) = (Id($"cart/{LongKey}1"), Id($"cart/{LongKey}2"), Id($"cart/{LongKey}3"));
        await SetAsync(named);
        await SetAsync(Id($"user/{LongKey}"));
        foreach (var id in new[] { earlier, cleared })
        {
            var nameless = _logs.StateOf(GrainLogNames.Of(id));
            await nameless.WriteAsync(nameless.PositionAt(await nameless.FindAsync(0), null), "{}"u8.ToArray());
        }
        await LogOf(cleared).ClearAsync(LogOf(cleared).PositionAt(await LogOf(cleared).FindAsync(0), null));

        foreach (
            var query in new StateQuery[]
            {
                "cart",
                $"cart/{LongKey}",
                new()
                {
                    Prefix = "cart/",
                    State = "items",
                    Storage = "Default",
                },
            }
        )
        {
            var (states, nameless) = await ListAsync(query);
            Assert.Equal((named, 1), (Assert.Single(states).Id, nameless));
        }
        Assert.NotNull(await _listing.FindAsync(earlier, withBytes: true));
    }

    [Fact]
    public async Task A_large_state_is_listed_whole_also_behind_an_unfinished_write_and_a_damaged_one_without_bytes()
    {
        var large = new string('x', 150_000);
        var (whole, damaged) = (Id("cart/1"), Id("cart/2"));
        await SetAsync(whole, large);
        await SetAsync(damaged, large);
        var end = (await LogOf(whole).FindAsync(0)).End;
        _registers.TryDecide(new SlotKey(LogOf(whole).Name, end).Key, new(ProposalId.New(), StateRecord.Part(end - 1, new byte[9])));
        _registers.Damage(new SlotKey(LogOf(damaged).Name, 0).Key, new(ProposalId.New(), StateRecord.Part(-1, new byte[9])));

        var (states, _) = await ListAsync("cart");

        Assert.Equal(large, Encoding.UTF8.GetString(states[0].Bytes!.Value.Span));
        Assert.Equal((damaged, null), (states[1].Id, states[1].Bytes));
        Assert.Equal(large.Length, (await _listing.ReadAsync("cart", null, 1, withBytes: false, default)).States[0].Size);
        Assert.Equal(StateChangeOutcome.Replaced, (await ChangeAsync(new(damaged, "{}"u8.ToArray(), states[1].ETag))).Outcome);
    }

    [Fact]
    public async Task Logs_of_the_application_whose_names_begin_like_those_of_states_are_passed()
    {
        await SetAsync(Id("cart/1"));
        foreach (
            var log in new[]
            {
                "grains/x",
                "grains/Default/items",
                "grains/Default/items/é",
                "grains/A/b/c/d",
                $"grains/{new string('a', 480)}",
            }
        )
            _registers.TryDecide(new SlotKey(log, 0).Key, new(ProposalId.New(), new RegisterValue(new byte[1], "text/plain")));

        Assert.Single((await ListAsync("")).States);
    }

    [Theory]
    [InlineData("cart/1", 10)]
    [InlineData("Y2FydA", 10)]
    [InlineData(null, 0)]
    [InlineData(null, 10_001)]
    public Task A_wrong_token_or_limit_is_refused(string? after, int limit) =>
        Assert.ThrowsAnyAsync<ArgumentException>(() => _listing.ReadAsync("cart", after, limit, withBytes: true, default));

    [Fact]
    public async Task Without_a_quorum_a_list_fails_and_is_not_empty()
    {
        _registers.Fault = RegisterFaults.NoQuorum;
        await Assert.ThrowsAsync<NoQuorumException>(() => ListAsync("cart"));
        await Assert.ThrowsAsync<NoQuorumException>(() => _registers.ListPageAsync(""));
    }

    [Fact]
    public async Task A_change_needs_the_present_version_and_one_that_is_repeated_finds_its_own()
    {
        var (id, one, two) = (Id("cart/1"), "1"u8.ToArray(), "2"u8.ToArray());
        var first = await ChangeAsync(new(id, one, null));
        Assert.Equal(StateChangeOutcome.Created, first.Outcome);
        Assert.Equal(new(StateChangeOutcome.Replaced, first.ETag), await ChangeAsync(new(id, two, null, IsDryRun: true)));
        Assert.Equal(StateChangeOutcome.Conflict, (await ChangeAsync(new(id, two, null))).Outcome);
        Assert.Equal(new(StateChangeOutcome.Unchanged, first.ETag), await ChangeAsync(new(id, one, null)));
        Assert.Equal(StateChangeOutcome.Conflict, (await ChangeAsync(new(id, one, null) { IsStrict = true })).Outcome);
        Assert.Equal(StateChangeOutcome.Conflict, (await ChangeAsync(new(id, null, "0-0"))).Outcome);
        Assert.Equal(new(StateChangeOutcome.Cleared, null), await ChangeAsync(new(id, null, first.ETag)));
        Assert.Empty((await ListAsync("cart")).States);
    }

    [Fact]
    public async Task Registers_are_listed_in_the_order_of_their_bytes_without_those_of_the_system()
    {
        string[] keys = ["a", "a\0", "a/1", "log", "log0", "z", "\uFFFD", "😀"];
        foreach (var key in keys)
            await _registers.WriteOnce<int>(key).TryInitializeAsync(1);
        await SetAsync(Id("cart/1"));
        await SetAsync(Id("cart/1"), "2");
        _registers.TryDecide(new("log/\U0010FFFF1"), new(ProposalId.New(), StateRecord.Cleared));

        Assert.Equal(keys, await _registers.ListAsync("").Select(register => register.Key.Value).ToListAsync());
        Assert.Equal(keys[..3], await _registers.ListAsync("a").Select(register => register.Key.Value).ToListAsync());
        var page = await _registers.ListPageAsync("", after: "a", limit: 2);
        Assert.Equal(("a\0", "a/1"), (page.Registers[0].Key.Value, page.Next));
        await Assert.ThrowsAsync<ArgumentException>(() => _registers.ListPageAsync("log/grains/"));
    }

    private static GrainStateId Id(string grain) => new(GrainId.Parse(grain), "items");

    private StateLog LogOf(GrainStateId id) => _logs.StateOf(id);

    private Task<StateChangeResult> ChangeAsync(StateChange change) => StateReplacement.MakeAsync(LogOf(change.Id), change);

    private async Task SetAsync(GrainStateId id, string value = "{}") =>
        Assert.Null((await ChangeAsync(new(id, Encoding.UTF8.GetBytes(value), (await _listing.FindAsync(id, false))?.ETag))).Refusal);

    private async Task<(List<StoredState> States, int Nameless)> ListAsync(StateQuery query)
    {
        var (states, nameless) = (new List<StoredState>(), 0);
        string? after = null;
        do
        {
            var page = await _listing.ReadAsync(query, after, limit: 1, withBytes: true, default);
            states.AddRange(page.States);
            (after, nameless) = (page.Next, nameless + page.Nameless);
        } while (after is not null);
        return (states, nameless);
    }
}
