using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Repairs;

namespace Actors.Server.Tests;

/// <summary>The repairs for which no operator asks.</summary>
public sealed class RepairScheduleTests : IAsyncLifetime
{
    private static readonly Proposal Value = new(ProposalId.New(), new(new byte[100], ""));

    private readonly VirtualNodes _nodes = new();

    public async ValueTask InitializeAsync() => await AwaitSyncAsync();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    /// <summary>While n1 is down, n2 must take over the comparison.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("n3", StoreIds.Registers), InlineData("n3", StoreIds.Clustering), InlineData("n1", StoreIds.Registers)]
    public async Task A_restarted_node_gets_what_it_has_missed_by_itself(string node, string store)
    {
        await _nodes.StopAsync(node);
        var missed = await DecideWithoutAsync(node, 300, store);
        await _nodes.AdvanceUntilAsync($"{node} is behind", () =>
            _nodes["n2"].Health.ReportOf(store)?.Behind?.GetValueOrDefault(node) is { WritesBehind: >= 300 }
        );

        _nodes.Start(node);

        await _nodes.AdvanceUntilAsync($"{node} has caught up", () => Holds(node, missed, store));
        await AwaitSyncAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_gap_that_no_journal_names_is_filled_within_a_day()
    {
        // The first pass must have ended before the clock jumps.
        await _nodes.AdvanceAsync(TimeSpan.FromMinutes(1));
        var row = KeyValuePair.Create(new RegisterKey("gap"), AcceptorState.Initial with { Chosen = Value });
        await _nodes["n2"].StoreOf().DoAsync(own => own.Repairs.Take(new([row], null)));

        _nodes.Time.Advance(TimeSpan.FromDays(1));

        await _nodes.AdvanceUntilAsync("the gap is filled", () => Holds("n3", [row.Key]));
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    public async Task Repair_finishes_through_crashes_and_restarts_while_callers_saturate_the_nodes(int seed)
    {
        var (random, decided) = (new Random(seed), new List<RegisterKey>());
        _nodes.IsSaturated = true;
        for (var restart = 0; restart < 6; restart++)
        {
            var node = VirtualNodes.Layout.Nodes[random.Next(3)];
            // A node that cannot save its journal returns as after a crash.
            _nodes.DiskOf(node).FailsWrites = random.Next(2) == 0;
            await _nodes.StopAsync(node);
            _nodes.DiskOf(node).FailsWrites = false;
            decided.AddRange(await DecideWithoutAsync(node, random.Next(1, 400)));
            _nodes.Start(node);
            await _nodes.AdvanceAsync(2 * random.NextDouble() * StoreRepairer.Interval);
        }

        await _nodes.AdvanceUntilAsync("all have each decision", () => VirtualNodes.Layout.Nodes.All(node => Holds(node, decided)));
        await AwaitSyncAsync();
    }

    private Task AwaitSyncAsync() => _nodes.AdvanceUntilAsync("all are in sync", () => _nodes["n2"].Health.FindBehind() is { Count: 0 });

    private bool Holds(string node, IEnumerable<RegisterKey> keys, string store = StoreIds.Registers) =>
        keys.All(key => _nodes[node].StoreOf(store).Inspect(key).Held == Value);

    private async Task<RegisterKey[]> DecideWithoutAsync(string absent, int count, string store = StoreIds.Registers)
    {
        RegisterKey[] keys = [.. Enumerable.Range(0, count).Select(_ => new RegisterKey($"{Guid.NewGuid():N}"))];
        RegisterMessage[] votes = [.. keys.Select(key => new RegisterMessage(key, new Accept(Ballot.Owner, Value)))];
        foreach (var node in VirtualNodes.Layout.Nodes.Except([absent]))
            await _nodes[node].StoreOf(store).DoAsync(own => own.Process(votes, default));
        return keys;
    }
}
