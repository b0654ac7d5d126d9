using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// The activations of one grain, several at once, on nodes and clients. Each reads the last slot of the grain's log, writes some versions
/// behind it, and trims with each. A read must return a slot's winner, and no earlier slot than any that was known to be decided when it
/// began. So all reads and writes are linearizable in the order of their slots.
/// </summary>
internal sealed class StateWorkload
{
    private const string Log = "grains/g";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private readonly World _world;
    private readonly Workload _workload;
    private readonly List<Proposal> _proposed = [];

    public StateWorkload(World world, Workload workload)
    {
        (_world, _workload) = (world, workload);
        for (var number = 0; number < world.Plan.Activations; number++)
        {
            // They come in groups, so that they collide.
            var first = world.Plan.FaultsEnd * world.Plan.Stream($"activations {number / 4}").NextDouble();
            var random = world.Plan.Stream($"activation {number}");
            world.Events.At(first + 8 * (world.Plan.Latency + world.Plan.SyncTime) * random.NextDouble(), () => Activate(random));
        }
    }

    /// <summary>The vote that a reply shows, with its whole value; null if it shows none.</summary>
    public AcceptedPair? VoteIn(LastSlot reply) =>
        reply.State.Accepted is { } pair ? pair with { Proposal = _proposed.First(own => ValueDigest.Shows(pair.Proposal, own)) } : null;

    public static RegisterKey KeyOf(long slot) => new SlotKey(Log, slot).Key;

    private void Activate(SeededRandom random)
    {
        var machine = random.Chance(_world.Plan.ThroughClients) ? random.Pick<Machine>(_world.Clients) : random.Pick(_world.Nodes);
        if (!machine.Serves)
            return;
        var (host, known) = (random.Pick(machine.Proposers), _world.Trimming.LastDecided(Log));
        _world.Trace?.Add(_world.Now, -1, $"reads the last slot at {machine.Name}");
        host.ReadLast(Then(host, OnRead), new SlotKey(Log, 0), Timeout);

        void OnRead(Outcome outcome)
        {
            _world.Trace?.Add(_world.Now, -1, $"the last slot at {machine.Name}: {outcome.Slot}, {outcome.Kind}");
            if (outcome.Kind == OutcomeKind.Unknown)
            {
                // The slot before a guess is decided, and a proposal finishes what is open.
                _world.Statistics.LastSlotsGuessed++;
                Write(host, Math.Max(0, outcome.Slot), 1 + random.Next(3), random);
                return;
            }
            _world.Statistics.LastSlotsProved++;
            if (outcome.Slot < known)
                _world.Report("Linearizability", $"slot {outcome.Slot} is read as the last one, and slot {known} was decided before");
            if (outcome.Proposal == TrimmedSlot.Proposal)
                _world.Report("Trimming", $"slot {outcome.Slot} is read as the last one, and as forgotten");
            else if (outcome.Proposal is { } winner)
                _world.Monitor.OnLearned(KeyOf(outcome.Slot), winner);
            Write(host, outcome.Slot + 1, random.Next(3), random);
        }
    }

    private void Write(ProposerHost host, long slot, int versions, SeededRandom random, SystemKey? won = null)
    {
        if (versions == 0)
            return;
        var own = _workload.NewProposal(KeyOf(slot), random);
        _proposed.Add(own);
        var key = new SystemKey(new SlotKey(Log, slot), won);
        host.Propose(Then(host, OnWritten), key.Key, own, Timeout, key);

        void OnWritten(Outcome outcome)
        {
            if (outcome.Proposal is not { } winner)
                return;
            _world.Monitor.OnLearned(KeyOf(slot), winner);
            if (winner == own && slot > 0 && random.Chance(0.8))
            {
                var below = new SlotKey(Log, slot);
                _world.Trimming.OnTrim(host.Node, below);
                host.Trim(below, recent: random.Chance(0.7) ? 1 : null);
            }
            Write(host, slot + 1, versions - 1, random, winner == own ? key : null);
        }
    }

    /// <summary>A caller that goes on in an event of its own.</summary>
    private Continuation Then(ProposerHost host, Action<Outcome> next) =>
        new(outcome => _world.Events.After(TimeSpan.Zero, () => host.Node.WhenAwake(() => next(outcome))));

    private sealed class Continuation(Action<Outcome> next) : Caller
    {
        public override void Complete(Outcome outcome) => next(outcome);
    }
}
