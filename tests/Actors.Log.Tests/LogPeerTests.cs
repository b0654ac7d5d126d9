using Actors.Infrastructure;
using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Actors.Protocol.Log;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

/// <summary>Guests that append to one log, and forward their entries. Time passes only where a test says so.</summary>
public sealed class LogPeerTests : IAsyncDisposable
{
    private const string Name = "orders";

    private readonly FakeTimeProvider _time = new();
    private readonly AppendingNodes _nodes;
    private readonly SiloRegisters _guest;
    private readonly IReplicatedLog<string> _own,
        _other;
    private readonly string[] _ranked;

    public LogPeerTests()
    {
        _nodes = new(_time);
        _guest = _nodes.Guest();
        (_own, _other) = (_guest.Log<string>(Name, time: _time), _nodes.Registers.Connect().Log<string>(Name, time: _time));
        _ranked = [.. LogPeer.Rank(Name, _nodes.Nodes)];
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IEnumerable<string> Asked => _nodes.Calls.Select(call => call.Node);

    public async ValueTask DisposeAsync()
    {
        await _own.DisposeAsync();
        await _other.DisposeAsync();
        _nodes.Dispose();
    }

    [Fact]
    public void Logs_spread_over_the_nodes_whatever_their_order()
    {
        var logs = Enumerable.Range(0, 300).Select(i => $"queue/{i}").ToList();
        Assert.All(logs, log => Assert.Equal(LogPeer.Rank(log, ["n1", "n2", "n3"]), LogPeer.Rank(log, ["n3", "n1", "n2"])));
        Assert.All(logs.CountBy(log => LogPeer.Rank(log, _nodes.Nodes).First()), node => Assert.InRange(node.Value, 70, 130));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lone_writer_proposes_by_itself_whatever_others_have_once_written()
    {
        await _other.AppendAsync("earlier", Token);
        await _own.AppendAsync("a", Token);
        await _own.AppendAsync("b", Token);
        Assert.Empty(Asked);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Beside_another_writer_the_first_node_appends_and_the_writer_asks_no_acceptor()
    {
        await MeetOtherAsync();
        _guest.Registers.Fault = RegisterFaults.NoQuorum;
        Assert.Equal(await _other.LengthAsync(Token), await _own.AppendAsync("a", Token));
        Assert.Equal([_ranked[0]], Asked);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_writer_that_is_alone_again_stops_forwarding()
    {
        await MeetOtherAsync();
        await _own.AppendAsync("a", Token);
        _time.Advance(LogPeer.WritersLast);
        await _own.AppendAsync("b", Token);
        Assert.Single(Asked);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("declines")]
    [InlineData("fails")]
    [InlineData("fails after it has appended")]
    public async Task The_next_node_takes_over_and_an_entry_counts_once(string first)
    {
        await MeetOtherAsync();
        _nodes.Faults[_ranked[0]] = async append =>
        {
            if (first.EndsWith("appended", StringComparison.Ordinal))
                await append();
            return first == "declines" ? null : throw new IOException();
        };
        await _own.AppendAsync("a", Token);
        await _own.AppendAsync("b", Token);
        Assert.Equal(["a", "b"], await ReadAsync());
        Assert.Single(Asked, _ranked[0]);
        Assert.Equal(_ranked[1], Asked.Last());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_without_a_connection_is_not_asked()
    {
        await MeetOtherAsync();
        _nodes.Unreached.Add(_ranked[0]);
        await _own.AppendAsync("a", Token);
        Assert.Equal([_ranked[1]], Asked);
    }

    /// <summary>So do nodes before 0.9 for a guest.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task If_all_nodes_refuse_the_writer_proposes_by_itself()
    {
        await MeetOtherAsync();
        foreach (var node in _ranked)
            _nodes.Faults[node] = _ => throw new IOException("Only nodes forward entries.");
        await _own.AppendAsync("a", Token);
        await _own.AppendAsync("b", Token);
        Assert.Equal(["a", "b"], await ReadAsync());
        Assert.Equal(_ranked, Asked);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_entry_that_a_paused_node_appends_late_counts_once()
    {
        await MeetOtherAsync();
        var (resume, landed) = Pause(_ranked[0]);
        var appending = _own.AppendAsync("a", Token);
        await Eventually.IsAsync(() => Asked.Any());
        _time.Advance(LogPeer.CallMax / 4);
        await appending;
        await _own.AppendAsync("b", Token);
        Assert.Equal([_ranked[0]], Asked);
        // Otherwise the node would lose the entry's slot, and find the entry there.
        _nodes.Faults.Clear();
        await _nodes.AppendAsync(_ranked[0], new(Name, 0, SlotBatch.Empty));
        resume.SetResult();
        await landed;
        Assert.Equal(2, _guest.Entries(Name).Count(entry => entry.Span.SequenceEqual("\"a\""u8)));
        Assert.Equal(["a", "b"], await ReadAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_cancelled_entry_that_a_node_has_stays_before_the_next_one()
    {
        await MeetOtherAsync();
        var (resume, _) = Pause(_ranked[0]);
        using var cancel = new CancellationTokenSource();
        var cancelled = _own.AppendAsync("a", cancel.Token);
        await Eventually.IsAsync(() => Asked.Any());
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        // The writer now proposes by itself.
        _nodes.Unreached.UnionWith(_ranked);
        var next = _own.AppendAsync("b", Token);
        Assert.DoesNotContain("b", await ReadAsync());
        resume.SetResult();
        await next;
        Assert.Equal(["a", "b"], await ReadAsync());
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("is cancelled", "the same object")]
    [InlineData("is cancelled", "another object")]
    [InlineData("finds no quorum", "the same object")]
    [InlineData("finds no quorum", "another object")]
    [InlineData("times out", "the same object")]
    [InlineData("is disposed", "another object")]
    public async Task A_failed_entry_that_a_paused_node_has_does_not_follow_a_later_one(string first, string nextThrough)
    {
        await MeetOtherAsync();
        await using var second = _guest.Log<string>(Name, time: _time);
        await second.NewIdAsync(null, Token);
        var (resume, landed) = Pause(_ranked[0]);
        using var cancel = new CancellationTokenSource();
        var failed = _own.AppendAsync("a", cancel.Token);
        await Eventually.IsAsync(() => Asked.Any());
        _nodes.Unreached.UnionWith(_ranked);
        var isCut = new TaskCompletionSource();
        // The writer's own proposal will lose its slot.
        _guest.Registers.Fault = (
            first == "finds no quorum" ? RegisterFaults.NoQuorum : RegisterFaults.DelayUntil(isCut.Task)
        ).OfProposals();
        await (
            first switch
            {
                "is cancelled" => cancel.CancelAsync(),
                "is disposed" => _own.DisposeAsync().AsTask(),
                _ => Task.CompletedTask,
            }
        );
        await Assert.ThrowsAnyAsync<Exception>(() => PassTimeUntilAsync(failed, stepMs: 100));
        await PassTimeUntilAsync(_other.AppendAsync("between", Token));
        _guest.Registers.Fault = null;
        isCut.SetResult();

        await PassTimeUntilAsync((nextThrough == "another object" ? second : _own).AppendAsync("b", Token));
        resume.SetResult();
        await PassTimeUntilAsync(landed);

        Assert.Equal(["between", "a", "b"], await ReadAsync());
        Assert.Null(FailedAppends.Of(_guest).Find(Name));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_process_that_remembers_too_many_failed_entries_forwards_no_more()
    {
        await MeetOtherAsync();
        var large = new LogEntry(default, new byte[SlotBatch.BytesMax]);
        FailedAppends.Of(_guest).Add("no longer used", new(0, [.. Enumerable.Repeat(large, 600)]));
        await PassTimeUntilAsync(_own.AppendAsync("a", Token));
        Assert.Empty(Asked);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_cancelled_acquisition_does_not_shorten_a_later_lease()
    {
        await using var own = new LockService(_guest);
        var (resume, landed) = await CancelForwardedAsync(token => own.Leases.AcquireAsync("a", "own", LockOptions.LeaseMax / 2, token));
        await own.Leases.AcquireAsync("a", "own", LockOptions.LeaseMax, Token);
        resume.SetResult();
        await PassTimeUntilAsync(landed);
        Assert.Equal(LockOptions.LeaseMax, (await own.Leases.FindAsync("a", Token))!.Lease);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_cancelled_attempt_that_a_paused_node_has_leaves_the_lock_free()
    {
        await using var own = new LockService(_guest, options: new LockOptions { Lease = LockOptions.LeaseMax });
        var name = 0;
        var (resume, landed) = await CancelForwardedAsync(token => own.TryAcquireAsync($"{++name}", cancellationToken: token));
        await own.Leases.ReleaseAsync("later", 0, Token);
        resume.SetResult();
        await PassTimeUntilAsync(landed);
        await Eventually.IsAsync("the lock is free", async () => await own.Leases.FindAsync($"{name}", Token) is null);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_renewal_does_not_wait_for_a_node_that_hangs_and_takes_the_entries_before_it_along()
    {
        await using var driver = await LogDriver.StartAtEndAsync(new LogSlots(_guest, Name), 16, new LogOptions(), _time, Token);
        await _other.AppendAsync("other", Token);
        await driver.CatchUpAsync(1, Token);
        Pause(_ranked[0]);
        var before = driver.AppendAsync(new EntryId(Guid.NewGuid(), 0), new byte[1], Token);
        var renewal = driver.RenewAsync(new EntryId(Guid.NewGuid(), 0), new byte[1], TimeSpan.FromMilliseconds(300), Token);
        _time.Advance(TimeSpan.FromMilliseconds(10));
        await Task.WhenAll(before, renewal);
        Assert.Equal([_ranked[0]], Asked);
    }

    /// <summary>The log of locks goes by the clock of the machine.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lease_is_renewed_while_all_nodes_hang_as_appenders()
    {
        var lease = TimeSpan.FromHours(1);
        await using var own = new LockService(_guest);
        await using var other = new LockService(_nodes.Registers.Connect());
        var token = (await own.Leases.AcquireAsync("a", "own", lease, Token)).Grant!.Token;
        foreach (var node in _ranked)
            Pause(node);
        await Eventually.IsAsync("a renewal is forwarded", async () =>
        {
            await other.Leases.AcquireAsync("b", "other", lease, Token);
            Assert.Equal(LockOutcome.Held, (await own.Leases.RenewAsync("a", token, lease, Token)).Outcome);
            return Asked.Any();
        });
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_replica_reads_the_slots_that_the_answer_lacks()
    {
        await MeetOtherAsync();
        _nodes.Faults[_ranked[0]] = async append => new DecidedSlots((await append())!.End, []);
        await _own.AppendAsync("a", Token);
        Assert.Equal(["a"], await ReadAsync());
        Assert.Single(Asked);
    }

    /// <summary>Has the guest see an entry of another writer.</summary>
    private async Task MeetOtherAsync()
    {
        await _own.AppendAsync("first", Token);
        await _other.AppendAsync("other", Token);
        await Eventually.IsAsync("the guest follows", async () =>
        {
            _time.Advance(TimeSpan.FromMilliseconds(20));
            return (await _own.NewIdAsync(null, Token)).Since == 2;
        });
        await _own.AppendAsync("second", Token);
        _nodes.Calls.Clear();
    }

    /// <summary>Repeats a call on locks beside another writer until it is forwarded. The node pauses, and the call is cancelled.</summary>
    private async Task<(TaskCompletionSource Resume, Task Landed)> CancelForwardedAsync(Func<CancellationToken, Task> call)
    {
        await using var other = new LockService(_nodes.Registers.Connect());
        using var cancel = new CancellationTokenSource();
        var node = LogPeer.Rank("locks", _nodes.Nodes).First();
        var paused = Pause(node, () =>
        {
            _nodes.Unreached.UnionWith(_ranked);
            cancel.Cancel();
        });
        await Eventually.IsAsync("a call is forwarded", async () =>
        {
            await other.Leases.ReleaseAsync("other", 0, Token);
            await call(cancel.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            return Asked.Any();
        });
        return paused;
    }

    private async Task PassTimeUntilAsync(Task task, int stepMs = 1)
    {
        await Eventually.IsAsync(() =>
        {
            if (!task.IsCompleted)
                _time.Advance(TimeSpan.FromMilliseconds(stepMs));
            return task.IsCompleted;
        });
        await task;
    }

    private (TaskCompletionSource Resume, Task Landed) Pause(string node, Action? called = null)
    {
        var (resume, landed) = (new TaskCompletionSource(), new TaskCompletionSource());
        _nodes.Faults[node] = async append =>
        {
            called?.Invoke();
            await resume.Task;
            var decided = await append();
            landed.TrySetResult();
            return decided;
        };
        return (resume, landed.Task);
    }

    /// <summary>The entries after those of <see cref="MeetOtherAsync"/>.</summary>
    private async Task<List<string>> ReadAsync() =>
        await _other.ReadAsync(0, long.MaxValue, Token).SelectMany(slot => slot.Entries).Skip(3).ToListAsync(Token);
}
