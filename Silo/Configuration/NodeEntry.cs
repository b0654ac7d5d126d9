using Actors.Node.Configuration;
using Actors.Server.Hosting;

namespace Actors.Silo.Configuration;

/// <summary>One node of the list of nodes.</summary>
/// <param name="Name">The node's name. It never changes, because the node's store belongs to it.</param>
/// <param name="Ports">Where it listens.</param>
internal sealed record NodeEntry(string Name, NodePorts Ports)
{
    /// <summary>Nodes n1, n2, ... on this machine, ten ports apart.</summary>
    public static IReadOnlyList<NodeEntry> Local(int count) =>
        [.. Enumerable.Range(0, count).Select(i => new NodeEntry($"n{i + 1}", NodePorts.Parse($"127.0.0.1:{7100 + 10 * i}")))];

    /// <summary>Reads <c>n1=host:port,n2=host:port,...</c>.</summary>
    /// <exception cref="SettingsException">The text has another form, or two nodes share a port.</exception>
    public static IReadOnlyList<NodeEntry> ParseList(string text)
    {
        var nodes = SettingsCommand.NodesOf(text);
        if (NodePorts.Problem(nodes) is { } problem)
            throw new SettingsException($"--cluster: {problem}");
        return [.. nodes.Select(node => new NodeEntry(node.Key, NodePorts.Parse(node.Value)))];
    }
}
