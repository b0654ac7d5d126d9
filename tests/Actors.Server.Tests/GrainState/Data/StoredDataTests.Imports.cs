using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Actors.Server.Data;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

public sealed partial class StoredDataTests
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task An_import_compares_the_version_that_it_has_read_for_the_check_of_transactions(bool isDryRun)
    {
        var (changes, logs, _) = ChangesApart();
        var log = logs.StateOf(WishesOf("read-once"));
        var position = log.PositionAt(await log.FindAsync(0), etag: null);
        await log.WriteAsync(position, "{}"u8.ToArray());

        var results = await changes.ImportAsync([ImportOf("read-once") with { ETag = position.ETag, IsDryRun = isDryRun }]);

        Assert.Equal(StateChangeOutcome.Replaced, results[0].Outcome);
    }

    [Fact]
    public async Task The_dry_run_of_an_import_finds_the_transaction_of_a_state_that_moves_in()
    {
        var (changes, _, registers) = ChangesApart("guest");
        var id = new GrainStateId(GrainId.Parse("invoice/imported"), "state", "invoices");
        await StorageOf("guest", "old").WriteStateAsync(id.State, id.Grain, new GrainState<Wishes>(new()));
        var open = new Proposal(ProposalId.New(), StateRecord.Whole("""{"PendingStates":[{"TransactionManager":{}}]}"""u8.ToArray())!);
        registers.Fault = async (_, next) =>
        {
            var beforeMove = await next();
            registers.TryDecide(new SlotKey(GrainLogNames.Of(id), 0).Key, open);
            return beforeMove;
        };

        var results = await changes.ImportAsync([ImportOf("moved") with { Id = id, IsDryRun = true }]);

        Assert.Contains("unfinished transaction", results[0].Refusal, StringComparison.Ordinal);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task New_states_of_an_import_need_no_read_if_the_log_of_the_first_is_empty(bool isFirstUsed)
    {
        var (changes, logs, registers) = ChangesApart();
        StateChange[] states = [.. Enumerable.Range(0, 3).Select(key => ImportOf($"unread-{isFirstUsed}-{key}"))];
        if (isFirstUsed)
            await StateReplacement.MakeAsync(logs.StateOf(states[0].Id), states[0]);

        var results = await changes.ImportAsync(states);

        Assert.All(results, result => Assert.Equal(StateChangeOutcome.Created, result.Outcome));
        Assert.Equal(isFirstUsed ? 1 : 3, registers.Decided.Count);
    }

    private static StateChange ImportOf(string key) => new(WishesOf(key), """{"Note":"tea"}"""u8.ToArray(), null) { MayHaveMore = true };

    /// <summary>Its own reads go to other registers than those of the storage. So an outcome shows whose read has counted.</summary>
    private (StateChanges Changes, GrainLogs Logs, MemoryRegisters Registers) ChangesApart(string silo = "n1")
    {
        var registers = new MemoryRegisters();
        var logs = new GrainLogs(() => registers, Hang.OfWait, TimeProvider.System);
        return (ActivatorUtilities.CreateInstance<StateChanges>(shop.Nodes.Services(silo), logs), logs, registers);
    }
}
