using Actors.ClusterClient.Relay;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Server.Tests;

/// <summary>A guest learns of each decision, whatever becomes of the node that it listens to.</summary>
public sealed class RelayFaultTests : IDisposable
{
    private static readonly RegisterKey Key = new("order");

    private static readonly Dictionary<string, Action<RelayWorld.Node>> Faults = new()
    {
        ["is gone"] = node => node.WayBack = Task.FromException(new SiloUnavailableException()),
        ["is silent"] = node => node.WayBack = new TaskCompletionSource().Task,
        ["is cut off from the other nodes"] = node => (node.GetsHints, node.HasQuorum) = (false, false),
        ["gets no hints"] = node => node.GetsHints = false,
    };

    private readonly RelayWorld _world = new();

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _world.Dispose();

    [Theory(Timeout = Hang.AfterMs), MemberData(nameof(FaultNames))]
    public async Task A_node_tells_the_guest_although_the_first_one(string fault)
    {
        var guest = _world.Connect();
        var wait = guest.WaitAsync(Key, Token);
        Faults[fault](await guest.ListensAsync(Key));

        var winner = _world.Decide(Key, RelayWorld.Value());

        await _world.PassUntilAsync(() => wait.IsCompleted);
        Assert.Equal(winner, await wait);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_that_stops_hands_its_guests_over_at_once()
    {
        var guest = _world.Connect();
        var wait = guest.WaitAsync(Key, Token);

        (await guest.ListensAsync(Key)).Relay.Close();

        Assert.Equal(_world.Decide(Key, RelayWorld.Value()), await wait);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_looks_by_itself_while_no_node_relays()
    {
        var (guest, next) = (_world.Connect(), new SlotKey("orders", 0));
        guest.CanLook = true;
        Array.ForEach(_world.Nodes, node => node.Votes = false);
        var (wait, later) = (guest.WaitAsync(Key, Token), guest.WaitAsync(next.Key, Token));
        await Eventually.IsAsync(() => guest.Looks == 2);
        Assert.False(guest.IsRelayed(next));
        var winner = _world.Decide(Key, RelayWorld.Value());
        await _world.PassUntilAsync(() => wait.IsCompleted);
        Assert.Equal(winner, await wait);

        guest.CanLook = false;
        Array.ForEach(_world.Nodes, node => node.Votes = true);

        await _world.PassUntilAsync(() => guest.Looks == 0 && guest.IsRelayed(next));
        Assert.False(later.IsCompleted);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_reads_a_value_that_the_node_no_longer_has()
    {
        var guest = _world.Connect();
        guest.CanLook = true;
        var winner = _world.Decide(Key, RelayWorld.Value());
        foreach (var node in _world.Nodes)
            node.Way = async ask =>
                await ask() is var answer ? answer with { News = [.. answer.News.Select(told => told with { Winner = null })] } : answer;

        Assert.Equal(winner, await guest.WaitAsync(Key, Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_of_another_epoch_ends_the_waits_so_that_they_begin_again_there()
    {
        Array.ForEach(_world.Nodes, node => node.Way = _ => Task.FromResult(RelayAnswer.Foreign));

        await Assert.ThrowsAsync<NodeStoppedException>(() => _world.Connect().WaitAsync(Key, Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_follower_fills_the_gap_that_a_dead_writer_has_left()
    {
        await using (var other = _world.Writer.Log<int>("other"))
            await other.AppendAsync(7, Token);
        var guest = _world.Connect();
        await using var log = guest.Log<int>("orders", time: _world.Time);
        var first = log.TailAsync(0, Token).FirstAsync(Token).AsTask();
        var gap = new SlotKey("orders", 0).Key;
        await guest.ListensAsync(gap);

        _world.Decide(new SlotKey("orders", 1).Key, _world.Writer.Decided[new SlotKey("other", 0).Key]);

        await _world.PassUntilAsync(() => first.IsCompleted);
        Assert.Equal((1, 7), ((await first).Slot, (await first).Entries.Single()));
        Assert.Empty(SlotBatch.Decode((await guest.ReadAsync(gap, Token)).Proposal!.Value).Entries);
    }

    /// <summary>Requests and answers are lost, and overtake each other, while callers come and go.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Every_wait_ends_with_its_winner_on_a_bad_network()
    {
        foreach (var node in _world.Nodes)
            node.Way = async ask =>
            {
                await TravelAsync();
                var answer = await ask();
                await TravelAsync();
                return answer;
            };
        var guests = Enumerable.Range(0, 5).Select(_ => _world.Connect()).ToArray();
        var (waits, random) = (new List<(RegisterKey Key, Task<Proposal> Winner)>(), new Random(1));
        var keys = Enumerable.Range(0, 200).Select(slot => new SlotKey($"log-{slot % 4}", slot / 4).Key).ToArray();
        foreach (var decided in keys)
        {
            var (guest, key) = (guests[random.Next(guests.Length)], keys[random.Next(keys.Length)]);
            using var enough = new CancellationTokenSource();
            guest.WaitAsync(key, enough.Token).Ignore();
            await _world.PassUntilAsync(() => true);
            await enough.CancelAsync();
            waits.Add((key, guest.WaitAsync(key, Token)));
            _world.Decide(decided, RelayWorld.Value());
        }

        await _world.PassUntilAsync(() => waits.TrueForAll(wait => wait.Winner.IsCompleted));

        foreach (var (key, winner) in waits)
            Assert.Equal(_world.Decide(key, RelayWorld.Value()), await winner);

        Task TravelAsync() =>
            Random.Shared.Next(20) switch
            {
                0 => new TaskCompletionSource().Task,
                < 8 => Task.Delay(TimeSpan.FromMilliseconds(Random.Shared.Next(400)), _world.Time, Token),
                _ => Task.CompletedTask,
            };
    }
}
