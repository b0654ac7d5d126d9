using Actors.ClusterClient.Relay;
using Actors.Protocol.Register;
using Actors.Server.Relay;

namespace Actors.Server.Tests;

/// <summary>A node's side of sessions, whatever clients send.</summary>
public sealed class DecisionRelayTests : IDisposable
{
    private readonly RelayWorld _world = new();
    private readonly Guid _session = Guid.NewGuid();

    private DecisionRelay Relay => _world.Nodes[0].Relay;

    public void Dispose() => _world.Dispose();

    [Fact]
    public async Task A_session_that_the_node_does_not_know_has_ended() => Assert.Equal(RelayState.Ended, (await AskAsync(1, ["a"])).State);

    [Fact]
    public async Task Malformed_requests_are_refused_and_leave_nothing()
    {
        foreach (var keys in new[] { null!, [""], [null!], Enumerable.Repeat("a", RelayRequest.KeysMax + 1).ToArray() })
            await Assert.ThrowsAnyAsync<ArgumentException>(() => AskAsync(0, keys));
        Assert.Equal((0, 0), Relay.Counts);
    }

    [Fact]
    public async Task A_node_without_a_quorum_takes_no_session()
    {
        _world.Nodes[0].HasQuorum = false;
        Assert.Equal(RelayState.Ended, (await AskAsync(0, ["a"])).State);
        Assert.Equal((0, 0), Relay.Counts);
    }

    [Fact]
    public async Task Sessions_are_bounded()
    {
        for (var i = 0; i < DecisionRelay.SessionsMax; i++)
            Assert.Equal(RelayState.Open, (await Relay.AskAsync(new RelayRequest(Guid.NewGuid(), 0, [], []))).State);
        Assert.Equal(RelayState.Ended, (await AskAsync(0, [])).State);
    }

    [Fact]
    public async Task Keys_are_bounded()
    {
        var keys = Enumerable.Range(0, RelayRequest.KeysMax).Select(key => $"{key}").ToArray();
        for (var i = 0; i < DecisionRelay.KeysMax / keys.Length; i++)
            Assert.Equal(RelayState.Open, (await Relay.AskAsync(new RelayRequest(Guid.NewGuid(), 0, keys, []))).State);
        Assert.Equal(RelayState.Ended, (await AskAsync(0, ["a"])).State);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_session_of_a_client_that_is_gone_ends()
    {
        await AskAsync(0, ["a"]);
        Assert.Equal((1, 1), Relay.Counts);
        await _world.PassUntilAsync(() => Relay.Counts == (0, 0));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_drop_that_was_overtaken_ends_no_later_wait()
    {
        await AskAsync(0, ["a"]);
        var (added, dropped) = (AskAsync(2, ["a"]), AskAsync(1, [], ["a"]));
        Assert.Equal((1, 1), Relay.Counts);

        var winner = _world.Decide(new RegisterKey("a"), RelayWorld.Value());

        Assert.Equal([new RelayedDecision("a", winner)], (await added).News);
        Assert.False(dropped.IsCompleted);
    }

    [Fact]
    public async Task A_follower_that_is_behind_gets_the_next_slots_at_once_up_to_a_size()
    {
        var slots = Enumerable.Range(0, 10).Select(slot => new SlotKey("orders", slot).Key).ToList();
        slots.ForEach(slot => _world.Decide(slot, RelayWorld.Value(Subscriber.AnswerBytesMax / 5)));

        var answer = await AskAsync(0, [slots[0].Value]);

        Assert.Equal(slots.Take(4).Select(slot => slot.Value), answer.News.Select(told => told.Key));
    }

    private Task<RelayAnswer> AskAsync(long number, string[] added, string[]? dropped = null) =>
        Relay.AskAsync(new RelayRequest(_session, number, added, dropped ?? []));
}
