using System.Text;

namespace Actors.Protocol.Register;

/// <summary>Reads what <see cref="WireWriter"/> wrote. It trusts no input: it checks every length before it uses it.</summary>
internal ref struct WireReader(ReadOnlySpan<byte> input)
{
    private ReadOnlySpan<byte> _rest = input;

    /// <summary>A proposal that the input probably has. If it does, <see cref="PaxosCodec.ReadProposal"/> returns this object and makes no
    /// copy of its value.</summary>
    public Proposal? Expected { get; init; }

    /// <summary>The content type of the last proposal that was read. The next one mostly has the same, and shares the string.</summary>
    public string? LastContentType { get; set; }

    /// <summary>Whether everything has been read.</summary>
    public readonly bool AtEnd => Left == 0;

    /// <summary>The number of bytes that have not been read.</summary>
    public readonly int Left => _rest.Length;

    /// <summary>One byte.</summary>
    /// <exception cref="InvalidDataException">Nothing is left.</exception>
    public byte ReadByte() => ReadExactly(1)[0];

    /// <summary>A number of 0 or more.</summary>
    public long ReadNumber()
    {
        long value = 0;
        for (var shift = 0; shift < 63; shift += 7)
        {
            var next = ReadByte();
            value |= (long)(next & 0x7f) << shift;
            if ((next & 0x80) == 0)
                return value;
        }
        throw new InvalidDataException("A number is longer than 63 bits.");
    }

    /// <summary>Bytes that follow their length.</summary>
    /// <exception cref="InvalidDataException">There are more bytes than allowed, or fewer than announced.</exception>
    public ReadOnlySpan<byte> ReadBytes(int maxLength)
    {
        var length = ReadNumber();
        if (length > maxLength)
            throw new InvalidDataException($"A field has {length} bytes; at most {maxLength} are allowed.");
        return ReadExactly((int)length);
    }

    /// <summary>Text that follows its length in bytes.</summary>
    /// <param name="maxBytes">The most bytes that it may have.</param>
    /// <param name="usual">An ASCII text that is expected often: no new string is made for it.</param>
    /// <exception cref="InvalidDataException">The text is too long, incomplete, or not well-formed UTF-8.</exception>
    public string ReadText(int maxBytes, string usual = "")
    {
        var bytes = ReadBytes(maxBytes);
        if (Ascii.Equals(bytes, usual))
            return usual;
        try
        {
            return StrictUtf8.Encoding.GetString(bytes);
        }
        catch (ArgumentException illFormed)
        {
            throw new InvalidDataException("A text is not well-formed UTF-8.", illFormed);
        }
    }

    /// <summary>A given number of bytes, without a length before them.</summary>
    /// <exception cref="InvalidDataException">Fewer bytes are left.</exception>
    public ReadOnlySpan<byte> ReadExactly(int length)
    {
        if (length > _rest.Length)
            throw new InvalidDataException($"{length} bytes expected, {_rest.Length} left.");
        var bytes = _rest[..length];
        _rest = _rest[length..];
        return bytes;
    }
}
