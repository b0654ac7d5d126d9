using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Node.Admitting;
using Orleans.Serialization;

namespace Actors.Streaming.Queues;

/// <summary>The log of a queue in this silo: appends for the producers here, and the slots for the agent that delivers the queue.</summary>
internal sealed class QueueLog : IAsyncDisposable
{
    /// <summary>For how many slots a repeated entry is recognised. Part of the log's format. Fewer than in other logs, because a reader
    /// may have to go back that many slots.</summary>
    public const int Window = 1024;

    private const long LatestBytesMax = 4 * 1024 * 1024;

    private readonly LogSlots _slots;
    private readonly LogAdmission _admission;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private readonly LazyRunner<LogDriver> _driver;
    private readonly QueueProducer _producer;
    private readonly QueueReader _reader;
    private readonly Lock _lock = new();
    private readonly Queue<AppliedSlot> _latest = new();
    private long _latestEnd,
        _latestBytes;
    private bool _isRead;
    private QueuePositions? _positions;

    /// <param name="registers">The registers of this silo.</param>
    /// <param name="name">The log's name.</param>
    /// <param name="timeout">How long an append is repeated before its outcome is unknown.</param>
    /// <param name="time">The clock.</param>
    public QueueLog(IRegisters registers, string name, CallTime timeout, TimeProvider time)
    {
        (_slots, _timeout, _time) = (new LogSlots(registers, name), timeout.Timeout, time);
        (_reader, Tail) = (NewReader(), new(_slots, this, time));
        var options = new LogOptions { Timeout = _timeout };
        _admission = new(_slots.Gate, name, timeout);
        _driver = new(async token =>
        {
            _positions ??= await QueuePositions.ReadAsync(_slots, token).ConfigureAwait(false);
            return await FollowAsync(options, token).ConfigureAwait(false);
        });
        _producer = new(_slots, options, time);
    }

    public string Name => _slots.Name;

    public QueueTail Tail { get; }

    /// <summary>The positions of its slots. Known once <see cref="NextAsync"/> has answered.</summary>
    public QueuePositions Positions => _positions ?? throw new InvalidOperationException($"Queue '{Name}' is not open yet.");

    /// <summary>Behind the last slot that this silo has learned of.</summary>
    public long Known => Volatile.Read(ref _latestEnd);

    /// <summary>The first slot that this silo does not know. From now on, the silo follows the log.</summary>
    public async Task<long> NextAsync(CancellationToken cancellationToken = default) =>
        Math.Max((await DriverAsync(cancellationToken).ConfigureAwait(false)).Next, _producer.Known);

    /// <summary>What a new id needs: see <see cref="EntryId.Since"/>.</summary>
    public Task<long> SinceAsync() => WriteAsync(static driver => Task.FromResult(driver.Next), CancellationToken.None);

    /// <summary>Appends an entry under a new id.</summary>
    /// <inheritdoc cref="AppendAsync(EntryId, ReadOnlyMemory{byte})"/>
    public Task AppendAsync(ReadOnlyMemory<byte> entry) => AdmitAsync(null, entry);

    /// <summary>Appends an entry, once for its id. Returns when it is on the disks of a majority.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public Task AppendAsync(EntryId id, ReadOnlyMemory<byte> entry) => AdmitAsync(id, entry);

    private async Task AdmitAsync(EntryId? id, ReadOnlyMemory<byte> entry)
    {
        using var turn = await _admission.EnterAsync(id, entry.Length, CancellationToken.None).ConfigureAwait(false);
        try
        {
            await SendAsync(id, entry, turn.Token).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            turn.OnFailure(failure);
            throw;
        }
    }

    private async Task SendAsync(EntryId? given, ReadOnlyMemory<byte> entry, CancellationToken deadline)
    {
        var id = given;
        AppliedEntry applied;
        try
        {
            applied = await AskAsync(deadline).ConfigureAwait(false);
        }
        catch (RegisterException exception)
        {
            applied = await RegisterRetry.AgainAsync(AskAsync, _timeout, _time, exception, deadline).ConfigureAwait(false);
        }
        if (applied.Admission == Admission.Expired)
            throw new UnknownOutcomeException(
                $"Queue '{_slots.Name}': an event was retried for so long that the outcome of its earlier attempts is no longer known. If "
                    + "you send it again, subscribers may get it twice."
            );

        Task<AppliedEntry> AskAsync(CancellationToken token) =>
            WriteAsync(
                async driver =>
                {
                    token.ThrowIfCancellationRequested();
                    id ??= new(Guid.NewGuid(), driver.Next);
                    return await driver.AppendAsync(id.Value, entry, token).ConfigureAwait(false);
                },
                token
            );
    }

    /// <summary>A silo that follows the log anyway appends through its follower, which then needs no other news of these slots.</summary>
    private Task<T> WriteAsync<T>(Func<LogDriver, Task<T>> call, CancellationToken cancellationToken) =>
        _driver.Value is { Broken: null } follower ? call(follower) : _producer.NearEndAsync(call, cancellationToken);

