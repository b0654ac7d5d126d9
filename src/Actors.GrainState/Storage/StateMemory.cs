using System.Collections.Concurrent;
using System.Security.Cryptography;
using Actors.GrainState.Json;
using Actors.GrainState.Versions;

namespace Actors.GrainState.Storage;

/// <summary>Bounds the bytes of the large states that a silo writes and reads. Admission counts such a state as one part, so dozens
/// would run at once.</summary>
/// <remarks>Reads wait after their admission, and writes before it. With one budget, each could wait for the other.</remarks>
/// <param name="memory">The bytes that the process may use.</param>
/// <param name="waitMax">How long a call waits for its share.</param>
internal sealed class StateMemory(long memory, TimeSpan waitMax, TimeProvider time)
{
    private const int LargeAbove = 1024 * 1024,
        OverdraftTimes = 3;

    private readonly ByteBudget _writes = new(memory / 8, waitMax, time),
        _reads = new(memory / 16, waitMax, time);

    /// <summary>Whether the states of a class give the same bytes again. Those with a clock, a random cipher or a reentrant grain may
    /// not.</summary>
    private readonly ConcurrentDictionary<Type, bool> _repeats = new();

    /// <summary>Whether a read of a version may have to wait.</summary>
    public static bool IsLarge(StateVersion version) => BytesOf(version) > LargeAbove;

    /// <summary>Waits until a version may be loaded and decoded.</summary>
    /// <returns>Null for a small state.</returns>
    /// <exception cref="UnknownOutcomeException">The wait is over.</exception>
    public async ValueTask<IDisposable?> BorrowAsync(GrainStateId id, StateVersion version) =>
        IsLarge(version) ? await _reads.BorrowAsync(BytesOf(version)).ConfigureAwait(false) ?? throw MemoryShortage.Of(id) : null;

    /// <summary>Waits until a state may be written. Meanwhile only the hash of its bytes is kept, and then it is encoded again, on the
    /// caller's scheduler. So the write stores the state as it was at the call, or nothing.</summary>
    /// <inheritdoc cref="BorrowAsync(GrainStateId, StateVersion)"/>
    public ValueTask<IDisposable?> BorrowAsync<T>(EncodedState<T> state) =>
        state.Bytes.Length <= LargeAbove ? default
        : _writes.TryBorrow(state.Bytes.Length) is { } loan ? new(loan)
        : new(WaitAsync(state));

    private async Task<IDisposable?> WaitAsync<T>(EncodedState<T> state)
    {
        var (bytes, hash) = (state.Bytes.Length, SHA256.HashData(state.Bytes.Span));
        if (!_repeats.TryGetValue(typeof(T), out var repeats))
        {
            // The thread may wait for its turn to encode.
            state.Bytes = default;
            state.Bytes = state.EncodeAgain();
            repeats = _repeats.GetOrAdd(typeof(T), IsSame(state.Bytes, hash));
        }
        if (!repeats)
            return (state.Bytes.IsEmpty ? null : _writes.TryOverdraw(bytes, OverdraftTimes)) ?? throw MemoryShortage.Of(state.Id);
        state.Bytes = default;
        var loan = await _writes.BorrowAsync(bytes).ConfigureAwait(true) ?? throw MemoryShortage.Of(state.Id);
        try
        {
            state.Bytes = state.EncodeAgain();
            if (IsSame(state.Bytes, hash))
                return loan;
            _repeats[typeof(T)] = false;
            throw MemoryShortage.Of(state.Id);
        }
        catch
        {
            loan.Dispose();
            throw;
        }
    }

    private static int BytesOf(StateVersion version) =>
        StateRecord.IsState(version.Record) && StateRecord.PartsOf(version.Record.Value) is { } parts
            ? parts.Places.Length * StateRecord.PartBytesMax
            : 0;

    private static bool IsSame(ReadOnlyMemory<byte> bytes, byte[] hash) => SHA256.HashData(bytes.Span).AsSpan().SequenceEqual(hash);
}
