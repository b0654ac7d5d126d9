using System.Globalization;
using System.Text;

namespace Actors.Operations;

/// <summary>Writes commands that a person pastes into a shell. Keys and names are foreign text, so each is quoted. A printed command ends
/// its line, without quotation marks around it or a full stop after it.</summary>
internal static class ShellText
{
    /// <summary>What sh, PowerShell or cmd interpret between double quotes.</summary>
    private const string Interpreted = "\"$`!%\u201c\u201d\u201e";

    /// <summary>What ends single quotes in sh or PowerShell.</summary>
    private const string Apostrophes = "'\u2018\u2019\u201a\u201b";

    /// <summary>A remedy in two parts: its advice, and the command that follows the advice's colon, if there is one.</summary>
    public static (string Advice, string? Command) Split(string remedy) =>
        remedy.IndexOf(": actors ", StringComparison.Ordinal) is >= 0 and var colon
            ? (remedy[..(colon + 1)], remedy[(colon + 2)..])
            : (remedy, null);

    /// <summary>Two messages, one after the other. After a command, the second begins a new line.</summary>
    public static string Append(string first, string second) =>
        $"{first}{(Split(first.Split('\n')[^1]).Command is null ? ' ' : '\n')}{second}";

    /// <summary>The words, each as one argument.</summary>
    public static string Join(params IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    /// <summary>The word as one argument, in one line of visible characters: for PowerShell on Windows, and for sh elsewhere. The reader
    /// may sit at another system, whose shell then runs no part of the word either.</summary>
    public static string Quote(string word)
    {
        // No argument can hold a NUL. A shell would drop it, and so name the neighbouring key.
        word = word.Replace("\0", @"\u0000", StringComparison.Ordinal);
        return word.Length > 0 && word.All(IsPlain) ? word
            : OperatingSystem.IsWindows() ? ForPowerShell(word)
            : word.Any(IsInvisible) ? ByPrintf(word)
            : !word.Any(Apostrophes.Contains) ? $"'{word}'"
            : !word.Any(c => c is '\\' || Interpreted.Contains(c)) ? $"\"{word}\""
            : ByPrintf(word);
    }

    private static bool IsPlain(char c) => char.IsLetterOrDigit(c) || c is '/' or '.' or ':' or '-' or '_' or ',' or '+';

    /// <summary>What would control a terminal, or get lost when it is copied.</summary>
    private static bool IsInvisible(char c) =>
        char.IsControl(c) || (char.IsWhiteSpace(c) && c is not ' ') || char.GetUnicodeCategory(c) is UnicodeCategory.Format;

    private static string ForPowerShell(string word) =>
        $"\"{string.Concat(word.Select(c => IsInvisible(c) || Interpreted.Contains(c) ? $"$([char]{(int)c})" : $"{c}"))}\"";

    /// <summary>dash lacks <c>$'…'</c>. Only the line feeds at the end need that form, because <c>$(…)</c> drops them.</summary>
    private static string ByPrintf(string word)
    {
        var body = word.TrimEnd('\n');
        var format = Encoding
            .UTF8.GetBytes(body)
            .Select((each, at) => each < 128 && IsPlain((char)each) && (at, each) is not (0, (byte)'-') ? $"{(char)each}" : Octal(each));
        return $"\"$(printf '{string.Concat(format)}')\"{string.Concat(Enumerable.Repeat(@"$'\n'", word.Length - body.Length))}";

        static string Octal(byte each) => $"\\{each >> 6}{(each >> 3) & 7}{each & 7}";
    }
}
