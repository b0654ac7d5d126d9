using System.Buffers;
using System.IO.Compression;
using System.Text;

namespace Actors.Protocol.Register;

/// <summary>
/// The logs of cleared states that one <i>generation</i> purges: their slots and floors go, and their slots may be decided anew. So a
/// log has several lives, and each message about it names one, by a generation in which that life was the current one. A cluster begins in
/// generation 0.
/// </summary>
internal static class PurgeList
{
    /// <summary>The log whose slot g - 1 has the list of generation g.</summary>
    public const string Log = "system/purges";

    /// <summary>The most logs in a list. The acceptors answer nothing while they purge them.</summary>
    public const int LogsMax = 2048;

    /// <summary>The time between two lists. A writer that is refused knows its outcome unless two of them were decided meanwhile.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private const string ContentType = "application/vnd.actors.purge-list",
        Slots = KeySpace.Log + Log + "/",
        States = KeySpace.Log + GrainLogKinds.States;
    private const int Quality = 4,
        Window = 22,
        TextBytesMax = LogsMax * (SlotKey.LogBytesMax + 1);

    /// <summary>The list that purges nothing. A writer proposes it to keep its log.</summary>
    public static Proposal Empty { get; } =
        new(new ProposalId(new Guid("c1d7e0b2-6f43-4a58-8e1b-3d9a7c5f2e04")), new RegisterValue(ReadOnlyMemory<byte>.Empty, ContentType));

    /// <summary>The slot with the list of a generation above 0.</summary>
    public static SlotKey SlotOf(long generation) => new(Log, generation - 1);

    /// <inheritdoc cref="SlotOf"/>
    public static RegisterKey KeyOf(long generation) => SlotOf(generation).Key;

    /// <summary>The generation whose list a register has; null for any other register.</summary>
    public static long? GenerationOf(RegisterKey key) =>
        key.Value.StartsWith(Slots, StringComparison.Ordinal) && SlotKey.TrySplit(key, out var log, out var slot) && log is Log
            ? slot + 1
            : null;

    /// <summary>Whether a register is a slot of a log that may be purged: that of a grain's state, or of its long name. Only messages about
    /// those have a generation.</summary>
    public static bool Covers(RegisterKey key) =>
        key.Value.StartsWith(States, StringComparison.Ordinal)
            ? key.Value.AsSpan(States.Length) is var rest && (rest.Count('/') == 3 || rest.StartsWith(GrainLogKinds.Hashed))
            : key.Value.StartsWith(KeySpace.Log + GrainLogKinds.Names, StringComparison.Ordinal);

    /// <summary>Whether a log is that of a grain's state, or of its long name. Its slots are <see cref="Covers">covered</see>.</summary>
    public static bool IsOfState(ReadOnlySpan<char> log) =>
        log.StartsWith(GrainLogKinds.States)
            ? log[GrainLogKinds.States.Length..] is var rest && (rest.Count('/') == 2 || rest.StartsWith(GrainLogKinds.Hashed))
            : log.StartsWith(GrainLogKinds.Names);

    /// <summary>Reads the key of a slot or of the floor of such a log; false for any other key. A floor has no slot.</summary>
    public static bool TrySplitState(RegisterKey key, out ReadOnlySpan<char> log, out long? slot)
    {
        slot = null;
        if (SlotKey.IsFloor(key))
            log = key.Value.AsSpan(KeySpace.LogFloor.Length);
        else if (SlotKey.TrySplit(key, out log, out var number))
            slot = number;
        return IsOfState(log);
    }

    /// <summary>The log of a slot or a floor, if that log may be purged; null for any other key.</summary>
    public static string? LogOf(RegisterKey key) =>
        SlotKey.IsFloor(key) && key.Value[KeySpace.LogFloor.Length..] is var log && IsCovered(log) ? log
        : Covers(key) && SlotKey.TryParse(key, out var slot) ? slot.Log
        : null;

    /// <summary>Whether a value is a list.</summary>
    public static bool Is(RegisterValue value) => value.ContentType == ContentType;

    /// <summary>A list; null if the names do not fit into one.</summary>
    public static RegisterValue? Encode(IReadOnlyCollection<string> logs)
    {
        // The names are percent-encoded, so they have no line break.
        var text = Encoding.UTF8.GetBytes(string.Join('\n', logs));
        var bytes = new byte[RegisterValue.MaxBytes];
        return logs.Count <= LogsMax && BrotliEncoder.TryCompress(text, bytes, out var length, Quality, Window)
            ? new RegisterValue(bytes[..length], ContentType)
            : null;
    }

    /// <summary>The logs in a list, without names that no list may have; null if the value is no list.</summary>
    public static IReadOnlyList<string>? Decode(RegisterValue list)
    {
        if (!Is(list))
            return null;
        var text = ArrayPool<byte>.Shared.Rent(TextBytesMax);
        try
        {
            return BrotliDecoder.TryDecompress(list.Bytes.Span, text.AsSpan(0, TextBytesMax), out var length)
                ? [.. Encoding.UTF8.GetString(text, 0, length).Split('\n').Where(IsCovered)]
                : [];
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(text, clearArray: true);
        }
    }

    private static bool IsCovered(string log) =>
        log is not "" && Encoding.UTF8.GetByteCount(log) <= SlotKey.LogBytesMax && Covers(new SlotKey(log, 0).Key);
}
