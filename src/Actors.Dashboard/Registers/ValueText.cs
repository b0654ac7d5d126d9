using Actors.Dashboard.Values;
using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Dashboard.Registers;

/// <summary>The value of a register in words. The value can be any bytes.</summary>
/// <param name="Text">The whole value, or its beginning.</param>
/// <param name="Brief">In a word or two.</param>
internal sealed record ValueText(string Text, string Brief)
{
    private const int TextMax = 2000,
        BriefMax = 14,
        BytesMax = 32;

    public static ValueText Of(RegisterValue value)
    {
        if (value.Bytes.Length == 0)
            return new("(no bytes, which is a value too)", "no bytes");
        if (ShownText.Read(value.Bytes.Span, value.Bytes.Length) is { } text)
            return new(ShownText.Cut(text, TextMax), ShownText.Cut(text.Trim(), BriefMax));
        var begin = Convert.ToHexString(value.Bytes.Span[..Math.Min(BytesMax, value.Bytes.Length)]);
        return new($"{Count(value)}: {begin}{(value.Bytes.Length > BytesMax ? "…" : "")}", Count(value));
    }

    /// <summary>How many bytes of what.</summary>
    public static string Size(RegisterValue value) => $"{Count(value)}{(value.ContentType.Length == 0 ? "" : $" of {value.ContentType}")}";

    private static string Count(RegisterValue value) => Amounts.Of(value.Bytes.Length, "byte");
}
