using Actors.Server.Scrubbing;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class ScrubTurnTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly ScrubTurn _turn;
    private ScrubPeer _peer = new("n2", IsWhole: true, ClaimsTurn: false);

    public ScrubTurnTests() => _turn = new(AskAsync, _time);

    [Fact]
    public async Task A_node_backs_off_while_another_one_claims_the_turn()
    {
        _peer = _peer with { ClaimsTurn = true };
        await RequirePauseAsync(WaitAsync(), "n2 scrubs");
    }

    [Fact]
    public async Task A_later_claim_does_not_take_the_turn_away()
    {
        await WaitAsync();
        _peer = _peer with { ClaimsTurn = true };
        Assert.True(WaitAsync(closesStore: true).IsCompletedSuccessfully);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_scrub_pauses_soon_after_another_node_is_out_and_at_once_before_it_closes_the_store(bool closesStore)
    {
        await WaitAsync();
        _peer = _peer with { IsWhole = false };
        _time.Advance(closesStore ? TimeSpan.Zero : ScrubTurn.Interval);
        await RequirePauseAsync(WaitAsync(closesStore), "n2 does not vote");
    }

    private Task<IReadOnlyList<ScrubPeer>> AskAsync(CancellationToken cancellationToken)
    {
        Assert.True(_turn.IsClaimed);
        return Task.FromResult<IReadOnlyList<ScrubPeer>>([_peer]);
    }

    private Task WaitAsync(bool closesStore = false) => _turn.WaitAsync(closesStore, TestContext.Current.CancellationToken);

    private async Task RequirePauseAsync(Task waiting, string reason)
    {
        Assert.False(waiting.IsCompleted || _turn.IsClaimed);
        Assert.Contains(reason, _turn.WaitsBecause);
        _peer = new("n2", IsWhole: true, ClaimsTurn: false);
        _time.Advance(ScrubTurn.Interval);
        await waiting;
        Assert.True(_turn.IsClaimed);
    }
}
