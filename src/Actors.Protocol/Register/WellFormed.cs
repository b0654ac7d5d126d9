using System.Text;

namespace Actors.Protocol.Register;

/// <summary>Checks that text survives a conversion to UTF-8 and back. An unpaired surrogate does not: writers replace it with U+FFFD, so
/// two different texts could become one.</summary>
internal static class WellFormed
{
    /// <summary>Whether <paramref name="text"/> has no unpaired surrogate.</summary>
    public static bool Is(ReadOnlySpan<char> text)
    {
        while (text.IndexOfAnyInRange('\ud800', '\udfff') is >= 0 and var at)
        {
            if (Rune.DecodeFromUtf16(text[at..], out _, out var length) != System.Buffers.OperationStatus.Done)
                return false;
            text = text[(at + length)..];
        }
        return true;
    }

    /// <summary>What is wrong with <paramref name="text"/>; null if nothing is.</summary>
    /// <param name="what">What the text is. The message begins with it.</param>
    public static string? Problem(string what, ReadOnlySpan<char> text) =>
        Is(text) ? null : $"{what} must be well-formed Unicode; this one has an unpaired surrogate.";
}

/// <summary>UTF-8 that refuses ill-formed text instead of replacing it.</summary>
internal static class StrictUtf8
{
    /// <summary>Throws <see cref="ArgumentException"/> for ill-formed text and bytes.</summary>
    public static readonly UTF8Encoding Encoding = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);
}
