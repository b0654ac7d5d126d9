using Actors;
using Actors.ClusterClient.Orleans10;
using Actors.Providers;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Settings;
using Actors.Server.Singletons;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Providers;

namespace Orleans.Hosting;

/// <summary>Adds all that a silo needs, with one call.</summary>
public static class UseWriteOnceSiloBuilderExtensions
{
    /// <summary>
    /// Makes this silo a node of a cluster that needs nothing but its own nodes: endpoints, membership, write-once registers with their
    /// durable store, durable grain state as the default storage, and the health checks <c>node</c> and <c>quorum</c>.
    /// <code>
    /// builder.UseOrleans(silo => silo.UseWriteOnce(o =>
    /// {
    ///     o.Node = "n1";
    ///     o.Nodes["n1"] = "10.0.0.1:7100"; o.Nodes["n2"] = "10.0.0.2:7100"; o.Nodes["n3"] = "10.0.0.3:7100";
    ///     o.DataDirectory = "/var/lib/myapp";
    /// }));
    /// </code>
    /// Inject <see cref="IRegisters"/>, also by the key <c>WriteOnce</c>. To change options of the parts, set them after this call. A
    /// second call adds its options to those of the first. The call replaces an earlier default storage in memory; any other one stays.
    /// </summary>
    /// <param name="builder">The silo.</param>
    /// <param name="configure">Sets at least the node, the nodes and the data directory.</param>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder UseWriteOnce(this ISiloBuilder builder, Action<WriteOnceNodeOptions> configure) =>
        builder.UseWriteOnce((OptionsBuilder<WriteOnceNodeOptions> options) => options.Configure(configure));

    /// <inheritdoc cref="UseWriteOnce(ISiloBuilder, Action{WriteOnceNodeOptions})"/>
    public static ISiloBuilder UseWriteOnce(this ISiloBuilder builder, Action<OptionsBuilder<WriteOnceNodeOptions>> configure)
    {
        var services = builder.Services;
        configure(services.AddOptions<WriteOnceNodeOptions>());
        if (services.AreAdded())
            return builder.ClaimDefaultStorage();

        services.FitToProcess();
        services.AddSingleton<IValidateOptions<WriteOnceNodeOptions>, WriteOnceNodeOptionsValidator>();
        services.AddSingleton<IConfigurationValidator, SingleNodeValidator>();
        services.ConfigureOptions<NodeConfiguration>();
        services.ConfigureOptions<OwnEndpoints>();
        GuestEndpoints.Add(services);
        services.ConfigureOptions<TestClusterValidator>();
        builder.UseAtPorts(static (services, port) => LimitOf(services, port).Bound);
        builder.UseWriteOnceClustering(static _ => { });
        services.AddSingleton(OpenStore);
        builder.AddWriteOnce(static (OptionsBuilder<WriteOnceOptions> _) => { });
        builder.ClaimDefaultStorage();
        services.AddKeyedRegisters();
        LeaderElection.Add(services);
        MapSettingsFeed.Add(services, static services => services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.Nodes.Values);
        services.AddWriteOnceHealthChecks();
        return builder;
    }

    private static ISiloBuilder ClaimDefaultStorage(this ISiloBuilder builder)
    {
        builder.ClaimGrainStorage(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME, Demand.Durable);
        return builder;
    }

    private static ConnectionLimit LimitOf(IServiceProvider services, string port)
    {
        var node = services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value;
        return new ConnectionLimit(
            $"The {port} port of {(node.Votes ? $"node {node.Node}" : "this guest")}",
            node.ConnectionsMax,
            nameof(WriteOnceNodeOptions.ConnectionsMax),
            services.GetRequiredService<ILogger<ConnectionLimit>>(),
            services.OwnClock()
        );
    }

    private static RegisterStoreFactory OpenStore(IServiceProvider services)
    {
        var options = services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value;
        return node =>
        {
            if (options.Acceptors == 1)
                SingleNodePorts.RequireFree(services.GetRequiredService<OwnAddress>().Listen, NodePorts.Parse(options.Nodes[options.Node]));
            PrepareDirectory(services, options);
            return RocksDbRegisterStore.Open(NodeDirectory.RegistersOf(options.DataDirectory), node, options.ToStoreOptions());
        };
    }

    private static void PrepareDirectory(IServiceProvider services, WriteOnceNodeOptions options)
    {
        var host = services.GetRequiredService<IHostEnvironment>();
        var isRelative = !Path.IsPathRooted(options.DataDirectory);
        // Each checkout of a developer has data of its own, wherever that is.
        var isDeveloped = host.IsDevelopment();
        if (!isDeveloped && isRelative && options is { Node: LocalhostValidator.Node, Acceptors: 1 })
            (services.GetService<LocalDirectory>() ?? LocalDirectory.OfUser())?.Claim(host.ApplicationName, options);
        NodeDirectory.Require(options.DataDirectory);
        if (!isDeveloped)
            NodeDirectory.RequireOwnDisk(options.DataDirectory, services.GetService<FileSystemOf>());
        if (isRelative)
            NodeDirectory.HideFromGit(options.DataDirectory);
    }
}
