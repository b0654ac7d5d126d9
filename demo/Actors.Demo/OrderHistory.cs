using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Actors.Log;
using Actors.Protocol.Log;

namespace Actors.Demo;

/// <summary>
/// The history of all orders in one log. Each order is in it once as placed, and later once as shipped or cancelled. Attempts that came
/// too late changed nothing, and are not in it.
/// </summary>
/// <remarks>
/// The history follows the decisions and has no part in them: the registers of an order say what it is, whether or not the log has it yet.
/// Every caller that sees an order records what it sees. If a caller dies before it records an event, the event is missing until the next
/// caller looks at the order.
/// </remarks>
/// <param name="registers">Where the orders are kept.</param>
/// <param name="time">The clock for <see cref="OrderEvent.At"/> and for pauses.</param>
public sealed class OrderHistory(IRegisters registers, TimeProvider time) : IAsyncDisposable
{
    /// <summary>The name of the log.</summary>
    public const string LogName = "orders";

    /// <summary>The greatest number of orders that wait to be recorded. Any more are left to the next caller that sees them.</summary>
    private const int WaitingMax = 10_000;

    private const int RememberedMax = 50_000;

    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(100),
        PauseMax = TimeSpan.FromSeconds(5);

    // Other code can append any JSON, at which a log of events would fail.
    private readonly IReplicatedLog<JsonElement> _log = registers.Log<JsonElement>(LogName);
    private readonly OncePerKey<string> _recording = new(RememberedMax);
    private readonly CancellationTokenSource _stopping = new();
    private int _waiting;

    /// <summary>Records an order in the background, as the caller has seen it. Failures are retried.</summary>
    public void Note(PlacedOrder placed)
    {
        if (Interlocked.Increment(ref _waiting) <= WaitingMax)
            _ = NoteAsync(placed);
        else
            Interlocked.Decrement(ref _waiting);
    }

    /// <summary>Records an order as the caller has seen it. Completes when all its events are in the log.</summary>
    /// <exception cref="RegisterException">The events may be in the log or not. The call may be repeated.</exception>
    public async Task RecordAsync(PlacedOrder placed, CancellationToken cancellationToken = default)
    {
        foreach (var each in OrderEvent.Of(placed, time.GetUtcNow()))
            await _recording.RunAsync(each.Register, () => RecordAsync(each)).WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc cref="IReplicatedLog{T}.ReadAsync"/>
    public IAsyncEnumerable<LogSlot<OrderEvent>> ReadAsync(
        long from,
        long to = long.MaxValue,
        CancellationToken cancellationToken = default
    ) => SoundAsync(_log.ReadAsync(from, to, cancellationToken));

    /// <inheritdoc cref="IReplicatedLog{T}.TailAsync"/>
    public IAsyncEnumerable<LogSlot<OrderEvent>> TailAsync(long from, CancellationToken cancellationToken = default) =>
        SoundAsync(_log.TailAsync(from, cancellationToken));

    /// <inheritdoc cref="IReplicatedLog{T}.LengthAsync"/>
    public Task<long> LengthAsync(CancellationToken cancellationToken = default) => _log.LengthAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _log.DisposeAsync().ConfigureAwait(false);
    }

