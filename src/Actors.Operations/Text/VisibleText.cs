using System.Globalization;
using System.Text;

namespace Actors.Operations;

/// <summary>
/// Makes foreign text safe for a terminal or a page. Characters that would control a terminal, break a line or reverse it appear as
/// <c>\u001b</c>, which JSON reads as the same character.
/// </summary>
internal static class VisibleText
{
    public static string Of(string text) => text.Any(IsHidden) ? Escaped(text) : text;

    /// <summary>The same for a name, which must not begin a line or a column of its own.</summary>
    public static string InLine(string text) => Of(text).Replace("\n", @"\u000a").Replace("\t", @"\u0009");

    /// <summary>Control characters except tab and line feed, the line separators of Unicode, and marks of writing direction.</summary>
    public static bool IsHidden(char c) =>
        (char.IsControl(c) && c is not ('\n' or '\t'))
        || c is '\u061c' or '\u200e' or '\u200f' or (>= '\u2028' and <= '\u202e') or (>= '\u2066' and <= '\u2069');

    private static string Escaped(string text)
    {
        var shown = new StringBuilder();
        foreach (var c in text)
        {
            if (IsHidden(c))
                shown.Append(CultureInfo.InvariantCulture, $"\\u{(int)c:x4}");
            else
                shown.Append(c);
        }
        return shown.ToString();
    }
}
