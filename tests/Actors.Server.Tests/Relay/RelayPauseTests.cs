using Actors.ClusterClient.Relay;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Register;

namespace Actors.Server.Tests;

/// <summary>A guest pauses between its polls while no caller needs the slots. The clock stands, so only a caller can end a pause.</summary>
public sealed class RelayPauseTests : IAsyncDisposable
{
    private const string Map = "settings",
        Locks = "jobs";

    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private readonly RelayWorld _world = new();
    private readonly RelayWorld.Client _guest,
        _writer;
    private readonly KeyValueMap _map,
        _writtenMap;
    private readonly LockService _locks,
        _writtenLocks;

    public RelayPauseTests()
    {
        (_guest, _writer) = (_world.Connect(), _world.Connect());
        (_map, _writtenMap) = (new(_guest, Map, time: _world.Time), new(_writer, Map));
        (_locks, _writtenLocks) = (new(_guest, Locks), new(_writer, Locks));
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        foreach (var each in (IAsyncDisposable[])[_map, _writtenMap, _locks, _writtenLocks])
            await each.DisposeAsync();
        _world.Dispose();
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(10), InlineData(100)]
    public async Task One_poll_brings_all_changes_of_a_pause(int changes)
    {
        await PauseMapAsync();
        var (requests, reads, pauses) = (_guest.Requests, _guest.Reads, _guest.Pauses);

        for (var change = 0; change < changes; change++)
            await ChangeAsync();
        Assert.False(_guest.HasArrived(LastOf(Map)));
        _world.Time.Advance(RelayListener.GatherTime);

        await Eventually.IsAsync(() => _guest.Pauses > pauses);
        Assert.True(_guest.HasArrived(LastOf(Map)));
        // A session keeps a request in reserve. One read shows that the guest is not behind.
        Assert.InRange(_guest.Requests - requests, 1, 2);
        Assert.InRange(_guest.Reads - reads, 0, 1);
        _world.Time.Advance(RelayListener.GatherTime);
        await _guest.ListensAsync(LastOf(Map).Later().First());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_read_sees_the_changes_of_a_pause_and_suspends_the_pauses_for_a_second()
    {
        await PauseMapAsync();
        await _writtenMap.SetAsync("color", "red"u8.ToArray(), cancellationToken: Token);

        Assert.Equal("red"u8.ToArray(), (await _map.GetAsync("color", Token))!.Value.ToArray());

        await FollowsAsync(Map, ChangeAsync);
        var pauses = _guest.Pauses;
        _world.Time.Advance(SlotDemand.ReadLasts);
        await UntilPauseAsync(pauses, ChangeAsync);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_command_does_not_wait_for_the_end_of_a_pause()
    {
        await PauseMapAsync();
        await ChangeAsync();

        await _map.SetAsync("own", new byte[1], cancellationToken: Token);

        Assert.NotNull(await _writtenMap.GetAsync("own", Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_of_a_map_gets_each_change_without_a_pause_until_it_leaves()
    {
        await ChangeAsync();
        var pauses = 0;
        await using (var watch = _map.WatchAsync("watched", cancellationToken: Token).GetAsyncEnumerator(Token))
            for (var change = 0; change < 4; change++)
            {
                var next = watch.MoveNextAsync();
                await _guest.ListensAsync(LastOf(Map).Later().First());
                await _writtenMap.SetAsync("watched", new byte[1], cancellationToken: Token);
                Assert.True(await next);
                // A watch begins with a read.
                if (change == 0)
                    _world.Time.Advance(SlotDemand.ReadLasts);
                pauses = _guest.Pauses;
            }

        await UntilPauseAsync(pauses, ChangeAsync);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_waiter_gets_a_released_lock_without_a_pause()
    {
        var held = await PauseLocksAsync();
        var waiting = _locks.Leases.AcquireAsync("held", "guest", Day, wait: Day, Token);
        await FollowsEachGrantAsync();
        var pauses = _guest.Pauses;

        await _writtenLocks.Leases.ReleaseAsync("held", held, Token);

        Assert.Equal("guest", (await waiting).Grant!.Owner);
        await UntilPauseAsync(pauses, GrantAsync);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_waiter_for_a_shared_lock_sees_its_release_without_a_pause()
    {
        var held = await PauseLocksAsync();
        var waiting = _locks.Leases.WaitUntilFreeAsync("held", Token);
        await FollowsEachGrantAsync();

        await _writtenLocks.Leases.ReleaseAsync("held", held, Token);

        await waiting;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_of_a_lock_sees_its_release_without_a_pause()
    {
        var held = await PauseLocksAsync();
        await using var holders = _locks.Leases.WatchAsync("held", Token).GetAsyncEnumerator(Token);
        Assert.True(await holders.MoveNextAsync());
        await FollowsEachGrantAsync();

        await _writtenLocks.Leases.ReleaseAsync("held", held, Token);

        Assert.True(await holders.MoveNextAsync());
        Assert.Null(holders.Current);
    }

    /// <summary>The grain directory and the machines of an application answer from memory, so each slot may be needed.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Other_machines_never_pause()
    {
        await using var followed = new ReplicatedStateMachine<int, int, int>(_guest, "sum", 0, Add, time: _world.Time);
        await using var written = new ReplicatedStateMachine<int, int, int>(_writer, "sum", 0, Add);
        await written.ExecuteAsync(1, Token);
        await followed.QueryStaleAsync(Token);

        await FollowsAsync("sum", () => written.ExecuteAsync(1, Token));

        static (int, int) Add(int sum, int more) => (sum + more, sum + more);
    }

    private Task ChangeAsync() => _writtenMap.SetAsync("other", new byte[1], cancellationToken: Token);

    private Task GrantAsync() => _writtenLocks.Leases.AcquireAsync($"{Guid.NewGuid()}", "writer", Day, Token);

    /// <summary>The guest's own command may still be under way, so its next slot is unknown.</summary>
    private async Task FollowsEachGrantAsync()
    {
        for (var grant = 0; grant < 4; grant++)
        {
            await GrantAsync();
            await Eventually.IsAsync(() => _guest.HasArrived(LastOf(Locks)));
        }
    }

    private async Task FollowsAsync(string log, Func<Task> append)
    {
        for (var slot = 0; slot < 3; slot++)
        {
            await _guest.ListensAsync(LastOf(log).Later().First());
            await append();
        }
    }

    private async Task PauseMapAsync()
    {
        await ChangeAsync();
        await _map.GetAsync("other", Token);
        await _guest.ListensAsync(LastOf(Map).Later().First());
        _world.Time.Advance(SlotDemand.ReadLasts);
        await UntilPauseAsync(0, ChangeAsync);
    }

    /// <returns>The token of a lock that another process holds.</returns>
    private async Task<long> PauseLocksAsync()
    {
        var held = await _writtenLocks.Leases.AcquireAsync("held", "writer", Day, Token);
        await _locks.Leases.FindEarlierAsync(static _ => true, 0, Token);
        await _guest.ListensAsync(LastOf(Locks).Later().First());
        await UntilPauseAsync(0, GrantAsync);
        return held.Grant!.Token;
    }

    private Task UntilPauseAsync(int before, Func<Task> append) => Eventually.IsAsync("the guest pauses", async () =>
        {
            await append();
            return _guest.Pauses > before;
        });

    /// <summary>The last decided slot of a log.</summary>
    private SlotKey LastOf(string log) =>
        new(log, Enumerable.Range(0, int.MaxValue).First(slot => !_world.IsDecided(new SlotKey(log, slot).Key)) - 1);
}
