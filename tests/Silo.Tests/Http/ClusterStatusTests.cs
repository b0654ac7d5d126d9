using System.Text.Json;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Tests;

/// <summary>The answer of <c>/cluster</c> about a node whose acceptors cannot be asked.</summary>
[Collection(ProcessClusterCollection.Name)]
public sealed class ClusterStatusTests(ProcessCluster shared)
{
    [Fact(Explicit = true)]
    public async Task A_node_whose_silo_is_not_there_is_not_silent_and_says_what_is_wrong()
    {
        var cluster = await shared.WholeAsync();
        JsonElement store = default;
        await Eventually.IsAsync("n3 names its store", async () =>
            (store = (await NodeAsync(cluster)).GetProperty("storeId")).ValueKind == JsonValueKind.String
        );
        var registers = store.GetGuid();
        await cluster.KillAsync("n3");
        await Eventually.IsAsync("n3 is silent", async () => (await NodeAsync(cluster)).GetProperty("state").GetString() == "Silent");

        // Its part in the clustering alone, with nothing that could answer for its registers.
        await using (var bare = Bare(cluster, registers))
        {
            await bare.StartMembershipAsync(CancellationToken.None);
            Assert.Null(NotVotingReasonOf(bare));
            var node = await RefusingAsync(cluster);
            Assert.StartsWith(
                "The node is up, but its silo does not answer: ",
                node.GetProperty("problem").GetString(),
                StringComparison.Ordinal
            );
        }
        await using (var foreign = Bare(cluster, Guid.NewGuid()))
        {
            await foreign.StartMembershipAsync(CancellationToken.None);
            var node = await RefusingAsync(cluster);
            Assert.Equal(NotVotingReasonOf(foreign), node.GetProperty("problem").GetString());
        }
    }

    /// <summary>n3, once n1 has reached it again.</summary>
    private static async Task<JsonElement> RefusingAsync(ProcessCluster cluster)
    {
        JsonElement node = default;
        await Eventually.IsAsync("n3 refuses", async () =>
            (node = await NodeAsync(cluster)).GetProperty("state").GetString() == "Refusing"
        );
        return node;
    }

    private static string? NotVotingReasonOf(SiloStart node) => ((MembershipHost)node.Membership!).NotVotingReason;

    private static SiloStart Bare(ProcessCluster cluster, Guid registers)
    {
        var options = new WriteOnceClusteringOptions { DataDirectory = Path.Combine(cluster.DataOf("n3"), "cluster") };
        foreach (var node in ProcessCluster.Nodes)
            options.Nodes[node] = cluster.TransportOf(node).Authority;
        var settings = new MembershipSettings("n3", "actors", options, NullLoggerFactory.Instance, TimeProvider.System);
        return new SiloStart(new MembershipHost(settings, [new Registers(registers)]), new ServiceCollection().BuildServiceProvider());
    }

    private sealed class Registers(Guid id) : IBoundStore
    {
        public string Name => "registers";

        public Guid Open() => id;
    }

    /// <summary>n3, as n1 sees it.</summary>
    private static async Task<JsonElement> NodeAsync(ProcessCluster cluster)
    {
        using var answer = await cluster["n1"].Client.GetAsync("/cluster");
        return (await answer.JsonAsync())
            .GetProperty("nodes")
            .EnumerateArray()
            .Single(node => node.GetProperty("name").GetString() == "n3");
    }
}
