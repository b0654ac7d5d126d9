using Actors.Dashboard.Values;
using Actors.Operations;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Dashboard.Logs;

/// <summary>Some slots of any log as they are stored, also of queues and snapshots, whose entries are no JSON.</summary>
/// <param name="Slots">The newest first, each with a line for each entry.</param>
/// <param name="IsTrimmed">Whether the slots before these were trimmed.</param>
internal sealed record StoredSlots(IReadOnlyList<(long Slot, IReadOnlyList<string> Lines)> Slots, bool IsTrimmed)
{
    private const int SlotsMax = 20,
        EntriesMax = 20;

    /// <summary>Reads the last slots below one.</summary>
    public static async Task<StoredSlots> ReadAsync(IRegisters registers, string name, long before, CancellationToken cancellationToken)
    {
        var log = new Log.LogSlots(registers, name);
        var end = Math.Clamp(before, 0, await log.FindEndAsync(0, cancellationToken));
        var slots = Enumerable.Range(1, (int)Math.Min(SlotsMax, end)).Select(back => end - back).ToList();
        var winners = await log.ReadAsync(slots, cancellationToken);
        var kept = slots.Zip(winners).TakeWhile(each => each.Second != TrimmedSlot.Proposal);
        return new([.. kept.Select(each => (each.First, LinesOf(each.Second?.Value)))], winners.Contains(TrimmedSlot.Proposal));
    }

    private static IReadOnlyList<string> LinesOf(RegisterValue? value) =>
        value is null ? ["(undecided)"]
        : !SlotBatch.IsBatch(value) ? [$"{Amounts.Of(value.Bytes.Length, "byte")}: {ShownText.Preview(value.Bytes.Span)}"]
        : SlotBatch.Decode(value).Entries is not [_, ..] entries ? ["(no entries)"]
        :
        [
            .. entries.Take(EntriesMax).Select(entry => ShownText.Preview(entry.Payload.Span)),
            .. entries.Skip(EntriesMax).Take(1).Select(_ => $"({entries.Count - EntriesMax} more)"),
        ];
}
