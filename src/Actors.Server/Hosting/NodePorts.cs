using System.Diagnostics.CodeAnalysis;
using Actors.ClusterClient.Direct;

namespace Actors.Server.Hosting;

/// <summary>The ports of a node: its base port and the two above it.</summary>
/// <param name="Base">The host and the base port, on which the silo listens.</param>
internal readonly record struct NodePorts(NodeAddress Base)
{
    /// <summary>The port for other silos.</summary>
    public int Silo => Base.Port;

    /// <summary>The port for Orleans clients.</summary>
    public int Gateway => Base.Port + 1;

    /// <summary>The address for messages about the cluster itself, as <c>host:port</c>.</summary>
    public string Transport => (Base with { Port = Base.Port + 2 }).ToString();

    /// <summary>All three ports.</summary>
    public IEnumerable<int> All => Enumerable.Range(Base.Port, WriteOnceNodeOptions.PortsPerNode);

    /// <summary>Reads <c>host:port</c>.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out NodePorts ports)
    {
        ports = default;
        if (!NodeAddress.TryParse(text, out var address) || address.Port > PortMax)
            return false;
        ports = new NodePorts(address);
        return true;
    }

    /// <exception cref="FormatException">The text is not <c>host:port</c>.</exception>
    public static NodePorts Parse(string text) => TryParse(text, out var ports) ? ports : throw new FormatException(NotPorts(text));

    /// <summary>What is wrong with the addresses of nodes; null if nothing is.</summary>
    public static string? Problem(IEnumerable<KeyValuePair<string, string>> nodes)
    {
        List<(string Name, NodePorts Ports)> known = [];
        foreach (var (name, address) in nodes)
        {
            if (!TryParse(address, out var ports))
                return $"{NotPorts(address)} It is the address of node '{name}'.";
            if (known.Find(other => other.Ports.Overlaps(ports)) is { Name: { } other })
                return $"'{other}' and '{name}' share a port: a node uses its port and "
                    + $"the {WriteOnceNodeOptions.PortsPerNode - 1} above it.";
            known.Add((name, ports));
        }
        return null;
    }

    /// <summary>The highest base port.</summary>
    public static int PortMax => ushort.MaxValue - WriteOnceNodeOptions.PortsPerNode + 1;

    private bool Overlaps(NodePorts other) =>
        string.Equals(Base.Host, other.Base.Host, StringComparison.OrdinalIgnoreCase)
        && Math.Abs(Base.Port - other.Base.Port) < WriteOnceNodeOptions.PortsPerNode;

    private static string NotPorts(string text) => $"'{text}' is not host:port with a port of 1 to {PortMax}.";
}
