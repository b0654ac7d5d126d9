using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.AspNetCore.Routes;

/// <summary>Reads the request target as it was sent, because the framework's path loses dot segments, invalid UTF-8, and the difference
/// between %2F and %252F.</summary>
internal static class RequestTarget
{
    private const string Rules = "A target is UTF-8, percent-encoded; '/' within a key is the same as %2F, and %25 is a percent sign.";

    /// <summary>The end of the path as it was sent.</summary>
    /// <param name="routed">That end as routing has it, after a slash.</param>
    /// <exception cref="ProblemException">The target could mean another path.</exception>
    public static string EndOf(HttpRequest request, string routed)
    {
        var sent = PathOf(request.HttpContext.Features.Get<IHttpRequestFeature>()?.RawTarget ?? "");
        var before = request.PathBase.Value + request.Path.Value![..^routed.Length];
        // Behind a proxy, the target may lack the path base or the beginning of it.
        for (var start = 0; start <= (request.PathBase.Value?.Length ?? 0); start = before.IndexOf('/', start + 1))
            if (LengthOf(sent, before.AsSpan(start)) is { } length)
                return sent[length..];
        // The application has rewritten the path, or its server keeps no target. Routing has lost nothing if there was nothing to lose.
        return Decode(sent) is var meant && !meant.Contains('%') && !meant.Split('/').Any(segment => segment is "." or "..")
            ? string.Join('/', routed.Split('/').Select(Encode))
            : throw Malformed($"The path '{meant}' could be taken for '{request.Path}'. Write the slashes of the key as %2F.");

        static string Encode(string segment) => Uri.EscapeDataString(segment.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>The text that a part of a target means.</summary>
    /// <exception cref="ProblemException">The part has invalid characters, a broken percent-encoding, or is not UTF-8.</exception>
    public static string Decode(string encoded)
    {
        if (!encoded.AsSpan().ContainsAnyExceptInRange('!', '~') && !encoded.Contains('%'))
            return encoded;
        var (bytes, length) = (new byte[encoded.Length], 0);
        for (var i = 0; i < encoded.Length; i++, length++)
            if (encoded[i] is <= ' ' or > '~')
                throw Wrong($"Character {i + 1} has to be percent-encoded.");
            else if (encoded[i] != '%')
                bytes[length] = (byte)encoded[i];
            else if (
                i + 2 < encoded.Length
                && byte.TryParse(encoded.AsSpan(i + 1, 2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out bytes[length])
            )
                i += 2;
            else
                throw Wrong($"'%' at character {i + 1} is not followed by two hexadecimal digits.");
        return Utf8.IsValid(bytes.AsSpan(0, length))
            ? Encoding.UTF8.GetString(bytes, 0, length)
            : throw Wrong("The part is not well-formed UTF-8.");

        ProblemException Wrong(string detail) => Malformed($"The target has the part '{encoded}'. {detail}");
    }

    /// <summary>The problem of a target without one clear meaning.</summary>
    public static ProblemException Malformed(string detail) => ProblemException.MalformedKey($"{detail} {Rules}");

    /// <summary>The absolute form (RFC 9112, section 3.2.2) has a path too.</summary>
    private static string PathOf(string target)
    {
        var path = target.IndexOf('?') is >= 0 and var question ? target[..question] : target;
        return path.StartsWith('/') || path.IndexOf("://", StringComparison.Ordinal) is not (>= 0 and var scheme) ? path
            : path.IndexOf('/', scheme + 3) is >= 0 and var slash ? path[slash..]
            : "/";
    }

    /// <summary>How long the beginning of a path is that means some segments; null if it means others.</summary>
    /// <param name="sent">The path as it was sent.</param>
    /// <param name="segments">The segments as routing has them, with a slash at both ends.</param>
    private static int? LengthOf(string sent, ReadOnlySpan<char> segments)
    {
        var length = 0;
        for (var slashes = segments.Count('/'); slashes > 0; slashes--)
            if ((length = sent.IndexOf('/', length) + 1) == 0)
                return null;
        var beginning = sent.AsSpan(0, length);
        return
            beginning.Equals(segments, StringComparison.OrdinalIgnoreCase)
            || Uri.UnescapeDataString(beginning).Equals(Uri.UnescapeDataString(segments), StringComparison.OrdinalIgnoreCase)
            ? length
            : null;
    }
}
