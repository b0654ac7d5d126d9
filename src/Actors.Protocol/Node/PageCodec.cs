using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>The binary form of a <see cref="StorePage"/>, version 1: version, the key up to which it reaches or none, total, count, then
/// the key and state of each register as in <see cref="PaxosCodec"/>. Only a page of a generation above 0 has version 2, in which the
/// generation and its list follow the version.</summary>
internal static class PageCodec
{
    private const byte Version = 1,
        VersionWithGeneration = 2;
    private const byte End = 0,
        More = 1;
    private const int RegisterBytesMin = 3,
        OverheadBytes = 72;

    /// <summary>About how many bytes a register takes, with its ballots, id and content type.</summary>
    public static int SizeOf(KeyValuePair<RegisterKey, AcceptorState> register) =>
        register.Key.Value.Length + register.Value.ValueBytes + OverheadBytes;

    /// <summary>Writes a page.</summary>
    public static byte[] Encode(StorePage page)
    {
        var output = WireBuffer.Take(page.Registers.Sum(SizeOf) + 1024);
        WriteHeader(output, page, page.Registers.Count);
        foreach (var (key, state) in page.Registers)
        {
            PaxosCodec.Write(output, key);
            PaxosCodec.Write(output, state);
        }
        return WireBuffer.Finish(output);
    }

    /// <summary>Writes a page whose registers are already encoded.</summary>
    public static byte[] Encode(StorePage header, int count, ReadOnlySpan<byte> rows)
    {
        var output = new ArrayBufferWriter<byte>();
        WriteHeader(output, header, count);
        return [.. output.WrittenSpan, .. rows];
    }

    /// <exception cref="InvalidDataException">Not a page of these versions.</exception>
    public static StorePage Decode(ReadOnlySpan<byte> bytes)
    {
        var header = DecodeHeader(bytes, out var count, out var rows);
        var input = new WireReader(rows);
        // A forged count must not make the reader allocate more than the input can hold.
        if (count > input.Left / RegisterBytesMin)
            throw new InvalidDataException($"A page says that it has {count} registers, and has {input.Left} bytes left.");
        var registers = new KeyValuePair<RegisterKey, AcceptorState>[count];
        for (var i = 0; i < registers.Length; i++)
            registers[i] = new(PaxosCodec.ReadKey(ref input), PaxosCodec.ReadState(ref input));
        if (!input.AtEnd)
            throw new InvalidDataException($"{input.Left} bytes follow the end of a page.");
        return header with { Registers = registers };
    }

    /// <summary>Reads a page without its registers, and returns their count and their bytes.</summary>
    /// <inheritdoc cref="Decode" path="/exception"/>
    public static StorePage DecodeHeader(ReadOnlySpan<byte> bytes, out long count, out ReadOnlySpan<byte> rows)
    {
        var input = new WireReader(bytes);
        var (generation, list) = input.ReadByte() switch
        {
            Version => (0L, null),
            VersionWithGeneration => (input.ReadNumber(), PaxosCodec.ReadState(ref input).Chosen),
            var version => throw new InvalidDataException(
                $"Expected version {Version} or {VersionWithGeneration} of pages, found {version}."
            ),
        };
        RegisterKey? upto = input.ReadByte() switch
        {
            End => null,
            More => PaxosCodec.ReadKey(ref input),
            var mark => throw new InvalidDataException($"Unknown mark of what follows a page: {mark}."),
        };
        (var total, count) = (input.ReadNumber(), input.ReadNumber());
        rows = bytes[^input.Left..];
        return new StorePage([], upto, total) { Generation = generation, LastPurge = list };
    }

    private static void WriteHeader(ArrayBufferWriter<byte> output, StorePage page, int count)
    {
        output.WriteByte(page.Generation == 0 ? Version : VersionWithGeneration);
        if (page.Generation > 0)
        {
            output.WriteNumber(page.Generation);
            PaxosCodec.Write(output, AcceptorState.Initial with { Chosen = page.LastPurge });
        }
        output.WriteByte(page.Upto is null ? End : More);
        if (page.Upto is { } upto)
            PaxosCodec.Write(output, upto);
        output.WriteNumber(page.Total);
        output.WriteNumber(count);
    }
}
