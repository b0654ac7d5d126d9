using System.Net;
using Actors.Node.Configuration;
using Actors.Node.Lifetime;
using Actors.Pages.Tracing;
using Actors.Silo.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>Makes the silos of a node.</summary>
/// <param name="node">Which of the nodes it is.</param>
/// <param name="settings">The whole cluster.</param>
/// <param name="cuts">Which nodes of this process are cut off.</param>
/// <param name="shared">What the process runs for all its nodes.</param>
/// <param name="loggers">Shared by all nodes of the process.</param>
internal sealed class DemoSilos(NodeEntry node, SiloSettings settings, NodeCuts cuts, SharedServices shared, ILoggerFactory loggers)
{
    /// <summary>Prepares a silo.</summary>
    public DemoSilo Open()
    {
        var broken = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var host = NodeHost.Build(node, settings, cuts, shared, loggers, reason => broken.TrySetResult(reason));
        return new DemoSilo(node.Name, host, Check, broken.Task, loggers.CreateLogger<LocalNode>());
    }

    /// <exception cref="SettingsException">Other machines would reach its ports.</exception>
    /// <exception cref="StartException">One of its ports is in use.</exception>
    private void Check(IPAddress address)
    {
        OpenAddresses.RefusePorts(settings, node, address);
        foreach (var port in node.Ports.All)
            ServerProcess.RequireFree(node.Name, new IPEndPoint(address, port));
    }
}
