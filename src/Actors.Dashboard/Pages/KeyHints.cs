using System.Globalization;

namespace Actors.Dashboard.Pages;

/// <summary>Helps a visitor who types the key of a grain as the application's code has it.</summary>
internal static class KeyHints
{
    /// <summary>The same search with the key as Orleans writes it, and why; null if that makes no difference.</summary>
    public static (string Prefix, string Why)? Of(string typed)
    {
        var (start, end) = (typed.IndexOf('/') + 1, typed.LastIndexOf('+'));
        var key = typed[start..(end > start ? end : typed.Length)];
        var (written, why) =
            long.TryParse(key, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) && key[0] != '0'
                ? ($"{GrainIdKeyExtensions.CreateIntegerKey(number)}", "Orleans writes a key that is a number in hexadecimal")
            : Guid.TryParse(key, out var guid)
                ? ($"{GrainIdKeyExtensions.CreateGuidKey(guid)}", "Orleans writes a key that is a GUID in lower case, without hyphens")
            : (key, "");
        return written == key ? null : (typed[..start] + written + typed[(start + key.Length)..], why);
    }
}
