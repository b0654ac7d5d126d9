using Actors.Operations;

namespace Actors.Dashboard.Pages;

/// <summary>Helps a visitor who types the key of a grain as the application's code has it.</summary>
internal static class KeyHints
{
    /// <summary>The same search with the key as Orleans writes it, and why; null if that makes no difference.</summary>
    public static (string Prefix, string Why)? Of(string typed)
    {
        var start = typed.IndexOf('/') + 1;
        var key = typed[start..];
        var (written, why) =
            key is not ['0', ..] && GrainKeys.OfNumber(key) is { } number ? (number, "Orleans writes a key that is a number in hexadecimal")
            : GrainKeys.OfGuid(key) is { } guid ? (guid, "Orleans writes a key that is a GUID in lower case, without hyphens")
            : (key, "");
        return written == key ? null : (typed[..start] + written, why);
    }
}
