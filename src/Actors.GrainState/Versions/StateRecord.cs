using System.Buffers.Binary;
using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// The values in the log of a state. A version is a state, or says that the state was cleared. A state that does not fit into a register
/// has parts, each in a slot of its own; the list of these slots comes last and is the version.
/// </summary>
internal static class StateRecord
{
    /// <summary>The most bytes of a part: 60 KiB.</summary>
    public const int PartBytesMax = RegisterValue.PartBytes;

    private const string StateType = "application/vnd.actors.grain-state",
        ClearedType = "application/vnd.actors.grain-state-cleared";

    // Version 0.2.0 takes every value of another type for a missing state, and would write over it. So parts and lists have the type of
    // states, and begin with bytes that its serializers cannot read.
    private static readonly byte[] PartMark = [0xff, .. "part of a grain state"u8],
        ListMark = [0xff, .. "parts of a grain state"u8];

    private static readonly byte[] BeforeFirstPlace = [.. ListMark, .. "{\"Places\":["u8];

    /// <summary>Says that the state was cleared.</summary>
    public static RegisterValue Cleared { get; } = new(ReadOnlyMemory<byte>.Empty, ClearedType);

    /// <summary>Says that the state was cleared, and that its log must not be purged.</summary>
    public static RegisterValue Kept { get; } = new("kept"u8.ToArray(), ClearedType);

    /// <summary>Follows the version that has cleared a state, and ends its log if the <see cref="PurgeList"/> of a generation has it.
    /// Otherwise it only says once more that the state was cleared.</summary>
    public static RegisterValue Closed(long generation)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, generation);
        return new(bytes, ClearedType);
    }

    /// <summary>The generation in a version that is <see cref="Closed"/>; null for any other.</summary>
    public static long? GenerationOf(Proposal? version) =>
        version?.Value is { ContentType: ClearedType, Bytes: { Length: sizeof(long) } bytes }
        && BinaryPrimitives.ReadInt64BigEndian(bytes.Span) is > 0 and <= SlotKey.SlotMax and var generation
            ? generation
            : null;

    /// <summary>A register of a backup as a restored cluster must have it. That begins in generation 0, so no log stays closed for a later
    /// one: its writers would ask in a generation that no node reaches.</summary>
    public static KeyValuePair<RegisterKey, AcceptorState> Restored(KeyValuePair<RegisterKey, AcceptorState> register) =>
        PurgeList.Covers(register.Key) && register.Value.Chosen is { } winner && GenerationOf(winner) is not null
            ? new(register.Key, register.Value with { Chosen = winner with { Value = Cleared } })
            : register;

    /// <summary>Whether a log that ends with this version may be purged.</summary>
    public static bool MayBePurged(Proposal? version) => version?.Value.ContentType == ClearedType && !Kept.Equals(version.Value);

    /// <summary>Whether a version has a state.</summary>
    public static bool IsState([NotNullWhen(true)] Proposal? version) => version?.Value.ContentType == StateType;

    /// <summary>Whether a value belongs to the log of a state. An application's own log may have such a name too.</summary>
    public static bool IsRecord([NotNullWhen(true)] Proposal? value) =>
        value?.Value.ContentType.StartsWith(StateType, StringComparison.Ordinal) == true;

    /// <summary>The version for a state; null if the state needs parts.</summary>
    public static RegisterValue? Whole(ReadOnlyMemory<byte> state) =>
        state.Length > RegisterValue.MaxBytes || Begins(state, PartMark) || Begins(state, ListMark) ? null : new(state, StateType);

    /// <summary>A part of a state.</summary>
    /// <param name="version">The slot of the last version before it; -1 for none.</param>
    /// <param name="bytes">At most <see cref="PartBytesMax"/>.</param>
    public static RegisterValue Part(long version, ReadOnlyMemory<byte> bytes)
    {
        var value = new byte[PartMark.Length + sizeof(long) + bytes.Length];
        PartMark.CopyTo(value, 0);
        BinaryPrimitives.WriteInt64BigEndian(value.AsSpan(PartMark.Length), version);
        bytes.CopyTo(value.AsMemory(PartMark.Length + sizeof(long)));
        return new(value, StateType);
    }

    /// <summary>Whether a value is a part, and the slot of the last version before it.</summary>
    public static bool IsPart(Proposal winner, out long version)
    {
        var bytes = winner.Value.Bytes;
        var isPart = IsState(winner) && Begins(bytes, PartMark) && bytes.Length >= PartMark.Length + sizeof(long);
        version = isPart ? BinaryPrimitives.ReadInt64BigEndian(bytes.Span[PartMark.Length..]) : -1;
        return isPart;
    }

    /// <summary>The bytes in a part; null if the value is no part.</summary>
    public static ReadOnlyMemory<byte>? BytesOf(Proposal part) =>
        // A mere null would become empty memory.
        IsPart(part, out _) ? part.Value.Bytes[(PartMark.Length + sizeof(long))..] : default(ReadOnlyMemory<byte>?);

    /// <summary>The version for a state with parts.</summary>
    public static RegisterValue List(StateParts parts) =>
        new((byte[])[.. ListMark, .. JsonSerializer.SerializeToUtf8Bytes(parts, ReflectedJson.Default)], StateType);

    /// <summary>The parts of a state; null if it has none.</summary>
    public static StateParts? PartsOf(RegisterValue version) =>
        version.ContentType == StateType
        && Begins(version.Bytes, ListMark)
        && TolerantJson.TryRead<StateParts>(version.Bytes.Span[ListMark.Length..], ReflectedJson.Default, out var parts)
            ? parts
            : null;

    /// <summary>The first slot that the version in a slot needs: that of its first part, or its own. The start of the value
    /// suffices, as the sweep reads it.</summary>
    public static long FirstSlotOf(RegisterValue version, long slot) =>
        version.ContentType == StateType
        && Begins(version.Bytes, BeforeFirstPlace)
        && Utf8Parser.TryParse(version.Bytes.Span[BeforeFirstPlace.Length..], out long first, out _)
            ? first
            : slot;

    private static bool Begins(ReadOnlyMemory<byte> bytes, byte[] mark) => bytes.Span.StartsWith(mark);
}

/// <summary>Where a state is that does not fit into a register.</summary>
/// <param name="Places">The slots of its parts, in order.</param>
/// <param name="Sha256">The hash of all parts together.</param>
internal sealed record StateParts(long[] Places, string Sha256)
{
    /// <summary>The state in some blocks; null if they have another hash.</summary>
    public byte[]? Join(ReadOnlyMemory<byte>[] blocks)
    {
        var (state, at) = (GC.AllocateUninitializedArray<byte>(blocks.Sum(block => block.Length)), 0);
        foreach (var block in blocks)
        {
            block.CopyTo(state.AsMemory(at));
            at += block.Length;
        }
        return Blocks.Sha256Of(new(state)) == Sha256 ? state : null;
    }
}
