using System.Diagnostics.CodeAnalysis;
using Actors.Server.Feeds;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Orleans.Hosting;

/// <summary>A cluster of one node on this machine, for development.</summary>
[SuppressMessage("ApiDesign", "RS0026", Justification = "The overloads differ in a required argument.")]
public static class UseWriteOnceLocalhostExtensions
{
    private const int Port = 7100;
    private const string Node = LocalhostValidator.Node,
        DataDirectory = $"data/{Node}";

    /// <summary>
    /// Does all that <c>UseWriteOnce</c> does, for one node that listens on 127.0.0.1. Its data survives a killed process, but no lost
    /// disk. Delete its directory to reset it.
    /// <code>
    /// builder.UseOrleans(silo => silo.UseWriteOnceLocalhost());
    /// </code>
    /// If the section <c>Orleans:Clustering</c> or a call of <c>UseWriteOnce</c> names this node or a list of nodes, that configuration
    /// counts, and the arguments do not. So the same program runs as a node of a larger cluster.
    /// </summary>
    /// <remarks>Without such a configuration, each process is a cluster of its own. So outside the environment Development, the start fails
    /// in a container, under an orchestrator and as a service of systemd or Windows, unless
    /// <see cref="WriteOnceNodeOptions.Acceptors"/> is set to 1.</remarks>
    /// <param name="builder">The silo.</param>
    /// <param name="port">The node uses this port and the two above it. 1 to 65,533.</param>
    /// <param name="dataDirectory">The directory of the stores, unless <see cref="WriteOnceNodeOptions.DataDirectory"/> is set. A relative
    /// path begins at the current directory. Outside the environment Development, the start fails if that directory is missing, and the
    /// application's last start had its data in another one.</param>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder UseWriteOnceLocalhost(this ISiloBuilder builder, int port = Port, string dataDirectory = DataDirectory)
    {
        var address = AddressOf(port);
        ArgumentException.ThrowIfNullOrWhiteSpace(dataDirectory);
        builder.Services.PostConfigure<WriteOnceNodeOptions>(options =>
        {
            // A configuration that names the node and lacks the list is a mistake: each of its nodes would decide by itself.
            if (options.Node.Length > 0 || options.Nodes.Count > 0)
                return;
            options.Nodes[Node] = address;
            if (!options.Votes)
                return;
            (options.Node, options.IsImplied, options.Acceptors) = (Node, options.Acceptors != 1, 1);
            if (options.DataDirectory.Length == 0)
                options.DataDirectory = dataDirectory;
        });
        builder
            .Services.AddOptions<DisposableCluster>()
            .Configure<IOptions<WriteOnceNodeOptions>, IOptions<ClusterOptions>>(
                static (own, node, cluster) => own.Kind = node.Value.IsImplied ? DisposableCluster.Local + cluster.Value.ClusterId : null
            );
        builder.Services.AddSingleton<IValidateOptions<WriteOnceNodeOptions>, LocalhostValidator>();
        builder.Services.AddOptions<LoggerFilterOptions>().PostConfigure<SingleNodeStart>(RepeatedLines.LeaveOutAdvice);
        return builder.UseWriteOnce(static (WriteOnceNodeOptions _) => { });
    }

    /// <summary>
    /// Does all that <c>UseWriteOnce</c> does, for a client of a silo that calls <c>UseWriteOnceLocalhost</c>.
    /// <code>
    /// builder.UseOrleansClient(client => client.UseWriteOnceLocalhost());
    /// </code>
    /// If the section <c>Orleans:Clustering</c> or a call of <c>UseWriteOnce</c> names nodes, the client uses those instead.
    /// </summary>
    /// <param name="builder">The client.</param>
    /// <param name="port">The same port as in the silo's call.</param>
    /// <returns>The same builder.</returns>
    public static IClientBuilder UseWriteOnceLocalhost(this IClientBuilder builder, int port = Port)
    {
        var address = AddressOf(port);
        builder.Services.PostConfigure<WriteOnceClientOptions>(options =>
        {
            if (options.Nodes.Count == 0)
                options.Nodes[Node] = address;
        });
        return builder.UseWriteOnce(static (WriteOnceClientOptions _) => { });
    }

    private static string AddressOf(int port)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(port, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(port, NodePorts.PortMax);
        return $"127.0.0.1:{port}";
    }
}
