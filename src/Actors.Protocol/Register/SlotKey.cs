using System.Globalization;
using System.Text;

namespace Actors.Protocol.Register;

/// <summary>A register that is a slot of a log: <c>log/{name}/{slot}</c>. The slot has 16 digits, so the keys of a log are adjacent and in
/// order. Only slots can be forgotten, and only all slots of a log below one: see <see cref="Trim"/>.</summary>
public readonly record struct SlotKey
{
    /// <summary>The greatest length of <see cref="Log"/> in UTF-8 bytes: 491.</summary>
    public const int LogBytesMax = RegisterKey.MaxBytes - 21;

    /// <summary>The highest slot: 16 digits.</summary>
    public const long SlotMax = 9_999_999_999_999_999;

    private const string Prefix = KeySpace.Log,
        FloorPrefix = KeySpace.LogFloor;

    /// <summary>How many digits a slot has in its key.</summary>
    internal const int Digits = 16;

    /// <param name="log">The name of the log: 1 to <see cref="LogBytesMax"/> bytes of UTF-8.</param>
    /// <param name="slot">0 to <see cref="SlotMax"/>.</param>
    /// <exception cref="ArgumentException">An argument is out of its range, or the name is not well-formed Unicode.</exception>
    public SlotKey(string log, long slot)
    {
        ArgumentException.ThrowIfNullOrEmpty(log);
        ArgumentOutOfRangeException.ThrowIfNegative(slot);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(slot, SlotMax);
        if (WellFormed.Problem("The name of a log", log) is { } problem)
            throw new ArgumentException(problem, nameof(log));
        if (Encoding.UTF8.GetByteCount(log) is > LogBytesMax and var bytes)
            throw new ArgumentException($"The name of a log has at most {LogBytesMax} bytes of UTF-8; this one has {bytes}.", nameof(log));
        (Log, Slot) = (log, slot);
    }

    /// <summary>The log.</summary>
    public string Log { get; }

    /// <summary>The position in the log, 0 for the first.</summary>
    public long Slot { get; }

    /// <summary>The life of the log in which a write or trim is meant: see <see cref="PurgeList"/>. Null if the caller knows of no
    /// lives.</summary>
    internal long? Generation { get; init; }

    /// <summary>The register.</summary>
    public RegisterKey Key => new(string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Log}/{Slot:D16}"));

    /// <summary>The key of a local record, only in a node's own store: the slot below which it has forgotten the log. No
    /// acceptor votes on it.</summary>
    public RegisterKey FloorKey => new(FloorPrefix + Log);

    /// <summary>Reads a slot from a key; false if the register is no slot.</summary>
    public static bool TryParse(RegisterKey key, out SlotKey slot)
    {
        var isSlot = TrySplit(key, out var log, out var number);
        slot = isSlot ? new SlotKey(log.ToString(), number) : default;
        return isSlot;
    }

    /// <summary>The same without a new string, for each message to an acceptor.</summary>
    internal static bool TrySplit(RegisterKey key, out ReadOnlySpan<char> log, out long slot)
    {
        log = default;
        slot = 0;
        var name = key.Value;
        var digits = name.Length - Digits;
        if (digits <= Prefix.Length + 1 || name[digits - 1] != '/' || !name.StartsWith(Prefix, StringComparison.Ordinal))
            return false;
        if (name.AsSpan(digits).ContainsAnyExceptInRange('0', '9'))
            return false;
        log = name.AsSpan()[Prefix.Length..(digits - 1)];
        foreach (var digit in name.AsSpan(digits))
            slot = (10 * slot) + (digit - '0');
        return true;
    }

    /// <summary>The slot before a slot of a grain's state; null for the first slot, and for any other register.</summary>
    internal static SlotKey? StateSlotBefore(RegisterKey key) =>
        PurgeList.TrySplitState(key, out var log, out var slot) && slot > 0 ? new(log.ToString(), slot.Value - 1) : null;

    /// <summary>Whether a register is a slot below the floor of its log, among some floors by the names of their logs.</summary>
    internal static bool IsBelow(Dictionary<string, long> floors, RegisterKey key) =>
        TrySplit(key, out var log, out var slot)
        && floors.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(log, out var floor)
        && slot < floor;

    /// <summary>Whether two keys of slots name the same log.</summary>
    internal static bool AreOfOneLog(RegisterKey one, RegisterKey other) =>
        one.Value.AsSpan()[..^Digits].SequenceEqual(other.Value.AsSpan()[..^Digits]);

    /// <summary>Whether two keys in UTF-8 differ at most in the digits of a slot.</summary>
    internal static bool AreOfOneLog(ReadOnlySpan<byte> one, ReadOnlySpan<byte> other) =>
        one.Length == other.Length && one.Length > Digits && one[..^Digits].SequenceEqual(other[..^Digits]);

    /// <summary>The registers of all later slots, in order.</summary>
    internal IEnumerable<RegisterKey> Later()
    {
        for (var later = Slot + 1; later <= SlotMax; later++)
            yield return new SlotKey(Log, later).Key;
    }

    /// <summary>Makes the UTF-8 of the key of a slot that of another slot of the same log.</summary>
    internal static void Renumber(Span<byte> key, long slot) => slot.TryFormat(key[^Digits..], out _, "D16", CultureInfo.InvariantCulture);

    /// <summary>Whether a register is in a log that an activation reads: of a grain's state, its fence or its journal.</summary>
    internal static bool IsOfGrain(RegisterKey key) =>
        key.Value.StartsWith(Prefix + GrainLogKinds.States, StringComparison.Ordinal)
        || key.Value.StartsWith(Prefix + GrainLogKinds.Fences, StringComparison.Ordinal)
        || key.Value.StartsWith(Prefix + GrainLogKinds.Journals, StringComparison.Ordinal);

    /// <summary>Whether a key is a <see cref="FloorKey"/>.</summary>
    public static bool IsFloor(RegisterKey key) => key.Value.StartsWith(FloorPrefix, StringComparison.Ordinal);

    /// <inheritdoc/>
    public override string ToString() => $"slot {Slot} of log '{Log}'";
}
