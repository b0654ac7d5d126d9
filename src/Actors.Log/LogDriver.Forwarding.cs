using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Runtime;

namespace Actors.Log;

/// <summary>What a driver does for its log.</summary>
internal enum LogRole
{
    /// <summary>Applies every slot, and follows the log.</summary>
    Replica,

    /// <summary>Only appends, and skips the slots of others.</summary>
    Producer,

    /// <summary>As a producer, but for the writers that forward their entries to this node. It forwards nothing.</summary>
    Appender,
}

// Both ends of forwarding: the writer that leaves its entries to a node, and the node that appends them.
internal sealed partial class LogDriver
{
    /// <summary>A renewal waits for a node for at most this share of its lease: a tenth of the time between two renewals.</summary>
    private const double LeaseShare = 1.0 / 30;

    /// <summary>Even a busy log moves by a fraction of the smallest window in this time.</summary>
    private static readonly TimeSpan EndLasts = TimeSpan.FromMilliseconds(250);

    /// <summary>The batches that are left to a node.</summary>
    private readonly List<SlotBatch> _forwarded = [];

    /// <summary>How many calls to a node are open whose entries were taken back. Meanwhile the driver proposes by itself.</summary>
    private int _overdue;

    private long? _endAt;
    private Task _skipping = Task.CompletedTask;

    /// <summary>Whether the last search has found no slot of others.</summary>
    private bool _wasAtEnd;

    /// <summary>Whether a driver that does not follow has lately seen the end of the log, so that <see cref="Next"/> suits a new
    /// id.</summary>
    public bool IsNearEnd
    {
        get
        {
            lock (_lock)
                return _endAt is { } at && _time.GetElapsedTime(at) < EndLasts;
        }
    }

    /// <summary>Moves a driver that does not follow to the end of the log. Joins a search that is under way.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task SkipToEndAsync()
    {
        var search = new TaskCompletionSource<Task>();
        var skipping = search.Task.Unwrap();
        lock (_lock)
        {
            if (!_skipping.IsCompleted)
                return _skipping;
            _skipping = skipping;
        }
        // Outside the lock, because the search may end at once, and then sends entries.
        search.SetResult(SearchAsync());
        return skipping;
    }

    /// <summary>Like <see cref="AppendAsync"/>, for the renewal of a lease, which must not run out while a node hangs.</summary>
    public async Task<AppliedEntry> RenewAsync(
        EntryId id,
        ReadOnlyMemory<byte> payload,
        TimeSpan lease,
        CancellationToken cancellationToken
    )
    {
        var turn = AppendAsync(id, payload, cancellationToken);
        // Until the turn has come, because the entry may go to another node next.
        using var hurry = Detached.Timer(_time, () => OnLate(null), lease * LeaseShare, lease * LeaseShare);
        return await turn.ConfigureAwait(false);
    }

    /// <summary>Appends entries that a writer has forwarded. Completes when all are in slots below which all are decided.</summary>
    /// <param name="batch">The entries.</param>
    /// <param name="from">The first slot whose winner the writer wants.</param>
    public async Task<DecidedSlots> AppendAllAsync(SlotBatch batch, long from)
    {
        var turns = new List<Task<AppliedEntry>>(batch.Entries.Count);
        try
        {
            lock (_lock)
                turns.AddRange(batch.Entries.Select(Queue));
            Pump();
            await Task.WhenAll(turns).WaitAsync(_options.Timeout, _time).ConfigureAwait(false);
        }
        finally
        {
            for (var i = 0; i < turns.Count; i++)
                if (!turns[i].IsCompleted)
                    GiveUp(batch.Entries[i].Id, turns[i]);
        }
        lock (_lock)
            return _latest!.Below(_next, from) with { IsAlone = !_peer.HasOthers };
    }

