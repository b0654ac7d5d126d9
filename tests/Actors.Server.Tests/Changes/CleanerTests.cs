using System.Text;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Searches the stores and files of real nodes, without compression, for the registers that an added node has taken.</summary>
public sealed class CleanerTests : IAsyncDisposable
{
    private static readonly string[] Old = ["n1", "n2", "n3"];
    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 200).Select(number => new RegisterKey($"orders/{number:D3}"))];
    private static readonly SlotKey[] Floors = [.. Enumerable.Range(0, 20).Select(number => new SlotKey($"trimmed-{number}", 5))];

    private readonly NodeSet _nodes = new();
    private readonly LogLines _log = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IClusterOperator Operator => _nodes.Services("n1").GetRequiredService<IClusterOperator>();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    /// <summary>The store of n3 is one of an application, which cannot delete, and whose disk fails in the middle. The store of n4 fails
    /// to inherit at first.</summary>
    [Fact(Explicit = true)]
    public async Task Once_an_added_node_has_inherited_the_others_delete_its_share_and_free_the_space()
    {
        await _nodes.StartAsync(node =>
            Build(node, node == "n3" ? store => new FailingStore(store, NodeKeys.OwnCleanup, int.MaxValue, 1) : null)
        );
        await Task.WhenAll(Keys.Select(key => DecideAsync(key, ValueOf(key))));
        foreach (var floor in Floors)
            await Eventually.IsAsync("all have the floor", async () => await Host("n1").TrimAsync(floor, Token) == Old.Length);
        await Eventually.IsAsync("each node has each value", async () =>
        {
            await Task.WhenAll(from node in Old from key in Keys.Except(HeldBy(node)) select TeachAsync(node, key));
            return Old.All(node => HeldBy(node).Count() == Keys.Length);
        });

        _nodes.Extend("n4");
        FailingStore? heir = null;
        var joining = _nodes.StartAsync("n4", Build("n4", store => heir = new FailingStore(store, NodeKeys.OwnInheritance, times: 5)));
        await ChangeSteps.UntilAcceptedAsync(() => Operator.AddAsync("n4", _nodes.Nodes["n4"], false, Token));
        await joining;
        await Eventually.IsAsync("n4 has failed for a while", () =>
        {
            var hasBegun = Old.Any(node => CleanupRecord.Of(Node(node).Inspect) is not null);
            Assert.False(hasBegun && InheritanceRecord.Of(Node("n4").Inspect) is not { IsWhole: true }, "A node has not waited for n4.");
            return Task.FromResult(hasBegun && heir!.Failed == 5);
        });

        var health = _nodes.Services("n3").GetServices<IProblemSource>().OfType<CleanupHealth>().Single();
        await Eventually.IsAsync("n3 reports its failure", async () =>
            await health.FindProblemsAsync(Token) is [{ Kind: "cleanup-behind", Subject: "n3" }]
        );
        await Eventually.IsAsync("the status lists the job", async () =>
            (await Operator.GetStatusAsync(Token)).Nodes[2].BackgroundJobs?.Any(job => job is { Name: "cleanup", LastError: not null })
            == true
        );
        Assert.InRange(HeldBy("n3").Count(), ShareOf("n3").Count() + 1, Keys.Length - 1);
        await _nodes.StopAsync("n3");
        await _nodes.StartAsync("n3", Build("n3"));

        foreach (var node in Old)
        {
            await _log.WaitAsync($"Node {node} has deleted {Keys.Length - ShareOf(node).Count()} registers");
            Assert.Equal(ShareOf(node), HeldBy(node));
            Assert.NotEmpty(Files.With(_nodes.DataOf(node), MarkerOf(ShareOf(node).First())));
            Assert.All(Keys.Except(ShareOf(node)), key => Assert.Empty(Files.With(_nodes.DataOf(node), MarkerOf(key))));
            Assert.All(Floors, floor => Assert.Equal(floor.Slot, Node(node).FloorOf(floor)));
            Assert.False(CleanupRecord.Of(Node(node).Inspect)!.AwaitsCompaction);
        }
        var stores = _nodes.Services("n1").GetRequiredService<MembershipHost>().Cluster.Reconfiguration.Stores;
        var late = new PageRequest(StoreIds.Registers, Node("n1").Layout.Epoch, null);
        Assert.Contains("is an older copy", (await Assert.ThrowsAsync<BadHttpRequestException>(() => stores.ReadPageAsync(late))).Message);

        // They take the same registers back, and have forgotten nothing.
        await ChangeSteps.UntilAcceptedAsync(() => Operator.RemoveAsync("n4", false, Token));
        await Eventually.IsAsync("all have inherited", () => Task.FromResult(Old.All(node => HeldBy(node).Count() == Keys.Length)));
        foreach (var key in Keys)
            Assert.Equal(ValueOf(key), await DecideAsync(key, "another value"));
    }

    [Fact]
    public async Task One_that_stalls_is_a_problem_until_it_goes_on()
    {
        var time = new FakeTimeProvider();
        var health = new CleanupHealth(Options.Create(new SiloOptions { SiloName = "n1" }), time, _log);
        health.OnBegin();
        time.Advance(TimeSpan.FromMinutes(4));
        Assert.Empty(await health.FindProblemsAsync(Token));
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Contains("for 5 minutes", Assert.Single(await health.FindProblemsAsync(Token)).Detail);
        health.OnStep(deleted: 7);
        Assert.Empty(await health.FindProblemsAsync(Token));
        Assert.True(_log.Has("Node n1 deletes the registers that it no longer accepts: 7 so far."));
    }

    private static string MarkerOf(RegisterKey key) => $"the-value-of-{key}";

    /// <summary>So large that a cleanup takes several steps.</summary>
    private static string ValueOf(RegisterKey key) => string.Concat(Enumerable.Repeat(MarkerOf(key), 40));

    private RegisterHost Host(string node) => _nodes.Services(node).GetRequiredService<RegisterHost>();

    private PaxosNode Node(string node) => Host(node).Node;

    private IEnumerable<RegisterKey> HeldBy(string node) => Keys.Where(key => Node(node).Inspect(key).Held is not null);

    private IEnumerable<RegisterKey> ShareOf(string node) => Keys.Where(key => Host("n1").AcceptorsOf(key).Contains(node));

    /// <summary>On a busy machine, a node may have been skipped.</summary>
    private async Task TeachAsync(string node, RegisterKey key)
    {
        if ((await Host("n1").ReadAsync(key, Token)).Proposal is { } winner)
            await Node(node).LearnAsync(key, winner);
    }

    private async Task<string> DecideAsync(RegisterKey key, string value)
    {
        var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));
        Proposal? winner = null;
        // The proposer of n1 remembers what it has decided.
        var node = value == ValueOf(key) ? "n1" : "n3";
        while (winner is null)
            winner = (await Host(node).ProposeAsync(key, proposal, Token)).Proposal;
        return Encoding.UTF8.GetString(winner.Value.Bytes.Span);
    }

    private IHost Build(string node, Func<IRegisterStore, IRegisterStore>? wrap = null) =>
        NodeSet.Build(builder =>
        {
            builder.Logging.AddProvider(_log);
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options =>
                    {
                        _nodes.Fill(options, node);
                        options.Join = !Old.Contains(node);
                    })
                    .WithoutRoster()
            );
            builder.Services.AddSingleton<RegisterStoreFactory>(name =>
            {
                var store = RocksDbRegisterStore.Open(NodeDirectory.RegistersOf(_nodes.DataOf(name)), name, new() { Compress = false });
                return wrap?.Invoke(store) ?? store;
            });
        });
}
