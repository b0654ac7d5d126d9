using System.Collections.Concurrent;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Streaming.Tests;

/// <summary>What a silo reads to append to a queue, or to follow it. Time passes only where a test says so.</summary>
public sealed class ProducerTests : IAsyncDisposable
{
    private const int Earlier = 3 * QueueLog.Window;

    private readonly FakeTimeProvider _time = new();
    private readonly ConcurrentQueue<RegisterKey> _fetched = [];
    private readonly AppendingNodes _nodes;
    private readonly SiloRegisters _guest;
    private readonly QueueLog _log;
    private long _end;

    public ProducerTests()
    {
        _nodes = new(_time);
        _guest = _nodes.Guest();
        _guest.Registers.Fault = async (call, next) =>
        {
            var outcome = await next();
            if (outcome.Proposal is { } winner && winner != call.Proposal)
                _fetched.Enqueue(call.Key);
            return outcome;
        };
        _log = new(_guest, QueueAgent.Name, new(TimeSpan.FromSeconds(10), IsDefault: true), _time);
        OthersAppend(Earlier);
    }

    public async ValueTask DisposeAsync()
    {
        await _log.DisposeAsync();
        _nodes.Dispose();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_producer_fetches_no_slot_and_follows_none()
    {
        await _log.AppendAsync(new byte[] { 1 });
        OthersAppend(100);
        Assert.Equal([(1, Earlier)], Own());
        Assert.Empty(_fetched);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Without_an_appender_a_new_producer_only_searches_the_end()
    {
        foreach (var node in _nodes.Nodes)
            _nodes.Faults[node] = _ => throw new IOException();
        await _log.AppendAsync(new byte[] { 1 });
        Assert.Equal([(1, Earlier)], Own());
        Assert.InRange(_fetched.Count, 1, 100);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_event_outlasts_an_outage_during_the_search_for_the_end()
    {
        foreach (var node in _nodes.Nodes)
            _nodes.Faults[node] = _ => throw new IOException();
        var failed = new TaskCompletionSource();
        _guest.Registers.Fault = (call, next) => failed.TrySetResult() ? RegisterFaults.NoQuorum(call, next) : next();

        await WhileTimePassesAsync(_log.AppendAsync(new byte[] { 1 }));

        Assert.Equal([(1, Earlier)], Own());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Without_an_appender_a_producer_does_not_lose_each_slot_of_the_others()
    {
        foreach (var node in _nodes.Nodes)
            _nodes.Faults[node] = _ => throw new IOException();
        await _log.AppendAsync(new byte[] { 1 });
        OthersAppend(500);
        var (proposals, searches) = (0, new TaskCompletionSource());
        _guest.Registers.Fault = async (call, next) =>
        {
            if (call.Kind != RegisterCallKind.Propose)
                searches.TrySetResult();
            else if (Interlocked.Increment(ref proposals) == 1)
                _time.Advance(TimeSpan.FromSeconds(1));
            return await next();
        };

        await WhileTimePassesAsync(_log.AppendAsync(new byte[] { 2 }));

        await Eventually.IsAsync(() => searches.Task.IsCompleted);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task After_a_pause_events_get_ids_near_the_end_and_keep_their_order()
    {
        await _log.AppendAsync(new byte[] { 0 });
        OthersAppend(2 * QueueLog.Window);
        _time.Advance(LogAppenders.IdleMax / 2);
        var gate = new TaskCompletionSource();
        foreach (var node in _nodes.Nodes)
            _nodes.Faults[node] = async append =>
            {
                await gate.Task;
                return await append();
            };
        var sending = Enumerable.Range(1, 50).Select(i => _log.AppendAsync(new[] { (byte)i })).ToList();
        gate.SetResult();
        await Task.WhenAll(sending);
        Assert.Equal(Enumerable.Range(0, 51), Own().Select(entry => entry.Number));
        Assert.All(Own().Skip(1), entry => Assert.True(entry.Since >= _end));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_call_that_waits_behind_a_stalled_call_gets_a_new_search()
    {
        var token = TestContext.Current.CancellationToken;
        await using var producer = new QueueProducer(new LogSlots(_guest, QueueAgent.Name), new LogOptions(), _time);

        var later = await producer.NearEndAsync(_ => Task.FromResult(StallAndCallAsync()), token);

        Assert.Equal(_end, await later);

        Task<long> StallAndCallAsync()
        {
            OthersAppend(2 * QueueLog.Window);
            _time.Advance(LogAppenders.IdleMax / 2);
            return producer.NearEndAsync(driver => Task.FromResult(driver.Next), token);
        }
    }

    /// <summary>Otherwise the caller's next event could come before the entry is withdrawn.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_cancellation_does_not_end_the_wait_for_a_call_that_has_begun()
    {
        await using var producer = new QueueProducer(new LogSlots(_guest, QueueAgent.Name), new LogOptions(), _time);
        using var cancel = new CancellationTokenSource();
        var (begun, ended) = (new TaskCompletionSource(), new TaskCompletionSource<int>());
        var call = producer.NearEndAsync(_ => begun.TrySetResult() ? ended.Task : throw new InvalidOperationException(), cancel.Token);
        await begun.Task;
        await cancel.CancelAsync();
        ended.SetResult(1);
        Assert.Equal(1, await call);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_failed_event_that_a_paused_node_has_does_not_follow_a_later_one()
    {
        await _log.AppendAsync(new byte[] { 1 });
        OthersAppend(5);
        await _log.AppendAsync(new byte[] { 2 });
        var paused = new ConcurrentQueue<Func<Task<Infrastructure.DecidedSlots?>>>();
        foreach (var node in _nodes.Nodes)
            _nodes.Faults[node] = append =>
            {
                paused.Enqueue(append);
                return Task.FromException<Infrastructure.DecidedSlots?>(new IOException());
            };
        _guest.Registers.Fault = RegisterFaults.NoQuorum;
        await Assert.ThrowsAnyAsync<RegisterException>(() => WhileTimePassesAsync(_log.AppendAsync(new byte[] { 3 }), stepMs: 200));
        OthersAppend(1);
        _guest.Registers.Fault = null;

        await WhileTimePassesAsync(_log.AppendAsync(new byte[] { 4 }));
        await WhileTimePassesAsync(paused.First()());

        Assert.Equal([1, 2, 3, 4], Own().Select(entry => entry.Number).Distinct());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Beside_others_a_producer_forwards_and_gets_no_winners()
    {
        await _log.AppendAsync(new byte[] { 1 });
        OthersAppend(5);
        await _log.AppendAsync(new byte[] { 2 });
        await _log.AppendAsync(new byte[] { 3 });
        Assert.Equal([1, 2, 3], Own().Select(entry => entry.Number));
        Assert.Equal(2, _nodes.Calls.Count(call => call.Entries is { Skips: true, Entries.Entries.Count: 1 }));
        Assert.Single(_fetched);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_forwarded_event_that_lands_after_its_window_is_not_confirmed()
    {
        await _log.AppendAsync(new byte[] { 1 });
        OthersAppend(QueueLog.Window + 1);
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => _log.AppendAsync(new byte[] { 2 }));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_agent_fetches_no_earlier_slot()
    {
        Assert.Equal(Earlier, await _log.NextAsync(TestContext.Current.CancellationToken));
        Assert.Empty(_fetched);
    }

    /// <summary>Each sender of such an event names its own slot in the id.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_agent_recognises_an_event_that_was_sent_again_before_its_start()
    {
        var resent = new Guid([1, .. new byte[15]]);
        await _log.AppendAsync(new EntryId(resent, await _log.SinceAsync()), new byte[] { 1 });
        // The node looks for the end again.
        _time.Advance(LogPeer.WritersLast);
        var next = await _log.NextAsync(TestContext.Current.CancellationToken);
        _log.Follow(true);
        await _log.AppendAsync(new EntryId(resent, await _log.SinceAsync()), new byte[] { 1 });
        var read = await _log.ReadAsync(next, TestContext.Current.CancellationToken);
        Assert.Equal(next + 1, read.Next);
        Assert.Empty(_log.EntriesIn(read.Slots));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_whose_agent_has_left_follows_no_more()
    {
        await _log.NextAsync(TestContext.Current.CancellationToken);
        _log.Follow(true);
        _log.Follow(false);
        OthersAppend(5);
        await _log.AppendAsync(new byte[] { 1 });
        Assert.Equal(Earlier, _log.Known);
    }

    private async Task WhileTimePassesAsync(Task appending, int stepMs = 5)
    {
        await Eventually.IsAsync(() =>
        {
            _time.Advance(TimeSpan.FromMilliseconds(stepMs));
            return appending.IsCompleted;
        });
        await appending;
    }

    private void OthersAppend(int slots)
    {
        for (; slots > 0; _end++)
        {
            var batch = new SlotBatch([new LogEntry(new(Guid.NewGuid(), _end), Array.Empty<byte>())]);
            if (_nodes.Registers.TryDecide(new SlotKey(QueueAgent.Name, _end).Key, new Proposal(ProposalId.New(), batch.Encode())))
                slots--;
        }
    }

    private List<(int Number, long Since)> Own() =>
        [
            .. from slot in _nodes.Registers.Decided.OrderBy(slot => slot.Key)
            from entry in SlotBatch.Decode(slot.Value.Value).Entries
            where entry.Payload.Length > 0
            select ((int)entry.Payload.Span[0], entry.Id.Since),
        ];
}
