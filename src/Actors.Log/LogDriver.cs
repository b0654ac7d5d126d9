using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Log;

/// <summary>
/// Runs a <see cref="LogReplica"/>: calls it under a lock, one call at a time, and then does what it asks for. It repeats every proposal
/// until its slot is decided, so a living appender leaves no gaps, and it follows what other nodes append. The replica has all rules.
/// </summary>
/// <remarks>If the log is trimmed beyond this driver, or a step throws, the driver ends, and its owner makes a new one.</remarks>
internal sealed partial class LogDriver : IAsyncDisposable
{
    /// <summary>The most that may wait to be proposed: 32 MiB, some 500 full slots.</summary>
    public const long WaitingSizeMax = 32 * 1024 * 1024;

    private readonly Lock _lock = new();
    private readonly LogSlots _slots;
    private readonly LogOptions _options;
    private readonly TimeProvider _time;
    private readonly LogReplica _replica;
    private readonly Action<AppliedSlot>? _apply;
    private readonly PendingAppends _appends = new();
    private readonly OwnProposals _proposed;
    private readonly LogRole _role;
    private readonly LatestSlots? _latest;
    private readonly LogPeer _peer;

    /// <summary>An appender has its own, because its entries are not calls of this process.</summary>
    private readonly FailedAppends _failed;
    private FailedEntries? _followed;
    private readonly CancellationTokenSource _stopping = new();
    private TaskCompletionSource? _moved;
    private Task _following = Task.CompletedTask;

    /// <summary>Behind the replica only if a slot has failed while it was applied. A reader must not take that slot for applied.</summary>
    private long _next;
    private long _ownMoveAt;

    /// <summary>Until then, the entries of others are history, and show no present writer.</summary>
    private volatile bool _isStarted;
    private readonly AppendBackoff _backoff;
    private readonly AppendGathering _gathering;
    private readonly CancellationTokenRegistration _ended;

    /// <param name="slots">The log.</param>
    /// <param name="replica">Used by this driver only.</param>
    /// <param name="options">Valid options.</param>
    /// <param name="time">The clock.</param>
    /// <param name="apply">Called with each slot in turn, under a lock. An exception ends the driver.</param>
    /// <param name="role">Only a replica is started. The others begin with <see cref="SkipToEndAsync"/>.</param>
    public LogDriver(
        LogSlots slots,
        LogReplica replica,
        LogOptions options,
        TimeProvider time,
        Action<AppliedSlot>? apply = null,
        LogRole role = LogRole.Replica
    )
    {
        (_slots, _replica, _options, _time, _apply) = (slots, replica, options, time, apply);
        (_next, _isStarted) = (replica.Next, role != LogRole.Replica);
        (_proposed, _failed) = (new OwnProposals(slots.Name, role), role == LogRole.Appender ? new() : slots.Failed);
        _backoff = new AppendBackoff(time, _stopping.Token);
        _gathering = new AppendGathering(Pump);
        (_role, _peer, _latest) = (role, new LogPeer(slots, role, time), role == LogRole.Appender ? new() : null);
        _ended = slots.Ended.Register(() =>
        {
            Stop(EndedCluster.Refusal());
            _stopping.CancelAsync().Ignore();
        });
    }

