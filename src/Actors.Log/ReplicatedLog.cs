using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Values;

namespace Actors.Log;

/// <inheritdoc cref="IReplicatedLog{T}"/>
internal sealed class ReplicatedLog<T>(IRegisters registers, string name, LogOptions options, ValueJson<T> json, TimeProvider time)
    : IReplicatedLog<T>
{
    private readonly LogSlots _slots = new(registers, name);
    private readonly LazyRunner<LogDriver> _driver = new(cancellationToken =>
        LogDriver.StartAtEndAsync(new LogSlots(registers, name), EntryWindow.DefaultSlots, options, time, cancellationToken)
    );

    private readonly LogAdmission _admission = new((registers as ILogRegisters)?.Gate, name, options.CallTime);

    public async Task<EntryId> NewIdAsync(Guid? value, CancellationToken cancellationToken) =>
        new(value ?? Guid.NewGuid(), (await DriverAsync(cancellationToken).ConfigureAwait(false)).Next);

    public Task<long> AppendAsync(T entry, EntryId id, CancellationToken cancellationToken) => AdmitAsync(entry, id, cancellationToken);

    public Task<long> AppendAsync(T entry, CancellationToken cancellationToken) => AdmitAsync(entry, null, cancellationToken);

    private async Task<long> AdmitAsync(T entry, EntryId? given, CancellationToken cancellationToken)
    {
        var payload = json.Write(entry);
        if (payload.Length > SlotBatch.BytesMax)
            throw new ArgumentException(
                $"An entry has at most {SlotBatch.BytesMax} bytes of JSON; this one has {payload.Length}.",
                nameof(entry)
            );
        await ClusterRoom.RequireAsync(registers).ConfigureAwait(false);
        using var turn = await _admission.EnterAsync(given, payload.Length, cancellationToken).ConfigureAwait(false);
        try
        {
            var driver = await DriverAsync(turn.Token).ConfigureAwait(false);
            var id = given ?? new(Guid.NewGuid(), driver.Next);
            return SlotOf(id, await driver.AppendAsync(id, payload, turn.Token).ConfigureAwait(false));
        }
        catch (Exception failure)
        {
            turn.OnFailure(failure);
            throw;
        }
    }

    private long SlotOf(EntryId id, AppliedEntry applied) =>
        applied.Admission != Admission.Expired
            ? applied.FirstSlot
            : throw new UnknownOutcomeException(
                $"Log '{name}': entry {id.Value} has been tried since slot {id.Since}, and now is slot {applied.FirstSlot}: this attempt "
                    + "had no effect, and the outcome of earlier attempts is no longer known. Read the log from there on."
            );

    public async IAsyncEnumerable<LogSlot<T>> ReadAsync(long from, long to, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        var end = Math.Min(to, await LengthAsync(cancellationToken).ConfigureAwait(false));
        var reader = new LogReader(_slots, from);
        for (var first = -1L; reader.Next < end && reader.Next > first; )
        {
            first = reader.Next;
            foreach (var applied in await reader.ReadAsync(end, cancellationToken).ConfigureAwait(false))
                if (Read(applied) is { } slot)
                    yield return slot;
        }
    }

    public async IAsyncEnumerable<LogSlot<T>> TailAsync(long from, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        var reader = new LogReader(_slots, from);
        while (true)
        {
            var driver = await WaitOutAsync(DriverAsync, cancellationToken).ConfigureAwait(false);
            var end = driver.Next;
            if (reader.Next >= end)
            {
                await WaitForMoreAsync(driver, reader.Next + 1, cancellationToken).ConfigureAwait(false);
                continue;
            }
            foreach (var applied in await WaitOutAsync(token => reader.ReadAsync(end, token), cancellationToken).ConfigureAwait(false))
                if (Read(applied) is { } slot)
                    yield return slot;
        }
    }

    public async Task<long> LengthAsync(CancellationToken cancellationToken) =>
        await _slots.FindEndAsync(_driver.Value?.Next ?? 0, cancellationToken).ConfigureAwait(false);

    public async Task TrimAsync(long below, CancellationToken cancellationToken)
    {
        var length = await LengthAsync(cancellationToken).ConfigureAwait(false);
        if (below > length)
            throw new ArgumentOutOfRangeException(
                nameof(below),
                below,
                $"Log '{name}' has {length} slots: what is undecided cannot be trimmed."
            );
        await _slots.TrimAsync(below - EntryWindow.DefaultSlots, cancellationToken).ConfigureAwait(false);
    }

    public ValueTask DisposeAsync() => _driver.DisposeAsync();

    private Task<LogDriver> DriverAsync(CancellationToken cancellationToken) =>
        _driver.GetAsync(driver => driver.Broken is null, cancellationToken);

    private async Task WaitForMoreAsync(LogDriver driver, long next, CancellationToken cancellationToken)
    {
        try
        {
            await driver.WaitUntilAsync(next, cancellationToken).ConfigureAwait(false);
        }
        catch (LogTrimmedException)
        {
            // The driver fell behind. A new driver begins further on, and then the reader finds out whether its slots still exist.
            ObjectDisposedException.ThrowIf(_driver.IsDisposed, this);
        }
    }

    /// <summary>Repeats a call of a tail, which outlasts every failure but not the loss of its slots.</summary>
    private Task<TResult> WaitOutAsync<TResult>(Func<CancellationToken, Task<TResult>> call, CancellationToken cancellationToken) =>
        RegisterRetry.UntilKnownAsync(call, time, cancellationToken, exception =>
            exception is RegisterException or TimeoutException or OrleansException && !_driver.IsDisposed
        );

    /// <summary>The entries of a slot; null if there are none. Bytes that are no JSON, such as a machine's marks, are no entries.</summary>
    private LogSlot<T>? Read(AppliedSlot applied)
    {
        var entries = new List<T>();
        foreach (var entry in applied.Fresh)
            try
            {
                entries.Add(json.Read(entry.Payload.Span));
            }
            catch (Exception exception) when (TolerantJson.IsUnreadable(exception))
            {
                if (TolerantJson.TryRead<JsonElement>(entry.Payload.Span, ReflectedJson.Default, out _))
                    throw new JsonException(
                        $"Log '{name}': an entry in slot {applied.Slot} is no {typeof(T)}. Deploy a class that reads it, or read the "
                            + $"log as {nameof(JsonElement)}. {exception.Message}",
                        exception
                    );
            }
        return entries.Count > 0 ? new LogSlot<T>(applied.Slot, entries) : null;
    }
}
