namespace Actors.Node.Configuration;

/// <summary>Where HTTP is served, and under which names.</summary>
/// <param name="Urls">The addresses.</param>
/// <param name="AllowedHosts">The names of this server, besides localhost and all IP addresses.</param>
internal sealed record HttpSettings(IReadOnlyList<string> Urls, IReadOnlyList<string> AllowedHosts)
{
    public const string UrlsKey = "Urls",
        AllowedHostsKey = "AllowedHosts",
        DefaultUrls = "http://127.0.0.1:5080",
        AnyHost = "*";

    private static readonly string[] PortKeys = ["HTTP_PORTS", "HTTPS_PORTS"];

    /// <exception cref="SettingsException">A setting is invalid; the message names it.</exception>
    public static HttpSettings From(IConfiguration configuration, string defaultUrls = DefaultUrls)
    {
        var (urls, hosts) = (Several(UrlsOf(configuration) ?? defaultUrls), Several(configuration[AllowedHostsKey] ?? ""));
        if (urls.Length == 0)
            throw new SettingsException($"--urls must name at least one address, as in {DefaultUrls}.");
        if (urls.Select(HttpAddress.ProblemOf).FirstOrDefault(problem => problem is not null) is { } wrong)
            throw new SettingsException($"--urls: {wrong}");
        if (hosts.FirstOrDefault(host => !IsHost(host)) is { } foreign)
            throw new SettingsException(
                $"--allowed-hosts: '{foreign}' is not a host name, such as actors.example.com or *.example.com; put ';' between several, "
                    + "and no port."
            );
        return new HttpSettings(urls, hosts);
    }

    private static string[] Several(string text) => text.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static bool IsHost(string text) =>
        text == AnyHost
        || Uri.CheckHostName(text.StartsWith("*.", StringComparison.Ordinal) ? text[2..] : text)
            is UriHostNameType.Dns
                or UriHostNameType.IPv4
                or UriHostNameType.IPv6;

    /// <summary>Refuses ports without an address, because ASP.NET Core would serve them on all addresses. If there are full addresses, the
    /// ports are ignored.</summary>
    private static string? UrlsOf(IConfiguration configuration) =>
        configuration[UrlsKey] is { } urls ? urls
        : PortKeys.FirstOrDefault(key => !string.IsNullOrWhiteSpace(configuration[key])) is not { } ports ? null
        : throw new SettingsException(
            $"{ports}={configuration[ports]} names ports without an address, so they would be served on all addresses. Write --urls "
                + $"{(ports == "HTTPS_PORTS" ? "https" : "http")}://0.0.0.0:"
                + $"{configuration[ports]!.Split(';')[0]} if you mean that, or the IP address."
        );
}
