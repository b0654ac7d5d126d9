using System.Net;
using Actors.Node.Configuration;

namespace Actors.Silo.Configuration;

/// <summary>Ends a process that other machines would reach without TLS or without a login.</summary>
internal static class OpenAddresses
{
    /// <summary>Checks the ports of the nodes whose addresses the settings tell.</summary>
    /// <exception cref="SettingsException">One would be open.</exception>
    public static void RefusePorts(SiloSettings settings)
    {
        foreach (var node in settings.LocalNodes)
            if (settings.Listen is { } address || IPAddress.TryParse(node.Ports.Base.Host, out address))
                RefusePorts(settings, node, address);
    }

    /// <summary>Checks the ports of a node, before they are opened.</summary>
    /// <exception cref="SettingsException">They would be open.</exception>
    public static void RefusePorts(SiloSettings settings, NodeEntry node, IPAddress address)
    {
        if (settings.Tls is null && !IPAddress.IsLoopback(address))
            Refuse(settings, $"The ports {string.Join(", ", node.Ports.All)} of {node.Name} on {address}", "--node and --tls-cert");
    }

    /// <summary>Checks where HTTP listens, whichever setting has said so.</summary>
    /// <param name="settings">What is allowed.</param>
    /// <param name="bound">The addresses.</param>
    /// <exception cref="SettingsException">One is open.</exception>
    public static void RefuseHttp(SiloSettings settings, IEnumerable<string> bound)
    {
        foreach (var url in bound)
            if (!HttpAddress.IsLoopback(url) && !(HttpAddress.IsHttps(url) && settings.Login.Kind != LoginKind.None))
                Refuse(settings, url, "https://, --tls-cert, --auth");
    }

    private static void Refuse(SiloSettings settings, string address, string options)
    {
        if (!settings.Insecure)
            throw SettingsException.Open(address, options, "client cluster");
    }
}