    /// <summary>Starts a driver near the end of a log, far enough below it to recognise repeated entries.</summary>
    /// <param name="slots">The log.</param>
    /// <param name="window">See <see cref="EntryWindow.Slots"/>: that of the log.</param>
    /// <param name="options">Valid options.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">Ends the start.</param>
    public static async Task<LogDriver> StartAtEndAsync(
        LogSlots slots,
        int window,
        LogOptions options,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var end = await slots.FindEndAsync(0, cancellationToken).ConfigureAwait(false);
            var from = await slots.FindKeptAsync(Math.Max(0, end - window), end, cancellationToken).ConfigureAwait(false);
            var replica = new LogReplica(from, new EntryWindow(window));
            var driver = new LogDriver(slots, replica, options, time);
            try
            {
                await driver.StartAsync(cancellationToken).ConfigureAwait(false);
                return driver;
            }
            catch (LogTrimmedException)
            {
                // The log was trimmed meanwhile, so its end is farther on, too.
                await driver.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Lets the follower pause while no caller needs the slots; null if all slots are needed at once.</summary>
    public SlotDemand? Demand { get; init; }

    /// <summary>Why the driver has ended; null while it runs.</summary>
    public Exception? Broken { get; private set; }

    /// <summary>Ends the driver, for a reason that callers are told.</summary>
    public void Stop(Exception reason)
    {
        lock (_lock)
            Break(reason);
    }

    /// <summary>The first slot that is not applied yet. All below it are decided.</summary>
    public long Next
    {
        get
        {
            lock (_lock)
                return _next;
        }
    }

    /// <summary>Whether this node has proposals for undecided slots.</summary>
    public bool IsProposing
    {
        get
        {
            lock (_lock)
                return _replica.IsProposing;
        }
    }

    /// <summary>Applies all slots up to the present end of the log, and then follows it.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await ReachEndAsync(cancellationToken).ConfigureAwait(false);
        _isStarted = true;
        var follower = new LogFollower(_slots, this, _options, _time);
        _following = RestartingLoop.RunAsync(
            () => follower.RunAsync(_stopping.Token),
            _slots.Logger.RestartsOf($"log '{_slots.Name}'"),
            _stopping.Token
        );
    }

    /// <summary>Completes when the turn of the entry has come. If a caller stops waiting, its entry is withdrawn, unless another
    /// caller waits for it. It then takes effect before the later entries of this process, or never.</summary>
    /// <exception cref="LogFullException">Too many entries wait.</exception>
    public Task<AppliedEntry> AppendAsync(EntryId id, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        var turn = Queue(new LogEntry(id, payload));
        Pump();
        return TurnAsync(id, turn, cancellationToken);
    }

    /// <summary>Completes when all slots below <paramref name="next"/> are applied.</summary>
    public async Task WaitUntilAsync(long next, CancellationToken cancellationToken)
    {
        while (true)
        {
            Task moved;
            lock (_lock)
            {
                if (_next >= next)
                    return;
                if (Broken is not null)
                    throw new LogTrimmedException(_slots.Name, _replica.Next, Broken);
                moved = Moved();
            }
            await moved.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>A slot is decided.</summary>
    public void OnDecided(long slot, Proposal winner)
    {
        lock (_lock)
        {
            try
            {
                Learn(slot, winner);
            }
            catch (Exception exception)
            {
                Break(exception);
            }
        }
        Pump();
    }

    /// <summary>Fills the first gap, if there is one.</summary>
    public void FillGap()
    {
        SlotProposal? filler;
        lock (_lock)
            filler = _replica.FillGap();
        if (filler is not null)
            _ = StopOnFailureAsync(ProposeAsync(filler));
    }

    /// <summary>The time since the last decision for which this driver had proposed.</summary>
    public TimeSpan SinceOwnMove => _time.GetElapsedTime(Volatile.Read(ref _ownMoveAt));

    /// <summary>Completes when a slot is applied after this call, or when the driver ends.</summary>
    public Task MovedAsync()
    {
        lock (_lock)
            return Broken is null ? Moved() : Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        lock (_lock)
            Break(new ObjectDisposedException(nameof(LogDriver), $"The log '{_slots.Name}' has been disposed."));
        _ended.Unregister();
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Queues an entry.</summary>
    /// <returns>Completes when its turn has come.</returns>
    private Task<AppliedEntry> Queue(LogEntry entry)
    {
        lock (_lock)
        {
            if (Broken is not null)
                throw Unknown(entry.Id, Broken);
            if (_replica.WaitingSize >= WaitingSizeMax)
                throw new LogFullException(_slots.Name, _replica.WaitingSize);
            if (_failed.Find(_slots.Name) is { } failed && !ReferenceEquals(failed, _followed))
                _replica.Follow(_followed = failed);
            var turn = _appends.Add(entry.Id.Value);
            _replica.Append(entry);
            return turn;
        }
    }

    private async Task<AppliedEntry> TurnAsync(EntryId id, Task<AppliedEntry> turn, CancellationToken cancellationToken)
    {
        try
        {
            return await turn.WaitAsync(_options.Timeout, _time, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException exception)
        {
            throw Unknown(id, exception);
        }
        finally
        {
            if (!turn.IsCompleted)
                GiveUp(id, turn);
        }
    }

    /// <summary>Applies all slots up to the present end of the log.</summary>
    private async Task ReachEndAsync(CancellationToken cancellationToken) =>
        await CatchUpAsync(await _slots.FindEndAsync(Next, cancellationToken).ConfigureAwait(false), cancellationToken)
            .ConfigureAwait(false);

    /// <summary>Applies all slots below <paramref name="end"/>, which are known to be decided.</summary>
    public async Task CatchUpAsync(long end, CancellationToken cancellationToken)
    {
        for (var from = Next; from < end && Broken is null; from += LogSlots.BlockMax)
        {
            var slots = Enumerable.Range(0, (int)Math.Min(LogSlots.BlockMax, end - from)).Select(i => from + i).ToArray();
            var winners = await _slots.ReadAsync(slots, cancellationToken).ConfigureAwait(false);
            for (var i = 0; i < slots.Length; i++)
                if (winners[i] is { } winner)
                    OnDecided(slots[i], winner);
            // All answered entries are below a hole. Slots above it were written against the rules; they are read when the log gets there.
            if (winners.Contains(null))
                break;
        }
        if (Broken is { } broken)
            throw broken;
    }

    private void Learn(long slot, Proposal winner)
    {
        var wasProposed = _proposed.Close(slot, winner, out var won);
        if (Broken is not null)
            return;
        if (winner == TrimmedSlot.Proposal)
        {
            Break(slot < _replica.Next ? null : new LogTrimmedException(_slots.Name, slot));
            return;
        }
        if (wasProposed)
            _ownMoveAt = _time.GetTimestamp();
        if (won is not null)
            _endAt = _ownMoveAt;
        if (slot < _replica.Next)
            return;
        var batch = won ?? SlotBatch.Decode(winner.Value);
        if (won is null && _isStarted && _replica.IsOfOthers(batch))
            _peer.OnOthers();
        _latest?.Add(slot, winner);
        _replica.OnDecided(slot, batch);
        Advance(_appends.Count);
    }

    /// <param name="open">How many entries had callers before this step.</param>
    private void Advance(int open)
    {
        var before = _replica.Next;
        while (_replica.TakeApplied() is { } applied)
        {
            _apply?.Invoke(applied);
            _next = _replica.Next;
            _failed.OnApplied(_slots.Name, _next, applied.Entries);
            foreach (var entry in applied.Entries)
                _appends.Complete(entry);
        }
        _next = _replica.Next;
        if (_appends.Count < open)
            _gathering.OnAnswered(open - _appends.Count, _appends.Count);
        if (_replica.Next == before)
            return;
        SignalMove();
    }

    private void Break(Exception? exception)
    {
        if (exception is null || Broken is not null)
            return;
        Broken = exception;
        foreach (var id in _appends.Ids)
            Withdraw(id);
        _appends.FailAll(
            new UnknownOutcomeException(
                $"Log '{_slots.Name}': whether the entry was appended is unknown: {exception.Message}",
                "Retry under the same id.",
                exception
            )
        );
        SignalMove();
    }

    // Made on demand, because most slots are applied while no caller waits.
    private Task Moved() => (_moved ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    private void SignalMove()
    {
        _moved?.TrySetResult();
        _moved = null;
    }

    private void GiveUp(EntryId id, Task<AppliedEntry> turn)
    {
        lock (_lock)
            if (_appends.Leave(id.Value, turn))
                Withdraw(id.Value);
    }

    /// <summary>Comes before the caller learns of the failure, because its next call may go through another driver.</summary>
    private void Withdraw(Guid id)
    {
        if (_replica.Withdraw(id) is { } failed)
            _failed.Add(_slots.Name, failed);
    }

    private void Pump()
    {
        try
        {
            while (SendNext() is { } sending)
                _ = StopOnFailureAsync(sending);
        }
        catch (Exception exception)
        {
            Stop(exception);
        }
    }

    /// <summary>Forwards or proposes the next batch; null if none is due.</summary>
    private Task? SendNext()
    {
        if (ChooseNode() is not { } node)
            return TakeProposal() is { } proposal ? ProposeAsync(proposal) : null;
        if (TakeForward(out var filler) is { } batch)
            return ForwardAsync(node, batch);
        return filler is null ? null : ProposeAsync(filler);
    }

    /// <summary>After a failure, a slot may count as under way and never be decided here, so all later slots would wait without
    /// end.</summary>
    private async Task StopOnFailureAsync(Task work)
    {
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            Stop(exception);
        }
    }

    private SlotProposal? TakeProposal()
    {
        lock (_lock)
            return Broken is null && !_backoff.IsActive && !Gathers() ? _replica.TakeProposal() : null;
    }

    private bool Gathers() => _replica.IsBetweenSlots && _gathering.Waits(_appends.Count, _replica.FillsASlot);

    private async Task ProposeAsync(SlotProposal wanted)
    {
        var own = new Proposal(ProposalId.New(), wanted.Batch.Encode());
        var started = _time.GetTimestamp();
        SystemKey key;
        lock (_lock)
            key = _proposed.Add(wanted, own);
        // The node that was asked may be gone. Proposing again finds out what became of the proposal.
        var outcome = await RegisterRetry.UntilKnownAsync(AskAsync, _time, _stopping.Token, static _ => true).ConfigureAwait(false);
        // This decision sends the next batch, which belongs to other callers.
        await Detached.FromCaller();
        var winner = outcome.Proposal!;
        _backoff.OnDecided(winner == own, outcome.IsContested, _time.GetElapsedTime(started), Pump);
        OnDecided(wanted.Slot, winner);
        // A driver that does not follow would reach the end only by losing each slot on the way.
        if (winner != own && _role != LogRole.Replica && !IsNearEnd)
            SkipToEndAsync().Ignore();

        async Task<Outcome> AskAsync(CancellationToken cancellationToken)
        {
            var outcome = await _slots.ProposeAsync(key, own, cancellationToken).ConfigureAwait(false);
            if (outcome.Kind == OutcomeKind.NoQuorum)
                Fail(wanted, outcome.Answered);
            _ = outcome.Winner(key.Key);
            return outcome;
        }
    }

    /// <summary>Tells the callers at once. The proposal goes on, because its slot may be decided and must not stay a gap.</summary>
    private void Fail(SlotProposal proposal, int answered)
    {
        lock (_lock)
        {
            foreach (var entry in proposal.Batch.Entries)
                Withdraw(entry.Id.Value);
            _appends.Fail(
                proposal.Batch,
                new NoQuorumException(
                    $"Log '{_slots.Name}': too few nodes vote to decide slot {proposal.Slot}; {answered} of its acceptors answered.",
                    "The entry may still be appended: retry under the same id when more nodes are up."
                )
            );
        }
    }

    private UnknownOutcomeException Unknown(EntryId id, Exception cause) =>
        new(
            $"Log '{_slots.Name}': entry {id.Value} is not decided yet.",
            "The entry may still be appended: retry under the same id.",
            cause
        );
}
