using System.Text;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using static Actors.Server.Tests.ChangeSteps;

namespace Actors.Server.Tests;

/// <summary>Silos of which some have <c>UseWriteOnceClustering</c> alone, and others <c>AddWriteOnce</c> too, while the nodes
/// change.</summary>
public sealed class StoreKindTests : IAsyncDisposable
{
    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 200).Select(number => new RegisterKey($"orders/{number}"))];

    private readonly SiloSet _silos = new();
    private readonly HashSet<string> _withRegisters = [];

    public StoreKindTests() =>
        _silos.After = (silo, name) =>
        {
            if (_withRegisters.Contains(name))
                _silos.AddRegisters(silo, name);
        };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _silos.DisposeAsync();

    [Fact(Explicit = true)]
    public async Task A_node_without_registers_is_refused_and_if_it_is_added_all_the_same_the_change_waits_for_them()
    {
        await DecideWithoutN3Async();
        _silos.Extend("n4");
        var joining = _silos.StartAsync("n4");
        string? refusal = null;
        await Eventually.IsAsync("n4 answers", async () =>
            (refusal = await Node("n1").Changes.AddAsync("n4", _silos.TransportOf("n4")))?.Contains("does not answer") != true
        );
        Assert.Contains("n4 has the stores clustering, and n1, n2, n3 have clustering and registers", refusal);
        Assert.Contains("AddWriteOnce", refusal);

        await AddUncheckedAsync(joining);

        await WaitAsync(() => Node("n4").NotVotingReason?.Contains("AddWriteOnce") == true);
        Assert.Contains("n4 has not inherited everything", await Node("n1").Changes.RemoveAsync("n2", othersMayBeDown: true));
        Assert.Null(CleanupOf("n1"));

        await RestartWithRegistersAsync("n4");

        await WaitAsync(() => Node("n4").NotVotingReason is null && CleanupOf("n1") is { IsWhole: true });
        await _silos.KillAsync("n2");
        await DecideAsync("n3", "cancelled");
    }

    [Fact(Explicit = true)]
    public async Task A_node_that_an_earlier_release_has_added_without_registers_does_not_vote_on_them_until_it_is_replaced()
    {
        await DecideWithoutN3Async();
        _silos.Extend("n4");
        await AddUncheckedAsync(_silos.StartAsync("n4"));
        await BindAsEarlierReleaseAsync(Node("n4"));
        await _silos.Log.WaitAsync("n4 has never had the store 'registers'");
        Assert.Null(CleanupOf("n1"));

        await RestartWithRegistersAsync("n4");

        Assert.Contains("has not inherited", Node("n4").NotVotingReason);
        Assert.Contains("actors replace n4", Node("n4").NotVotingReason);
        Assert.NotNull(Registers("n4").Node.NotVotingReason);

        await _silos.KillAsync("n4");
        await _silos.LoseDiskAsync("n4", _silos.DirectoryOf("n4"), _silos.RegistersOf("n4"));
        await _silos.StartAsync("n4");
        await UntilAcceptedAsync(() => Node("n1").Changes.ReplaceAsync("n4"));

        await WaitAsync(() => Node("n4").NotVotingReason is null && CleanupOf("n1") is { IsWhole: true });
        await _silos.KillAsync("n2");
        await DecideAsync("n3", "cancelled");
    }

    [Fact(Explicit = true)]
    public async Task A_cluster_that_has_changed_its_nodes_adds_the_registers_later()
    {
        await StartAllAsync();
        _silos.Extend("n4");
        var joining = _silos.StartAsync("n4");
        await UntilAcceptedAsync(() => Node("n1").Changes.AddAsync("n4", _silos.TransportOf("n4")));
        await joining;
        await SettledAsync(Node("n1"));

        await RestartWithRegistersAsync("n1");
        await SettledAsync(Node("n1"));
        Assert.Contains("n3, n4 lack the store 'registers'", await Node("n2").Changes.RemoveAsync("n2"));
        await Task.WhenAll(_silos.Names.Skip(1).Select(_silos.KillAsync));
        _withRegisters.UnionWith(_silos.Names);
        await Task.WhenAll(_silos.Names.Skip(1).Select(_silos.StartAsync));

        Assert.All(_silos.Names, name => Assert.Null(Node(name).NotVotingReason));
        await DecideAsync("n4", "shipped");
        await UntilAcceptedAsync(() => Node("n2").Changes.RemoveAsync("n1"));
        Assert.Contains(StoreIds.Registers, Node("n2").Configuration.Members!.Acceptors.Keys);
        await SettledAsync(Node("n2"));
        await DecideAsync("n3", "cancelled");
    }

    private MembershipHost Node(string name) => _silos.Services(name).GetRequiredService<MembershipHost>();

    private RegisterHost Registers(string name) => _silos.Services(name).GetRequiredService<RegisterHost>();

    private CleanupRecord? CleanupOf(string name) => CleanupRecord.Of(Registers(name).Node.Inspect);

    private Task StartAllAsync() => Task.WhenAll(_silos.Names.Select(_silos.StartAsync));

    private async Task DecideWithoutN3Async()
    {
        _withRegisters.UnionWith(_silos.Names);
        await StartAllAsync();
        await _silos.KillAsync("n3");
        await DecideAsync("n1", "shipped");
        await _silos.StartAsync("n3");
    }

    private async Task RestartWithRegistersAsync(string name)
    {
        await _silos.KillAsync(name);
        _withRegisters.Add(name);
        await _silos.StartAsync(name);
    }

    /// <summary>Adds n4 as a node of 0.5 does, which compares no stores.</summary>
    private async Task AddUncheckedAsync(Task joining)
    {
        await Node("n1").DecideAsync(Node("n1").Configuration.Adding(Node("n1").Cluster.Members, "n4", _silos.TransportOf("n4")));
        await joining;
    }

    /// <summary>An heir of 0.5 binds the stores that it has, and registers a start.</summary>
    private async Task BindAsEarlierReleaseAsync(MembershipHost heir)
    {
        await WaitAsync(() => InheritanceRecord.Of(heir.Registers.Inspect) is { IsWhole: true });
        var (binding, start) = (NodeKeys.Stores(heir.Cluster.BoundName), NodeKeys.OwnStart(heir.Cluster.BoundName));
        var stores = new StoreIds(new Dictionary<string, Guid> { [StoreIds.Clustering] = heir.Registers.StoreId });
        await Node("n1").Paxos.Identity.ProposeAsync(binding, IdentityProposal.Of(binding, stores.Encode()), Token);
        await heir.Registers.NoteAsync(start, IdentityProposal.Of(start, new StartRecord(1, Guid.NewGuid()).Encode()));
    }

    private Task DecideAsync(string node, string value) =>
        Task.WhenAll(
            Keys.Select(async key =>
            {
                var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));
                Proposal? winner = null;
                await Eventually.IsAsync($"{key} is decided", async () =>
                    (winner = (await Registers(node).ProposeAsync(key, proposal, Token)).Proposal) is not null
                );
                Assert.Equal("shipped", Encoding.UTF8.GetString(winner!.Value.Bytes.Span));
            })
        );
}
