using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;

namespace Actors.Server.Tests;

/// <summary>Orleans' own test cluster: its first silos are the nodes, and each that is added later is a guest.</summary>
public sealed class OrleansTestClusterTests
{
    private static readonly Dictionary<string, string> Nodes = Enumerable
        .Range(0, 3)
        .Zip(FreePorts.Cluster(nodes: 3).Split(','))
        .ToDictionary(node => $"Secondary_{node.First}", node => node.Second.Split('=')[1]);

    private static readonly TempDirectory Data = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_can_be_added()
    {
        using var data = Data;
        var builder = new TestClusterBuilder(3).AddSiloBuilderConfigurator<Silo>().AddClientBuilderConfigurator<Client>();
        builder.Options.UseTestClusterMembership = false;
        await using var cluster = builder.Build();
        await cluster.DeployAsync();
        var added = (InProcessSiloHandle)await cluster.StartAdditionalSiloAsync();
        await BusyMachine.KnowEachOtherAsync(cluster.Silos.Cast<InProcessSiloHandle>().Select(silo => silo.ServiceProvider));
        Assert.DoesNotContain(added.Name, Nodes.Keys);
        Assert.Equal(1, await cluster.GrainFactory.GetGrain<ICartGrain>("Ada").AddAsync(1));
        Assert.Equal(3, await added.ServiceProvider.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("Ada").AddAsync(2));
        await cluster.StopSiloAsync(added);
        Assert.Equal(6, await cluster.GrainFactory.GetGrain<ICartGrain>("Ada").AddAsync(3));
    }

    private sealed class Silo : ISiloConfigurator
    {
        public void Configure(ISiloBuilder siloBuilder) =>
            siloBuilder.UseWriteOnce(o =>
            {
                var name = siloBuilder.Configuration["Orleans:Name"]!;
                foreach (var (node, address) in Nodes)
                    o.Nodes[node] = address;
                o.Votes = Nodes.ContainsKey(name);
                if (o.Votes)
                    (o.Node, o.DataDirectory) = (name, Path.Combine(Data.Path, name));
            });
    }

    private sealed class Client : IClientBuilderConfigurator
    {
        public void Configure(IConfiguration configuration, IClientBuilder clientBuilder) =>
            clientBuilder.UseWriteOnce(o =>
            {
                foreach (var (node, address) in Nodes)
                    o.Nodes[node] = address;
            });
    }
}
