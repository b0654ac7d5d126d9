using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

// Changes that find nothing to do.
public sealed partial class PurgeTests
{
    public static MatrixTheoryData<bool, bool> Pairs => new([false, true], [false, true]);

    public static MatrixTheoryData<string, int, bool> Readers => new(["new", "cleared", "fenced"], [1, 40], [false, true]);

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task The_clear_of_an_absent_state_ends_a_failed_write(bool wasCleared, bool isOfOperator)
    {
        if (wasCleared)
            await WriteAndClearAsync();
        VoteAlone(slot: wasCleared ? 3 : 0);
        var cart = await ActivateAsync("n2");
        Assert.Null(cart.Text);

        if (isOfOperator)
            Assert.Equal(StateChangeOutcome.Unchanged, (await ChangeAsync(null)).Outcome);
        else
            await cart.ClearAsync();

        _nodes.Down = "n3";
        Assert.Null((await ActivateAsync("n2")).Text);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task The_clear_of_a_closed_log_cancels_no_purge(bool isOfOperator)
    {
        var cart = await WriteAndClearAsync();
        var lists = (await CloseAsync()).Of(PurgeList.Log);

        await (isOfOperator ? ChangeAsync(null) : (Task)cart.ClearAsync());

        Proposal own = new(ProposalId.New(), PurgeList.Encode([Log])!);
        await _nodes.RunAsync(async () => Assert.Equal(own, await lists.DecideAsync(0, own)));
        _time.Advance(PurgeList.Interval);
        await cart.WriteAsync("again");
    }

    [Fact]
    public async Task The_clear_of_a_closed_log_ends_a_failed_write_that_has_cancelled_the_purge()
    {
        await WriteAndClearAsync();
        var logs = await CloseAsync();
        await _nodes.RunAsync(() => logs.Of(PurgeList.Log).DecideAsync(0, PurgeList.Empty));
        VoteAlone(slot: 4, generation: 1);

        Assert.Equal(StateChangeOutcome.Unchanged, (await ChangeAsync(null)).Outcome);

        _nodes.Down = "n3";
        Assert.Null((await ActivateAsync("n2")).Text);
    }

    [Fact]
    public async Task An_unchanged_write_ends_a_failed_write_and_keeps_the_ETag()
    {
        var bytes = """{"Text":"same"}"""u8.ToArray();
        var etag = (await ChangeAsync(bytes)).ETag;
        var cart = await ActivateAsync("n1");
        VoteAlone(slot: 1);

        Assert.Equal(new(StateChangeOutcome.Unchanged, etag), await ChangeAsync(bytes, etag));

        _nodes.Down = "n3";
        Assert.Equal("same", (await ActivateAsync("n2")).Text);
        await cart.WriteAsync("next");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Seals_do_not_pile_up(bool hasState)
    {
        string? etag = null;
        for (var change = 0; change < 100; change++)
            etag = (await ChangeAsync(hasState ? [1] : null, etag)).ETag;
        Assert.InRange(_nodes.Slots.Max(), 1, 2 * (GrainLogTrims.Every + 1));
    }

    [Theory]
    [MemberData(nameof(Readers))]
    public async Task Clears_of_an_absent_state_refuse_no_writer(string history, int clears, bool isLater)
    {
        var cart = await (
            history == "new" ? ActivateAsync("n1")
            : history == "cleared" ? WriteAndClearAsync()
            : ActivateFencedAsync()
        );
        for (; clears > 0; clears--)
            await ChangeAsync(null);
        _time.Advance(isLater ? PurgeList.Interval : TimeSpan.Zero);

        await cart.WriteAsync("written");

        Assert.Equal("written", (await ActivateAsync("n3")).Text);
    }

    [Fact]
    public async Task Seals_hide_no_fence_from_a_deposed_activation_or_a_purge()
    {
        var (deposed, current) = (await ActivateFencedAsync(), await ActivateFencedAsync());

        await deposed.ClearAsync();
        await ChangeAsync(null);

        Assert.Equal(0, await PurgeAsync());
        await Assert.ThrowsAsync<InconsistentStateException>(() => deposed.WriteAsync("deposed"));
        await current.WriteAsync("current");
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task A_sealed_log_is_purged_and_counts_as_erased_only_if_it_had_a_state(bool hadState, bool isHashed)
    {
        _grain = GrainId.Create("cart", new string('k', isHashed ? 500 : 1));
        var cart = await (hadState ? WriteAndClearAsync() : ActivateAsync("n1"));
        await cart.ClearAsync();
        await cart.ClearAsync();
        var import = await ChangeAsync([1], isDryRun: true);
        Assert.Equal((hadState, !hadState), (import.WasCleared, import.NeverExisted));
        Assert.Equal(isHashed, _nodes.Keys.Any(key => key.Contains(GrainLogNames.Names, StringComparison.Ordinal)));

        await PurgeAsync();

        Assert.Equal(hadState, _erased.Contains(Log));
        Assert.Equal(["log-floor/system/purges", "node//purges"], _nodes.Keys.Distinct().Order());
    }

    /// <summary>The last seal trims the tombstone, so its writer cannot tell who has won.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public async Task A_clear_whose_slot_is_trimmed_meanwhile_is_done_unless_the_state_exists(bool exists)
    {
        var (etag, id) = ((await ChangeAsync([1])).ETag, new GrainStateId(_grain, "cart", "registers"));
        var process = _nodes.Start("guest");
        var clearing = StateReplacement.MakeAsync(new CartStorage(process, _time).Logs.StateOf(id), new(id, null, etag));
        var goOn = await Task.Run(() => _nodes.Pause(process, late: "n3"));
        for (var seal = 0; seal < 3; seal++)
            await ChangeAsync(null);
        if (exists)
            await ChangeAsync([2]);

        goOn();

        var failure = await Record.ExceptionAsync(() => _nodes.RunAsync(() => clearing));
        if (exists)
            Assert.IsType<UnknownOutcomeException>(failure);
        else
            Assert.Equal(StateChangeOutcome.Unchanged, (await clearing).Outcome);
    }

    /// <summary>The lowest id wins every tie.</summary>
    private void VoteAlone(long slot, long generation = 0)
    {
        var write = new Proposal(new(new Guid([.. new byte[15], 1])), StateRecord.Whole("""{"Text":"failed"}"""u8.ToArray())!);
        _nodes.Repeat([(0, new RegisterMessage(new SlotKey(Log, slot).Key, new Accept(Ballot.Fast, write)) { Generation = generation })]);
    }

    /// <summary>As a collector that has yet to propose its list.</summary>
    private async Task<GrainLogs> CloseAsync()
    {
        var logs = new CartStorage(_nodes.Start("n1"), _time).Logs;
        await _nodes.RunAsync(async () =>
        {
            var cleared = await logs.StateOf(Log).FindAsync(0);
            await cleared.Life.DecideAsync(cleared.End, new(ProposalId.New(), StateRecord.Closed(1)));
        });
        return logs;
    }

    private async Task<StateChangeResult> ChangeAsync(byte[]? bytes, string? etag = null, bool isDryRun = false)
    {
        var id = new GrainStateId(_grain, "cart", "registers");
        var log = new CartStorage(_nodes.Start("n2"), _time).Logs.StateOf(id);
        StateChangeResult result = null!;
        await _nodes.RunAsync(async () => result = await StateReplacement.MakeAsync(log, new(id, bytes, etag, isDryRun)));
        return result;
    }
}
