using System.Globalization;
using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.DependencyInjection;

namespace Aspire.Hosting;

/// <summary>Adds clusters of write-once registers to an app host.</summary>
public static class WriteOnceClusterExtensions
{
    private const int NodesMin = 3,
        PortsBetweenSilos = 10;
    private const string Host = "127.0.0.1";

    /// <summary>Runs an application as several silos on this machine, each a node of one cluster of write-once registers. The
    /// application references <c>Actors.Server</c>, calls <c>builder.UseOrleans()</c> without arguments, and answers at
    /// <c>/health/ready</c>.</summary>
    /// <remarks>The nodes are the resources <c>{name}-n1</c>, <c>{name}-n2</c> and so on. Each keeps its data in a folder of its own in
    /// the store of the app host, <c>obj/.aspire/{name}</c>, so the next run has the decisions of this one. What Aspire publishes does not
    /// contain the nodes.</remarks>
    /// <param name="builder">The app host.</param>
    /// <param name="name">The name of the cluster, which is its <c>ClusterId</c> and <c>ServiceId</c> too. Another name is another
    /// cluster.</param>
    /// <param name="nodes">How many nodes there are, at least 3. Default: 3. It stays the same while the folders exist.</param>
    /// <param name="port">The port of the first node, which also uses the two above it. Each further node is 10 ports higher. Default:
    /// 7100, where <c>actors status</c> finds it.</param>
    /// <typeparam name="TProject">The project of the application.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">There are fewer than three nodes.</exception>
    public static WriteOnceCluster AddWriteOnceCluster<TProject>(
        this IDistributedApplicationBuilder builder,
        [ResourceName] string name,
        int nodes = 3,
        int port = 7100
    )
        where TProject : IProjectMetadata, new()
    {
        var cluster = ClusterOf(name, nodes, port);
        cluster.Nodes = [.. cluster.Addresses.Keys.Select(node => builder.AddProject<TProject>($"{name}-{node}").AsNode(cluster, node))];
        return cluster;
    }