    /// <summary>Reads slots that are decided, in order, for the agent.</summary>
    /// <param name="from">The first slot to read.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<SlotsRead> ReadAsync(long from, CancellationToken cancellationToken)
    {
        // Looked up first: a slot that comes between these lines is among the latest at the next call, and need not be read from the log.
        var end = (await DriverAsync(cancellationToken).ConfigureAwait(false)).Next;
        return TakeLatest(from) is { Count: > 0 } latest ? new(latest, latest[^1].Slot + 1)
            : from < end ? await _reader.ReadAsync(from, end, cancellationToken).ConfigureAwait(false)
            : new([], from);
    }

    public QueueReader NewReader() => new(_slots, this);

    /// <summary>Reads an entry that is known to count; null if it was trimmed.</summary>
    /// <param name="position">Its <see cref="EventPosition"/>.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<ReadOnlyMemory<byte>?> FindAsync(long position, CancellationToken cancellationToken) =>
        await _slots.ReadAsync(Positions.SlotOf(position), cancellationToken).ConfigureAwait(false) is { } winner
            ? SlotBatch.Decode(winner.Value).Entries.ElementAtOrDefault(EventPosition.EntryOf(position))?.Payload
            : null;

    /// <summary>The events in some slots, in order.</summary>
    public IEnumerable<EventBatch> EventsIn(IEnumerable<AppliedSlot> slots, Serializer serializer) =>
        EntriesIn(slots).Select(entry => EventBatch.Decode(serializer, entry.Bytes, entry.Position)).OfType<EventBatch>();

    /// <summary>The entries in some slots, in order, without repetitions.</summary>
    public IEnumerable<(long Position, ReadOnlyMemory<byte> Bytes)> EntriesIn(IEnumerable<AppliedSlot> slots) =>
        from slot in slots
        from applied in slot.Entries.Index()
        where applied.Item.Admission == Admission.Fresh
        select (Positions.Of(slot.Slot, applied.Index), applied.Item.Entry.Payload);

    /// <summary>Completes when a slot is decided, or when it is time to look again.</summary>
    public async Task WaitForAsync(long slot, CancellationToken cancellationToken)
    {
        try
        {
            await (await DriverAsync(cancellationToken).ConfigureAwait(false))
                .WaitUntilAsync(slot + 1, cancellationToken)
                .ConfigureAwait(false);
        }
        catch (LogTrimmedException)
        {
            // The driver fell behind. The next call makes a new one.
        }
    }

    /// <summary>Begins to hold the latest slots ready for the agent, or ends to follow the log.</summary>
    public void Follow(bool isRead)
    {
        lock (_lock)
        {
            _isRead = isRead;
            Clear();
        }
        if (!isRead)
            _driver.Value?.Stop(new OperationCanceledException($"Another silo delivers queue '{Name}' now."));
    }

    /// <summary>Makes all nodes forget the slots before one at some time, except those that are needed to recognise repeated
    /// entries.</summary>
    public void Trim(long below)
    {
        if (below > Window)
            _slots.TrimSoon(below - Window);
    }

    public async ValueTask DisposeAsync()
    {
        await _producer.DisposeAsync().ConfigureAwait(false);
        await _driver.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Follows the log from its end. The agent gets all earlier slots from a <see cref="QueueReader"/>.</summary>
    private async Task<LogDriver> FollowAsync(LogOptions options, CancellationToken cancellationToken)
    {
        var first = await new LogPeer(_slots, LogRole.Producer, _time).AskEndAsync(Known, cancellationToken).ConfigureAwait(false);
        lock (_lock)
        {
            Clear();
            _latestEnd = first;
        }
        var driver = new LogDriver(_slots, new LogReplica(first, new EntryWindow(Window)), options, _time, slot => OnApplied(first, slot));
        try
        {
            await driver.StartAsync(cancellationToken).ConfigureAwait(false);
            return driver;
        }
        catch (Exception)
        {
            await driver.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private Task<LogDriver> DriverAsync(CancellationToken cancellationToken) =>
        _driver.GetAsync(static driver => driver.Broken is null, cancellationToken);

    private void OnApplied(long first, AppliedSlot slot)
    {
        lock (_lock)
        {
            _latestEnd = slot.Slot + 1;
            if (!_isRead)
                return;
            // In its first slots, a driver cannot recognise all repeated entries.
            if (slot.Slot - Window < first && slot.Fresh.Any(entry => QueueReader.EarliestOf(entry) < first))
            {
                Clear();
                return;
            }
            _latest.Enqueue(slot);
            _latestBytes += SizeOf(slot);
            while (_latestBytes > LatestBytesMax)
                _latestBytes -= SizeOf(_latest.Dequeue());
        }
    }

    private List<AppliedSlot> TakeLatest(long from)
    {
        const int SlotsMax = 16;
        lock (_lock)
        {
            while (_latest.TryPeek(out var old) && old.Slot < from)
                _latestBytes -= SizeOf(_latest.Dequeue());
            var slots = new List<AppliedSlot>();
            if (!_latest.TryPeek(out var first) || first.Slot != from)
                return slots;
            while (slots.Count < SlotsMax && _latest.TryDequeue(out var slot))
            {
                _latestBytes -= SizeOf(slot);
                slots.Add(slot);
            }
            return slots;
        }
    }

    private void Clear()
    {
        _latest.Clear();
        _latestBytes = 0;
    }

    private static long SizeOf(AppliedSlot slot) => slot.Entries.Sum(applied => SlotBatch.SizeOf(applied.Entry));
}
