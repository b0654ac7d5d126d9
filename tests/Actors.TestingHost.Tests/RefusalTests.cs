using System.Net;
using Actors.Server.Hosting;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

/// <summary>Test clusters that cannot work say so at once, and say what does. None of them opens a port or a store.</summary>
public sealed class RefusalTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void Two_nodes_are_no_cluster()
    {
        Assert.Contains("Pass 3", Assert.Throws<ArgumentException>(() => new TestClusterBuilder().UseWriteOnceInMemory(new(3))).Message);
        Assert.Throws<ArgumentOutOfRangeException>(() => new MemoryCluster(2));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("n", "has renamed it to 'Silo_0'")]
    [InlineData("Silo_", "tells the other silos port")]
    public async Task UseWriteOnce_in_an_InProcessTestCluster_names_the_call_that_works(string prefix, string cause)
    {
        await using var cluster = new InProcessTestClusterBuilder(1).ConfigureSilo((_, silo) => Node.Use(silo, prefix)).Build();
        await RefusesAsync(() => cluster.DeployAsync(Token), cause);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task UseWriteOnce_in_the_primary_of_a_TestCluster_names_the_call_that_works()
    {
        await using var cluster = new TestClusterBuilder(3).AddSiloBuilderConfigurator<Node>().Build();
        await RefusesAsync(() => cluster.DeployAsync(Token), "starts it alone");
    }

    private static async Task RefusesAsync(Func<Task> deploy, string cause)
    {
        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(deploy);
        Assert.Contains(cause, refusal.Message);
        Assert.Contains("UseWriteOnceInMemory()", refusal.Message);
        Assert.False(Directory.Exists("refused"));
    }

    private sealed class Node : ISiloConfigurator
    {
        public void Configure(ISiloBuilder siloBuilder) => Use(siloBuilder, "n");

        public static void Use(ISiloBuilder silo, string prefix) =>
            silo.UseWriteOnce(
                (WriteOnceNodeOptions options) =>
                {
                    (options.Node, options.DataDirectory) = ($"{prefix}0", "refused");
                    foreach (var (number, node) in new MemoryCluster(3).Nodes.Index())
                        options.Nodes[$"{prefix}{number}"] = $"{IPAddress.Loopback}:{node.Ports.First}";
                }
            );
    }
}
