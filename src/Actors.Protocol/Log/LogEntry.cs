namespace Actors.Protocol.Log;

/// <summary>An entry that a caller appends to a log.</summary>
/// <param name="payload">Its bytes, at most <see cref="SlotBatch.BytesMax"/>; must not be changed afterwards.</param>
internal sealed class LogEntry(EntryId id, ReadOnlyMemory<byte> payload)
{
    /// <summary>Its id.</summary>
    public EntryId Id => id;

    /// <summary>Its bytes, at most <see cref="SlotBatch.BytesMax"/>.</summary>
    public ReadOnlyMemory<byte> Payload => payload;

    /// <inheritdoc/>
    public override string ToString() => $"{id}, {payload.Length} bytes";
}

/// <summary>Names one entry of a log. A caller that repeats an append under the same id appends nothing new, on any node and however late:
/// the id tells since when it has been in use, so the log never takes an old id for a new one.</summary>
/// <param name="Value">Unique to the entry. Two ids with the same value name the same entry.</param>
/// <param name="Since">A slot below which all were decided when the id was first used, 0 or more. The entry is in no earlier slot.</param>
/// <exception cref="ArgumentOutOfRangeException"><paramref name="Since"/> is negative.</exception>
public readonly record struct EntryId(Guid Value, long Since)
{
    /// <summary>A slot below which all were decided when the id was first used, 0 or more.</summary>
    public long Since
    {
        get;
        init => field = Checked(value);
    } = Checked(Since);

    /// <inheritdoc/>
    public override string ToString() => $"{Value:D} since slot {Since}";

    private static long Checked(long since) =>
        since >= 0 ? since : throw new ArgumentOutOfRangeException(nameof(Since), since, "Slots are numbered from 0.");
}
