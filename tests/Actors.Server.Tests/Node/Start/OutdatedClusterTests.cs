using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>Clusters that an earlier release has left below the first format in which nodes serve. Actors.Upgrade.Tests has the real
/// stores and programs of those releases.</summary>
public sealed class OutdatedClusterTests
{
    private const int Outdated = 15;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lone_node_leaves_its_store_as_it_is_and_a_majority_updates_the_cluster()
    {
        await using var nodes = await BareNodes.StartAsync();
        await nodes.StopAllAsync();
        foreach (var name in nodes.Names)
            Leave(((MembershipHost)nodes.Create(name).Membership!).Settings, ClusterConfiguration.Serving.In(Outdated));

        var first = nodes.StartAsync("n1");
        await Eventually.IsAsync("n1 waits", () => Task.FromResult(nodes["n1"].WaitsBecause?.StartsWith("waits for 2 of 3") == true));
        Assert.Equal(1, StoreOwner.Of(nodes["n1"].Store.Opened.Read)!.Epoch);
        await Task.WhenAll(first, nodes.StartAsync("n2"));

        await UpdatedAsync("n1");
        await nodes.StartAsync("n3");
        await UpdatedAsync("n3");
        Assert.Null(nodes["n3"].NotVotingReason);

        Task UpdatedAsync(string node) =>
            Eventually.IsAsync($"{node} is updated", () => Task.FromResult(nodes[node].Configuration is { Epoch: 3, Format: 16 }));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Nothing_is_served_before_the_last_heir_has_finished()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(Build);
        await Register("n1").TryInitializeAsync("shipped", Token);
        var settings = nodes.Nodes.Keys.Select(node => nodes.Services(node).GetRequiredService<MembershipHost>().Settings).ToList();
        await nodes.StopAsync();
        Directory.Delete(nodes.DataOf("n3"), recursive: true);
        foreach (var each in settings[..2])
            Leave(each, ClusterConfiguration.Serving.Replacing("n3") with { Format = Outdated });

        var (host, guest) = (Build("n1"), nodes.BuildGuest("guest"));
        var n1 = host.Services.GetRequiredService<MembershipHost>();
        Task[] starts = [nodes.StartAsync("n1", host), nodes.StartAsync("n2", Build("n2")), nodes.StartAsync("guest", guest)];
        var waiting = guest.Services.GetRequiredService<Membership.ISiloMembership>();
        await Eventually.IsAsync("the guest is told to wait", () =>
            Task.FromResult(n1.HasApplicationRegisters && waiting.WaitsBecause?.Contains("updating the cluster's format") == true)
        );
        // Without n3, a decision needs the vote of n1.
        Assert.Null(n1.Registers.Inspect(NodeKeys.Configuration(3)).Held);
        Assert.DoesNotContain(starts, start => start.IsCompleted);

        await Task.WhenAll([.. starts, nodes.StartAsync("n3", Build("n3"))]);
        Assert.Equal((3, 16), (n1.Configuration.Epoch, n1.Configuration.Format));
        await nodes.StopAsync("n1");
        Assert.Equal("shipped", await Register("guest").WaitForValueAsync(Token));

        IHost Build(string node) => NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(o => nodes.Fill(o, node))));

        IWriteOnce<string> Register(string silo) => nodes.Services(silo).GetRequiredService<IRegisters>().WriteOnce<string>("order");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_heir_that_has_lost_its_disk_is_replaced_before_the_update()
    {
        await using var nodes = await BareNodes.StartAsync(4);
        var removal = nodes["n1"].Configuration.Removing(nodes["n1"].Cluster.Members, "n4") with { Format = Outdated };
        var settings = nodes.Names.Except(["n3"]).Select(name => nodes[name].Settings).ToList();
        await nodes.StopAllAsync();
        Directory.Delete(nodes.DirectoryOf("n3"), recursive: true);
        settings.ForEach(each => Leave(each, removal));
        await Task.WhenAll(nodes.Names.Select(name => nodes.StartAsync(name)));
        Assert.True(nodes["n1"].Configuration.IsOutdated);

        await ChangeSteps.UntilAcceptedAsync(() => nodes["n1"].Changes.ReplaceAsync("n3"));

        await Eventually.IsAsync("n3 votes in format 16", () =>
            Task.FromResult(nodes["n3"] is { NotVotingReason: null, Configuration: { Epoch: 4, Format: 16 } })
        );
    }

    [Theory]
    [InlineData(3, 15, 1, 15, true)]
    [InlineData(3, 15, 0, 3, true)]
    [InlineData(3, 16, 1, 15, true)]
    [InlineData(3, 16, 1, 16, false)]
    [InlineData(3, 16, 0, 3, false)]
    [InlineData(16, 16, 1, 15, false)]
    public void A_node_is_too_old_if_it_cannot_reach_our_format_by_itself(int min, int max, int epoch, int format, bool isTooOld)
    {
        var identity = ClusterIdentity.New("c", ["n1", "n2", "n3"]);
        var node = new NodeDescription("n1", identity, default, 1, null, true, false, false, false, 1, null, null, null)
        {
            Formats = new(min, max),
            Configuration = ClusterConfiguration.First with { Epoch = epoch, Format = format },
        };
        Assert.Equal(isTooOld, node.IsTooOld);
    }

    /// <summary>Makes the store of a stopped node remember a configuration.</summary>
    private static void Leave(MembershipSettings node, ClusterConfiguration configuration)
    {
        using var store = node.OpenStore();
        store.Note(NodeKeys.OwnConfiguration, AcceptorState.Initial with { Chosen = configuration.Proposal });
    }
}
