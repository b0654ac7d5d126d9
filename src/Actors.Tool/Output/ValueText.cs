using System.Text;
using System.Text.Unicode;
using Actors.Protocol.Register;

namespace Actors.Tool;

/// <summary>Shows values to a person.</summary>
internal static class ValueText
{
    /// <summary>The text, or a description of the bytes if they are not text.</summary>
    public static string Show(RegisterValue value) => TryDecode(value.Bytes.Span) ?? $"({value}; see --raw)";

    /// <summary>The text; null if the bytes are not UTF-8.</summary>
    public static string? TryDecode(ReadOnlySpan<byte> bytes) => Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : null;
}