    private async Task NoteAsync(PlacedOrder placed)
    {
        for (var pause = PauseMin; !_stopping.IsCancellationRequested; pause = 2 * pause < PauseMax ? 2 * pause : PauseMax)
        {
            try
            {
                await RecordAsync(placed, _stopping.Token).ConfigureAwait(false);
                break;
            }
            catch (Exception)
            {
                // The order is decided, whatever failed here. If this process ends, the next caller that sees the order records it.
                await Task.Delay(pause, time, _stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        Interlocked.Decrement(ref _waiting);
    }

    /// <summary>
    /// Appends an event once, even if other callers append it too, at any time. The log recognises a repeated entry only for some slots.
    /// Therefore a register holds the first slot that may contain the event. If that slot is too old for the log, the old slots can no
    /// longer change: either they contain the event, and the next register holds its slot, or the next register begins anew.
    /// </summary>
    private async Task RecordAsync(OrderEvent each)
    {
        var stopping = _stopping.Token;
        HistoryTicket? wanted = null;
        for (var attempt = 0; ; attempt++)
        {
            var now = await _log.NewIdAsync(IdOf(each.Register), stopping).ConfigureAwait(false);
            if (await DecideAsync(each, attempt, wanted ?? new HistoryTicket(now.Since), stopping).ConfigureAwait(false) is not { } ticket)
                continue;
            if (ticket.Slot is not null)
                return;
            if (now.Since <= ticket.Since + EntryWindow.DefaultSlots)
            {
                var entry = JsonSerializer.SerializeToElement(each, DemoJson.Options);
                await _log.AppendAsync(entry, now with { Since = ticket.Since }, stopping).ConfigureAwait(false);
                return;
            }
            // To find the event takes thousands of reads. If another caller has found it, the next register says so.
            wanted =
                !await IsDecidedAsync(each, attempt + 1, stopping).ConfigureAwait(false)
                && await FindAsync(each, ticket.Since, stopping).ConfigureAwait(false) is { } slot
                    ? new HistoryTicket(ticket.Since, slot)
                    : null;
        }
    }

    /// <summary>The ticket of an event in a register; null if the register holds an invalid value. Then the next register counts.</summary>
    private async Task<HistoryTicket?> DecideAsync(OrderEvent each, int attempt, HistoryTicket wanted, CancellationToken cancellationToken)
    {
        try
        {
            var ticket = (await TicketOf(each, attempt).TryInitializeAsync(wanted, cancellationToken).ConfigureAwait(false)).Value;
            return ticket.Since >= 0 ? ticket : null;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    private async Task<bool> IsDecidedAsync(OrderEvent each, int attempt, CancellationToken cancellationToken)
    {
        try
        {
            return await TicketOf(each, attempt).ReadAsync(cancellationToken).ConfigureAwait(false) is not null;
        }
        catch (InvalidDataException)
        {
            return true;
        }
    }

    private DemoRegister<HistoryTicket> TicketOf(OrderEvent each, int attempt) => new(registers, $"{each.Register}/history/{attempt}");

    /// <summary>Finds an event that can only be in the slots for which the log would have recognised it. Null if it is in
    /// none.</summary>
    private async Task<long?> FindAsync(OrderEvent wanted, long since, CancellationToken cancellationToken)
    {
        await foreach (var slot in ReadAsync(since, since + EntryWindow.DefaultSlots + 1, cancellationToken).ConfigureAwait(false))
            if (slot.Entries.Any(each => each.Register == wanted.Register))
                return slot.Slot;
        return null;
    }

    /// <summary>The slots with their sound events. Slots without one are left out.</summary>
    private static async IAsyncEnumerable<LogSlot<OrderEvent>> SoundAsync(IAsyncEnumerable<LogSlot<JsonElement>> slots)
    {
        await foreach (var slot in slots.ConfigureAwait(false))
            if (slot.Entries.Select(EventOf).OfType<OrderEvent>().Where(OrderEvent.IsSound).ToList() is { Count: > 0 } entries)
                yield return new(slot.Slot, entries);
    }

    private static OrderEvent? EventOf(JsonElement entry)
    {
        try
        {
            return entry.Deserialize<OrderEvent>(DemoJson.Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>The same id at every caller: the first 16 bytes of a SHA-256.</summary>
    private static Guid IdOf(string register) => new(SHA256.HashData(Encoding.UTF8.GetBytes(register)).AsSpan(0, 16), bigEndian: true);
}

/// <summary>All callers that record an event first agree on this ticket, so that the event is in the log once.</summary>
/// <param name="Since">The value for <see cref="Protocol.Log.EntryId.Since"/>; ignored if there is a <paramref name="Slot"/>.</param>
/// <param name="Slot">The slot of an event that is already in the log; null if the event is to be appended.</param>
internal sealed record HistoryTicket(long Since, long? Slot = null);
