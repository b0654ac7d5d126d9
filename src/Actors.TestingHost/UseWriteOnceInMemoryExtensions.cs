using System.Runtime.CompilerServices;
using Actors.Testing;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Hosting;
using Orleans.TestingHost;

namespace Orleans.Hosting;

// The overloads extend different types, so no call is ambiguous.
#pragma warning disable RS0026

/// <summary>Runs the silos of a test as the nodes of a <see cref="MemoryCluster"/>.</summary>
public static class UseWriteOnceInMemoryExtensions
{
    /// <summary>
    /// Does all that <c>UseWriteOnce</c> does, in each silo and in the client, on disks in memory and on free ports of 127.0.0.1.
    /// <code>
    /// await using var cluster = new InProcessTestClusterBuilder(3).UseWriteOnceInMemory().Build();
    /// await cluster.DeployAsync();
    /// </code>
    /// The application may call <c>UseWriteOnce</c> or <c>UseWriteOnceLocalhost</c> too, before or after this call: its nodes, directory
    /// and certificates are replaced. The silos use the membership of production.
    /// </summary>
    /// <param name="builder">The test cluster.</param>
    /// <param name="cluster">The nodes, for a test that sets faults. Default: a new node for each initial silo. With two
    /// silos, only the first is a node, and the second is a guest.</param>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentException">The test cluster has fewer silos than <paramref name="cluster"/> has nodes.</exception>
    public static InProcessTestClusterBuilder UseWriteOnceInMemory(this InProcessTestClusterBuilder builder, MemoryCluster? cluster = null)
    {
        cluster = NodesFor(builder.Options.InitialSilosCount, cluster);
        SetUseTestClusterMembership(builder.Options, false);
        return builder
            .ConfigureSilo((options, silo) => MemorySilo.Add(silo, cluster, options.SiloName))
            .ConfigureClient(client => MemoryClient.Add(client, cluster));
    }

    /// <inheritdoc cref="UseWriteOnceInMemory(InProcessTestClusterBuilder, MemoryCluster)"/>
    public static TestClusterBuilder UseWriteOnceInMemory(this TestClusterBuilder builder, MemoryCluster? cluster = null)
    {
        var source = new TestClusterConfigurator.Source(NodesFor(builder.Options.InitialSilosCount, cluster));
        return builder
            .ConfigureHostConfiguration(configuration => configuration.Add(source))
            .AddSiloBuilderConfigurator<TestClusterConfigurator.Silo>()
            .AddClientBuilderConfigurator<TestClusterConfigurator.Client>();
    }

    /// <summary>
    /// Makes the silo of a web application a cluster of one node, on a disk in memory and on free ports of 127.0.0.1, whatever nodes and
    /// directory the application names. So several applications run at a time.
    /// <code>
    /// await using var factory = new WebApplicationFactory&lt;Program&gt;().WithWebHostBuilder(web => web.UseWriteOnceInMemory());
    /// </code>
    /// </summary>
    /// <param name="builder">The host of an application that is a silo.</param>
    /// <param name="cluster">The node, for a test that sets faults or starts the application again on the same disk. Default: a new
    /// one.</param>
    /// <returns>The same builder.</returns>
    public static IWebHostBuilder UseWriteOnceInMemory(this IWebHostBuilder builder, MemoryCluster? cluster = null) =>
        builder.ConfigureServices(services => services.AddOrleans(silo => MemorySilo.Add(silo, cluster ?? new MemoryCluster(1), null)));

    private static MemoryCluster NodesFor(int silos, MemoryCluster? cluster)
    {
        // Two nodes would survive no failure, so the second silo is a guest.
        cluster ??= new MemoryCluster(silos < 3 ? 1 : silos);
        var nodes = cluster.Nodes.Count;
        return silos >= nodes
            ? cluster
            : throw new ArgumentException(
                $"The test cluster has {silos} silos for {nodes} nodes. Pass {nodes} to the constructor of the builder, whose default is 2."
            );
    }

    /// <summary>Orleans keeps this option internal. With it, the test cluster replaces our membership after all configuration.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_UseTestClusterMembership")]
    private static extern void SetUseTestClusterMembership(InProcessTestClusterOptions options, bool value);
}