    /// <summary>Runs three servers that keep the data, and an application as their guests, on this machine. The application is the same as
    /// for <see cref="AddWriteOnceCluster"/>. Its silos stop and start while the servers run on.</summary>
    /// <remarks>The servers are the resources <c>{name}-n1</c> to <c>{name}-n3</c>, with the folders that <see cref="AddWriteOnceCluster"/>
    /// gives its nodes. The guests are <c>{name}-g1</c>, <c>{name}-g2</c> and so on. What Aspire publishes contains none of them.</remarks>
    /// <param name="builder">The app host.</param>
    /// <param name="name">The name of the cluster, which is its <c>ClusterId</c> and <c>ServiceId</c> too. Another name is another
    /// cluster.</param>
    /// <param name="guests">How many silos run the application, at least 1. Default: 2.</param>
    /// <param name="port">The port of the first server, which also uses the two above it. Each further server, and then each guest, is 10
    /// ports higher. Default: 7100, where <c>actors status</c> finds it.</param>
    /// <param name="command">The server's program, by its path or its name in <c>PATH</c>. Default: <c>actors-node</c>, which
    /// <c>dotnet tool install --global Actors.Node --prerelease</c> installs.</param>
    /// <typeparam name="TProject">The project of the application.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">There is no guest.</exception>
    public static WriteOnceCluster AddWriteOnceServers<TProject>(
        this IDistributedApplicationBuilder builder,
        [ResourceName] string name,
        int guests = 2,
        int port = 7100,
        string command = "actors-node"
    )
        where TProject : IProjectMetadata, new()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(guests, 1);
        var cluster = ClusterOf(name, NodesMin, port);
        cluster.Servers =
        [
            .. cluster.Addresses.Keys.Select(node =>
                builder
                    .AddExecutable($"{name}-{node}", command, builder.AppHostDirectory)
                    .WithRequiredCommand(command)
                    .AsNode(cluster, node)
                    .WithUrlsOfEndpoint()
            ),
        ];
        cluster.Guests =
        [
            .. Enumerable
                .Range(0, guests)
                .Select(i =>
                    builder
                        .AddProject<TProject>($"{name}-g{i + 1}")
                        .AsGuest(cluster, $"g{i + 1}", port + (NodesMin + i) * PortsBetweenSilos)
                ),
        ];
        return cluster;
    }

    /// <summary>Makes a project a client of the cluster: it calls <c>builder.UseOrleansClient()</c> without arguments.</summary>
    /// <param name="builder">The project, which references <c>Actors.Server</c>.</param>
    /// <param name="cluster">What <see cref="AddWriteOnceCluster"/> or <see cref="AddWriteOnceServers"/> has returned.</param>
    public static IResourceBuilder<T> WithReference<T>(this IResourceBuilder<T> builder, WriteOnceCluster cluster)
        where T : IResourceWithEnvironment
    {
        builder
            .WithEnvironment("Orleans__ClusterId", cluster.Name)
            .WithEnvironment("Orleans__ServiceId", cluster.Name)
            .WithEnvironment("Orleans__Clustering__ProviderType", "WriteOnce");
        foreach (var (node, address) in cluster.Addresses)
            builder.WithEnvironment($"Orleans__Clustering__Nodes__{node}", address);
        return builder;
    }

    private static WriteOnceCluster ClusterOf(string name, int nodes, int port)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, NodesMin);
        return new(name, Enumerable.Range(0, nodes).ToDictionary(i => $"n{i + 1}", i => $"{Host}:{Text(port + i * PortsBetweenSilos)}"));
    }

    private static IResourceBuilder<T> AsNode<T>(this IResourceBuilder<T> silo, WriteOnceCluster cluster, string node)
        where T : IResourceWithEnvironment, IResourceWithEndpoints =>
        silo.AsSilo(cluster, node)
            .WithEnvironment(context =>
                context.EnvironmentVariables["Orleans__Clustering__DataDirectory"] = Path.Combine(
                    context.ExecutionContext.Services.GetRequiredService<IAspireStore>().BasePath,
                    cluster.Name,
                    node
                )
            );

    private static IResourceBuilder<ProjectResource> AsGuest(
        this IResourceBuilder<ProjectResource> silo,
        WriteOnceCluster cluster,
        string name,
        int port
    ) =>
        silo.AsSilo(cluster, name)
            .WithEnvironment("Orleans__Clustering__Votes", "false")
            .WithEnvironment("Orleans__Endpoints__AdvertisedIPAddress", Host)
            .WithEnvironment("Orleans__Endpoints__SiloPort", Text(port))
            .WithEnvironment("Orleans__Endpoints__GatewayPort", Text(port + 1));

    private static IResourceBuilder<T> AsSilo<T>(this IResourceBuilder<T> silo, WriteOnceCluster cluster, string name)
        where T : IResourceWithEnvironment, IResourceWithEndpoints =>
        silo.WithReference(cluster)
            .WithEnvironment("Orleans__Clustering__Node", name)
            // Nodes that the developer starts later, or holds in a debugger, are waited for.
            .WithEnvironment("Orleans__Clustering__StartTimeout", "00:00:00")
            // Several processes cannot share the port of the launch profile.
            .WithEndpoint("http", endpoint => (endpoint.UriScheme, endpoint.Port) = ("http", null))
            .WithEndpoint("https", endpoint => endpoint.Port = null, createIfNotExists: false)
            .WithHttpHealthCheck("/health/ready")
            .ExcludeFromManifest();

    /// <summary>Aspire tells only a project where to listen.</summary>
    private static IResourceBuilder<ExecutableResource> WithUrlsOfEndpoint(this IResourceBuilder<ExecutableResource> server) =>
        server.WithEnvironment("Urls", $"http://localhost:{server.GetEndpoint("http").Property(EndpointProperty.TargetPort)}");

    private static string Text(int port) => port.ToString(CultureInfo.InvariantCulture);
}