    private async Task SearchAsync()
    {
        await Detached.FromCaller();
        var known = Next;
        // A lone writer needs one read. Beside others, each read would fetch a slot.
        var end =
            _wasAtEnd && await _slots.ReadAsync(known, _stopping.Token).ConfigureAwait(false) is null
                ? known
                : await _peer.AskEndAsync(known, _stopping.Token).ConfigureAwait(false);
        _wasAtEnd = end == known;
        Skip(end, SlotBatch.Empty);
    }

    /// <summary>All slots below <paramref name="end"/> are decided, and hold these entries.</summary>
    private void Skip(long end, SlotBatch appended)
    {
        lock (_lock)
        {
            try
            {
                var open = _appends.Count;
                var applied = _replica.Skip(end, appended);
                _failed.OnApplied(_slots.Name, end, applied);
                foreach (var entry in applied)
                    _appends.Complete(entry);
                Advance(open);
                _endAt = _time.GetTimestamp();
            }
            catch (Exception exception)
            {
                Break(exception);
            }
        }
        Pump();
    }

    /// <summary>The node to forward entries to; null if the driver proposes them.</summary>
    private LogPeer.Candidate? ChooseNode() =>
        _peer.HasOthers && Volatile.Read(ref _overdue) == 0 && !_failed.IsFull ? _peer.Choose() : null;

    /// <param name="filler">What to propose if no entries are due: see <see cref="LogReplica.TakeFiller"/>.</param>
    private SlotBatch? TakeForward(out SlotProposal? filler)
    {
        filler = null;
        lock (_lock)
        {
            if (Broken is not null || Gathers())
                return null;
            var batch = _replica.TakeForward();
            if (batch is null)
                filler = _replica.TakeFiller();
            else
                _forwarded.Add(batch);
            return batch;
        }
    }

    /// <summary>Forwards entries to a node. If that fails, they wait again. If it takes long, the driver also proposes them, and still
    /// uses the answer: a node that was only slow stays the appender.</summary>
    private async Task ForwardAsync(LogPeer.Candidate node, SlotBatch batch)
    {
        await Detached.FromCaller();
        using (_time.CreateTimer(_ => OnLate(batch), null, _peer.AnswerTimeout, Timeout.InfiniteTimeSpan))
            if (await _peer.AppendAsync(node, Next, batch, _stopping.Token).ConfigureAwait(false) is { } decided)
                await LearnAsync(decided, batch).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
        {
            if (_forwarded.Remove(batch))
                _replica.OnForwarded(batch);
            else
                _overdue--;
            _ownMoveAt = _time.GetTimestamp();
        }
        Pump();
    }

    private async Task LearnAsync(DecidedSlots decided, SlotBatch batch)
    {
        if (_role != LogRole.Replica)
        {
            Skip(decided.End, batch);
            return;
        }
        await CatchUpAsync(decided.First, _stopping.Token).ConfigureAwait(false);
        for (var i = 0; i < decided.Winners.Length; i++)
            OnDecided(decided.First + i, decided.Winners[i]);
    }

    /// <summary>Ends the wait for a node: the driver proposes the entries by itself. Called by timers, so it never throws.</summary>
    /// <param name="batch">Null for all.</param>
    private void OnLate(SlotBatch? batch)
    {
        try
        {
            if (!TakeBack(batch))
                return;
            Pump();
            // The node may go on to append for others. The driver would learn their slots one by one, by losing each.
            (_role == LogRole.Replica ? ReachEndAsync(_stopping.Token) : SkipToEndAsync()).Ignore();
        }
        catch (Exception exception)
        {
            Stop(exception);
        }
    }

    /// <returns>Whether a node had any of the entries.</returns>
    private bool TakeBack(SlotBatch? batch)
    {
        lock (_lock)
        {
            var before = _overdue;
            // From the last one, because each goes to the front of the queue.
            for (var i = _forwarded.Count - 1; i >= 0; i--)
                if (batch is null || _forwarded[i] == batch)
                {
                    _replica.OnForwarded(_forwarded[i]);
                    _forwarded.RemoveAt(i);
                    _overdue++;
                }
            return _overdue > before;
        }
    }
}
