using System.Runtime.CompilerServices;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Streaming.Queues;

/// <summary>
/// The last slots of a queue, which a trim spares because their entries may still be repeated (<see cref="QueueLog.Window"/>). Only further
/// slots make the ids of these entries expire. So to erase them, the log is padded with entries that readers of all releases skip.
/// </summary>
/// <remarks>All calls throw a <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class QueueTail(LogSlots slots, QueueLog log, TimeProvider time)
{
    private const int PacedSlots = 32;

    /// <summary>A whole window takes two seconds or more. A faster log would make the ids of events expire on their way.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(64);

    /// <summary>Neither events nor failures begin with this byte.</summary>
    private static readonly byte[] Padding = [0];

    /// <summary>The last slot that has more than padding; null if all of these are trimmed.</summary>
    public async Task<long?> FindLastAsync(CancellationToken cancellationToken) =>
        await FindLastAsync(await slots.FindEndAsync(log.Known, cancellationToken).ConfigureAwait(false), cancellationToken)
            .ConfigureAwait(false);

    /// <summary>The same below a slot.</summary>
    public async Task<long?> FindLastAsync(long below, CancellationToken cancellationToken)
    {
        await foreach (var (slot, batch) in ReadBackAsync(0, below, cancellationToken).ConfigureAwait(false))
            if (batch.Entries.Any(static entry => !entry.Payload.Span.SequenceEqual(Padding)))
                return slot;
        return null;
    }

    /// <summary>The first slot that a reader needs to judge the entries of some slots.</summary>
    public async Task<long> FindNeededAsync(long from, long end, CancellationToken cancellationToken)
    {
        var needed = from;
        await foreach (var (_, batch) in ReadBackAsync(from, end, cancellationToken).ConfigureAwait(false))
            needed = batch.Entries.Select(QueueReader.EarliestOf).Append(needed).Min();
        return Math.Max(needed, from - QueueLog.Window);
    }

    /// <summary>The slot behind the last entry that may repeat a trimmed one.</summary>
    /// <param name="floor">The first slot that is not trimmed.</param>
    /// <param name="end">All slots before it are decided.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<long> FindReadableAsync(long floor, long end, CancellationToken cancellationToken)
    {
        var window = ReadBackAsync(floor, Math.Min(end, floor + QueueLog.Window), cancellationToken);
        await foreach (var (slot, batch) in window.ConfigureAwait(false))
            if (batch.Entries.Any(entry => QueueReader.EarliestOf(entry) < floor))
                return slot + 1;
        return floor;
    }

    /// <summary>Appends until all slots below one are decided. Events share these slots.</summary>
    public async Task PadAsync(long end, CancellationToken cancellationToken)
    {
        var pause = Task.CompletedTask;
        for (var count = 0; await log.NextAsync(cancellationToken).ConfigureAwait(false) < end; count++)
        {
            if (count % PacedSlots == 0)
            {
                await pause.ConfigureAwait(false);
                pause = Task.Delay(Pace, time, cancellationToken);
            }
            await log.AppendAsync(Padding).ConfigureAwait(false);
        }
    }

    /// <inheritdoc cref="LogSlots.TrimAsync"/>
    public Task<int> TrimAsync(long below, CancellationToken cancellationToken) => slots.TrimAsync(below, cancellationToken);

    /// <summary>Decided slots from the last one down, as far as they are not trimmed.</summary>
    private async IAsyncEnumerable<(long Slot, SlotBatch Batch)> ReadBackAsync(
        long from,
        long end,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        while (end > from)
        {
            var block = Enumerable.Range(1, (int)Math.Min(QueueReader.BlockMax, end - from)).Select(back => end - back).ToArray();
            foreach (var winner in await slots.ReadAsync(block, cancellationToken).ConfigureAwait(false))
            {
                if (winner == TrimmedSlot.Proposal)
                    yield break;
                end--;
                yield return winner is null
                    ? throw new UnknownOutcomeException($"Queue '{slots.Name}': slot {end} is not decided.")
                    : (end, SlotBatch.Decode(winner.Value));
            }
        }
    }
}
