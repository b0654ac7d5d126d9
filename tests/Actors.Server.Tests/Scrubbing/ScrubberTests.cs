using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Health;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

public sealed class ScrubberTests
{
    [Theory(Explicit = true), InlineData("registers"), InlineData("cluster")]
    public async Task Cold_damage_takes_a_node_out_but_not_while_another_node_is_down(string store)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows does not let a test write to the files of an open store.");
        await using var nodes = new NodeSet();
        await nodes.StartAsync(Build);
        await UntilAsync("all nodes are verified", status => status.Nodes.All(node => node.VerifiedAt is not null));

        await nodes.StopAsync("n3");
        Files.FlipBit(Directory.GetFiles(Path.Combine(nodes.DataOf("n2"), store, "rocksdb"), "*.log").Max()!, 20);
        await UntilAsync("n2 votes on, and its scrub is overdue", status =>
            status.Decides
            && status.Problems.Any(problem => problem is { Name: "scrub-overdue", Subject: "n2" } && problem.Detail.Contains("n3"))
        );

        await nodes.StartAsync("n3", Build("n3"));
        await UntilAsync("n2 is out", status => status.Decides && status.Nodes[1].Problem?.Contains(": actors replace n2") == true);
        Assert.Contains(": actors replace n2", await nodes.Services("n2").GetRequiredService<IServing>().FindProblemAsync());
        Assert.False(await nodes.Services("n1").GetRequiredService<RegisterHost>().Node.VotesAsync("n2"));

        var changes = nodes.Services("n1").GetRequiredService<IClusterOperator>();
        var token = TestContext.Current.CancellationToken;
        Assert.Contains("an empty data directory", await changes.ReplaceAsync("n2", cancellationToken: token));
        Assert.Contains("not vote", await changes.SetZonesAsync(nodes.Nodes.Keys.ToDictionary(node => node), token));

        IHost Build(string node) =>
            SiloHosts.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(options => Fill(options, node))));

        void Fill(WriteOnceNodeOptions options, string node)
        {
            nodes.Fill(options, node);
            options.ScrubWithin = TimeSpan.FromSeconds(10);
        }

        Task UntilAsync(string what, Func<ClusterStatus, bool> holds) =>
            Eventually.IsAsync(what, async () => holds(await nodes.Services("n1").GetRequiredService<IClusterOperator>().GetStatusAsync()));
    }
}
