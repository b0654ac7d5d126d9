using System.Buffers;
using System.Text;

namespace Actors.Protocol.Register;

/// <summary>The primitives of the binary form: see <see cref="PaxosCodec"/>.</summary>
internal static class WireWriter
{
    /// <summary>One byte.</summary>
    public static void WriteByte(this ArrayBufferWriter<byte> output, byte value)
    {
        output.GetSpan(1)[0] = value;
        output.Advance(1);
    }

    /// <summary>A number of 0 or more, 7 bits a byte, lowest first.</summary>
    public static void WriteNumber(this ArrayBufferWriter<byte> output, long value)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(value);
        var span = output.GetSpan(9);
        var length = 0;
        for (; value >= 0x80; value >>= 7)
            span[length++] = (byte)(value | 0x80);
        span[length++] = (byte)value;
        output.Advance(length);
    }

    /// <summary>Writes bytes after their length.</summary>
    public static void WriteBytes(this ArrayBufferWriter<byte> output, ReadOnlySpan<byte> bytes)
    {
        output.WriteNumber(bytes.Length);
        bytes.CopyTo(output.GetSpan(bytes.Length));
        output.Advance(bytes.Length);
    }

    /// <summary>Writes text as UTF-8, after its length in bytes.</summary>
    public static void WriteText(this ArrayBufferWriter<byte> output, string text)
    {
        var length = Encoding.UTF8.GetByteCount(text);
        output.WriteNumber(length);
        Encoding.UTF8.GetBytes(text, output.GetSpan(Math.Max(length, 1)));
        output.Advance(length);
    }
}
