using System.Net;
using System.Net.Sockets;

namespace Actors.Node.Configuration;

/// <summary>An address that serves HTTP: an IP address or localhost, and a port.</summary>
internal static class HttpAddress
{
    /// <summary>Whether the address uses TLS.</summary>
    public static bool IsHttps(string url) => url.StartsWith("https:", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether only this machine reaches an address at which the server listens.</summary>
    public static bool IsLoopback(string url)
    {
        var host = BindingAddress.Parse(url).Host;
        return host == "localhost" || (IPAddress.TryParse(host, out var ip) && IPAddress.IsLoopback(ip));
    }

    /// <summary>Where the server listens. <c>[::]</c> means all addresses, also on a system without IPv6.</summary>
    public static string ToListen(string url) =>
        Socket.OSSupportsIPv6 ? url : url.Replace("://[::]", "://0.0.0.0", StringComparison.Ordinal);

    /// <summary>Where a browser on this machine finds a server that listens at some addresses.</summary>
    public static string ToVisit(IEnumerable<string> bound) =>
        (bound.FirstOrDefault(IsHttps) ?? bound.First())
            .Replace("://0.0.0.0", "://localhost", StringComparison.Ordinal)
            .Replace("[::]", "localhost", StringComparison.Ordinal)
            .TrimEnd('/');

    /// <summary>What is wrong with an address, null if nothing is.</summary>
    /// <remarks>
    /// If a host is neither an IP address nor localhost, Kestrel listens on all addresses. Such a host is refused here, because other
    /// machines would then reach what only this machine may see.
    /// </remarks>
    public static string? ProblemOf(string url)
    {
        var read = url.Replace("://+", "://0.0.0.0", StringComparison.Ordinal).Replace("://*", "://0.0.0.0", StringComparison.Ordinal);
        if (
            !Uri.TryCreate(read, UriKind.Absolute, out var uri)
            || uri.Scheme is not ("http" or "https")
            || uri.PathAndQuery + uri.Fragment + uri.UserInfo != "/"
        )
            return $"'{url}' is not a valid URL to listen on, such as {HttpSettings.DefaultUrls}; put ';' between several.";
        // To Uri, "loopback" is localhost too; Kestrel listens on all addresses for it.
        var isLocalhost = uri.Host == "localhost" && url.Contains("://localhost", StringComparison.OrdinalIgnoreCase);
        return read == url && (uri.HostNameType is UriHostNameType.IPv4 or UriHostNameType.IPv6 || isLocalhost)
            ? null
            : $"'{url}' names no address of its own, so it would be served on all of them. Write "
                + $"--urls {uri.Scheme}://0.0.0.0:{uri.Port} if you mean that, or the IP address.";
    }
}
