using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Purges;

/// <summary>
/// The registers on which the product's asynchronous code runs in a world: each call goes to a proposer, and its task ends in an event of
/// the world. So all that code runs on the world's thread, and ends with the proposer's machine. The ledger sees each proposal and answer.
/// </summary>
internal sealed class HostRegisters(World world, Ledger ledger, ProposerHost host, SeededRandom random) : ILogRegisters
{
    private static readonly TimeSpan TimeoutMax = TimeSpan.FromSeconds(3);

    private readonly TimeSpan _timeout = random.Spread(8 * (world.Plan.Latency + world.Plan.SyncTime), TimeoutMax);

    /// <summary>Whether it reads slots one by one, as in a large cluster.</summary>
    private readonly bool _readsSingly = random.Chance(0.2);

    /// <summary>The write or clear on whose behalf it proposes; null for none.</summary>
    public Change? Change { get; set; }

    private TimeSpan Timeout =>
        world.Healed ? TimeoutMax
        : Change is { ReachesOnly: not null, HasEnded: false } ? 4 * (world.Plan.Latency + world.Plan.SyncTime)
        : _timeout;

    bool ILogRegisters.ReadsLast => true;

    Random ILogRegisters.Random => random;

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        var (slot, own) = (world.Boundary.OnWrite(key), ledger.OnProposed(key.Slot, proposal, Change));
        if (slot.FollowsVersion)
            ledger.OnRide(slot.Slot);
        return CallAsync(key.Key, own, caller => host.Propose(caller, key.Key, own, Timeout, slot));
    }

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        CallAsync(key, null, caller => host.Read(caller, key, Timeout));

    Task<Outcome> ILogRegisters.ReadLastAsync(SlotKey log, CancellationToken cancellationToken) =>
        _readsSingly ? Task.FromResult(Outcome.NoLastSlot) : CallAsync(log.Key, null, caller => host.ReadLast(caller, log, Timeout));

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default)
    {
        if (!PurgeList.Covers(below.Key))
            world.Trimming.OnTrim(host.Node, below);
        host.Trim(below, recent: null);
        return Task.FromResult(0);
    }

    void ILogRegisters.TrimRecent(SlotKey below, int slots) => host.Trim(below, slots);

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) => throw new NotSupportedException();

    /// <summary>Now and then a caller goes on late. Often that is one that has met a closed log, so that others meet it, too.</summary>
    private TimeSpan DrawStall(Outcome outcome) =>
        !world.Healed && random.Chance(StateRecord.GenerationOf(outcome.Proposal) is null ? 0.02 : 0.3)
            ? random.Between(TimeSpan.Zero, world.Plan.FaultsEnd / 20)
            : TimeSpan.Zero;

    private Task<Outcome> CallAsync(RegisterKey key, Proposal? own, Action<Caller> begin)
    {
        var answer = new TaskCompletionSource<Outcome>();
        begin(
            new Asked(outcome =>
            {
                ledger.OnOutcome(key, outcome);
                var told = ledger.AsProposed(world.Boundary.OnAnswer(key, own, outcome));
                host.Node.After(DrawStall(outcome), () => answer.SetResult(told));
            })
        );
        return answer.Task;
    }
}
