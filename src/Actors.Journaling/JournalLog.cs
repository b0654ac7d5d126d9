using System.Buffers;
using Actors.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.Journaling;

/// <summary>
/// The content of one journal, in a log of its own. A writer proposes each record for the slot after the last one that it knows. If another
/// writer has that slot, this one is refused, and must read the journal again.
/// </summary>
/// <param name="slots">The log.</param>
/// <param name="stopping">Fires when the silo begins to stop.</param>
internal sealed class JournalLog(LogSlots slots, TimeProvider time, CancellationToken stopping)
{
    private const int SlotsMin = 256;

    private readonly AppendCursor _cursor = new(slots.Name, (key, own, ended) =>
        JournalRetry.UntilKnownAsync(token => slots.DecideAsync(key, own, token), time, stopping, ended)
    );
    private long _start;
    private int _snapshotSlots = 1;

    /// <summary>The format of the content; null if there is none.</summary>
    public string? FormatKey { get; private set; }

    /// <summary>Whether the journal is so much longer than its first write that it should be replaced.</summary>
    public bool IsLong => _cursor.Next - _start > Math.Max(SlotsMin, 2 * _snapshotSlots);

    /// <summary>Whether the last record that this object has proposed has an unknown outcome.</summary>
    public bool HasOpenWrite { get; private set; }

    /// <summary>Finds the end of the journal.</summary>
    /// <returns>False if the journal was deleted.</returns>
    public async Task<bool> OpenAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var known = _cursor.Next;
            _cursor.Next = await UntilKnownAsync(token => slots.FindGaplessEndAsync(known, token), cancellationToken).ConfigureAwait(false);
            if (_cursor.Next == 0)
                return true;
            var last = await UntilKnownAsync(token => slots.ReadAsync(_cursor.Next - 1, token), cancellationToken).ConfigureAwait(false);
            if (last != TrimmedSlot.Proposal)
            {
                var record = JournalRecord.Decode(last!.Value);
                (_start, FormatKey) = (record.Start, record.FormatKey);
                return record.Kind != JournalRecordKind.End;
            }
            // Either the content was replaced meanwhile, and the journal is longer now. Or it was deleted and trimmed as a whole.
            if (_cursor.Next == known)
                return false;
        }
    }

    /// <summary>Gets the slot after the end decided, so that no write that has ended with an unknown outcome wins it later. Open the
    /// journal again afterwards.</summary>
    public Task SettleAsync(string formatKey, CancellationToken cancellationToken)
    {
        var seal = new Proposal(
            ProposalId.New(),
            new JournalRecord(JournalRecordKind.Part, _start, 0, FormatKey ?? formatKey, default).Encode()
        );
        return UntilKnownAsync(token => slots.DecideAsync(_cursor.Next, seal, token), cancellationToken);
    }

    /// <summary>The content in order.</summary>
    /// <returns>Null if another writer has replaced or deleted it meanwhile.</returns>
    public async Task<IReadOnlyList<ReadOnlyMemory<byte>>?> ReadAsync(CancellationToken cancellationToken)
    {
        var (content, parts) = (new List<ReadOnlyMemory<byte>>(), new List<ReadOnlyMemory<byte>>());
        for (var from = _start; from < _cursor.Next; from += LogSlots.BlockMax)
        {
            var block = Enumerable.Range(0, (int)Math.Min(LogSlots.BlockMax, _cursor.Next - from)).Select(i => from + i).ToArray();
            foreach (var winner in await UntilKnownAsync(token => slots.ReadAsync(block, token), cancellationToken).ConfigureAwait(false))
            {
                if (winner is null || winner == TrimmedSlot.Proposal)
                    return null;
                var record = JournalRecord.Decode(winner.Value);
                parts.Add(record.Bytes);
                if (record.Kind == JournalRecordKind.Part)
                    continue;
                // Earlier parts are those of a writer that stopped before its last record.
                if (content.Count == 0)
                    _snapshotSlots = record.Parts + 1;
                content.AddRange(parts.TakeLast(record.Parts + 1));
                parts.Clear();
            }
        }
        return content;
    }

    /// <summary>Adds to the content, all of it or nothing.</summary>
    /// <exception cref="InconsistentStateException">Another writer was first.</exception>
    public Task AppendAsync(ReadOnlySequence<byte> value, string formatKey, CancellationToken cancellationToken) =>
        WriteAsync(value, formatKey, start: null, cancellationToken);

    /// <summary>Replaces the content, all of it or nothing.</summary>
    /// <inheritdoc cref="AppendAsync"/>
    public async Task ReplaceAsync(ReadOnlySequence<byte> value, string formatKey, CancellationToken cancellationToken)
    {
        var start = _cursor.Next;
        await WriteAsync(value, formatKey, start, cancellationToken).ConfigureAwait(false);
        _snapshotSlots = (int)(_cursor.Next - start);
        Trim(start);
    }

    /// <summary>Ends the journal. No writer can add to it from then on.</summary>
    /// <inheritdoc cref="AppendAsync"/>
    public async Task EndAsync(CancellationToken cancellationToken)
    {
        await ProposeAsync(new JournalRecord(JournalRecordKind.End, _cursor.Next, 0, "", default), cancellationToken).ConfigureAwait(false);
        Trim(_cursor.Next);
    }

    private async Task WriteAsync(ReadOnlySequence<byte> value, string formatKey, long? start, CancellationToken cancellationToken)
    {
        var parts = 0;
        for (; value.Length > JournalRecord.BytesMax; parts++)
        {
            var part = value.Slice(0, JournalRecord.BytesMax).ToArray();
            await ProposeAsync(new JournalRecord(JournalRecordKind.Part, _start, parts, FormatKey ?? formatKey, part), cancellationToken)
                .ConfigureAwait(false);
            value = value.Slice(JournalRecord.BytesMax);
        }
        await ProposeAsync(
                new JournalRecord(JournalRecordKind.Write, start ?? _start, parts, formatKey, value.ToArray()),
                cancellationToken
            )
            .ConfigureAwait(false);
        (_start, FormatKey) = (start ?? _start, formatKey);
    }

    private Task<Proposal?> ProposeAsync(JournalRecord record, CancellationToken cancellationToken) =>
        _cursor.AppendAsync(
            propose: () =>
            {
                HasOpenWrite = true;
                return new Proposal(ProposalId.New(), record.Encode());
            },
            learn: (own, winner) =>
            {
                HasOpenWrite = false;
                // Orleans may open a shard twice and drop the later copy. Its seal does no harm, except among the parts of a write.
                if (winner != own && !(record.Parts == 0 && IsSeal(winner)))
                    throw new InconsistentStateException(
                        $"Another writer has written slot {_cursor.Next} of {slots.Name}. Read the journal again."
                    );
            },
            cancellationToken: cancellationToken
        );

    private static bool IsSeal(Proposal winner) =>
        winner != TrimmedSlot.Proposal && JournalRecord.Decode(winner.Value) is { Kind: JournalRecordKind.Part, Bytes.IsEmpty: true };

    /// <summary>In the background: only space is lost if it fails, until the next time.</summary>
    private void Trim(long below) =>
        _ = slots
            .TrimAsync(below, CancellationToken.None)
            .ContinueWith(static trim => trim.Exception, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);

    private Task<T> UntilKnownAsync<T>(Func<CancellationToken, Task<T>> call, CancellationToken cancellationToken) =>
        JournalRetry.UntilKnownAsync(call, time, stopping, cancellationToken);
}
