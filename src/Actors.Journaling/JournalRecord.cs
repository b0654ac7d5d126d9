using System.Buffers.Binary;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Journaling;

/// <summary>A slot of a journal.</summary>
/// <param name="Kind">What it holds.</param>
/// <param name="Start">The first slot of the journal's content. A part does not change it: its write may never be completed.</param>
/// <param name="Parts">How many records before this one belong to the same write.</param>
/// <param name="FormatKey">The format of the journal's content, as Orleans names it. A part does not change it either.</param>
/// <param name="Bytes">The content, at most <see cref="BytesMax"/>.</param>
internal sealed record JournalRecord(JournalRecordKind Kind, long Start, int Parts, string FormatKey, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>The most bytes of content in a record: 60 KiB.</summary>
    public const int BytesMax = 60 * 1024;

    private const string TypePrefix = LostSlots.JournalType,
        FormatPrefix = "; format=";

    private const int HeaderLength = sizeof(long) + sizeof(int);

    public RegisterValue Encode()
    {
        var bytes = new byte[HeaderLength + Bytes.Length];
        BinaryPrimitives.WriteInt64BigEndian(bytes, Start);
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(sizeof(long)), Parts);
        Bytes.CopyTo(bytes.AsMemory(HeaderLength));
        return new RegisterValue(bytes, $"{TypePrefix}{Kind.ToString().ToLowerInvariant()}{FormatPrefix}{FormatKey}");
    }

    /// <exception cref="InvalidDataException">The value has a format that this version cannot read.</exception>
    public static JournalRecord Decode(RegisterValue value)
    {
        var type = value.ContentType.Split(FormatPrefix, 2);
        if (
            type.Length != 2
            || !type[0].StartsWith(TypePrefix, StringComparison.Ordinal)
            || !Enum.TryParse(type[0][TypePrefix.Length..], ignoreCase: true, out JournalRecordKind kind)
            || value.Bytes.Length < HeaderLength
        )
            throw new InvalidDataException($"A slot of a journal holds {value}, which is not a journal record.");
        return new JournalRecord(
            kind,
            BinaryPrimitives.ReadInt64BigEndian(value.Bytes.Span),
            BinaryPrimitives.ReadInt32BigEndian(value.Bytes.Span[sizeof(long)..]),
            type[1],
            value.Bytes[HeaderLength..]
        );
    }
}

/// <summary>What a slot of a journal holds. Part of the stored format: the names never change.</summary>
internal enum JournalRecordKind
{
    /// <summary>The beginning of a write that has more bytes than a slot. It counts once the last record of the write is decided.</summary>
    Part,

    /// <summary>A whole write, or the last record of one.</summary>
    Write,

    /// <summary>The journal was deleted here. Nothing follows.</summary>
    End,
}
