using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// An activation of a grain: it proposes slot by slot, with a new value each time, and owns the slot after one that it has won. Other
/// writers do the same in the same log, and callers that know nothing of owners propose and read beside its writes.
/// </summary>
internal sealed class Writer(World world, Workload workload, Backups backups, SeededRandom random)
{
    private Machine? _machine;
    private SystemKey? _won;
    private long _next = 1;

    /// <summary>Begins the writers of a world, and its backups.</summary>
    public static void Begin(World world, Workload workload)
    {
        var backups = new Backups(world);
        for (var number = 0; number < world.Plan.Writers; number++)
            new Writer(world, workload, backups, world.Plan.Stream($"writer {number}")).Plan(Arrival.Read);
    }

    private void Plan(Arrival arrival) =>
        world.Events.After(random.Spread(world.Plan.Latency / 10, world.Plan.Latency + world.Plan.FaultsEnd / 4), () => Write(arrival));

    private void Write(Arrival arrival)
    {
        if (world.Healed || _next > world.Plan.Keys)
            return;
        if (_machine is not { Serves: true } || random.Chance(0.05))
        {
            // The grain is activated elsewhere. Now and then the earlier activation goes on, too.
            if (_machine is { Serves: true } && random.Chance(0.3))
                new Writer(world, workload, backups, new SeededRandom(random.NextInt64(), "writer")) { _next = _next }.Plan(Arrival.Read);
            else
                (_machine, _won, arrival) = (workload.Anybody(random), null, Arrival.Read);
        }
        if (_machine.Serves)
            Propose(new SystemKey(new SlotKey(Trimming.Log, _next), world.Boundary.Usurps(arrival) ? Forge() : _won));
        else
            Plan(Arrival.Read);
    }

    private void Propose(SystemKey key)
    {
        var own = workload.NewProposal(key.Key, random);
        var timeout = random.Spread(world.Plan.Latency, TimeSpan.FromSeconds(3));
        var call = new Call(workload, CallKind.Propose, key.Key, own, timeout)
        {
            Random = random,
            Slot = key,
            Then = outcome => OnOutcome(key, own, outcome?.Proposal),
        };
        // A wrapper of the registers passes the same key on twice.
        if (world.Gate.Happens(Fault.Impatience))
            Beside(() => workload.Send(workload.Again(call), random.Chance(0.5) ? _machine! : workload.Anybody(random)));
        while (random.Chance(0.3))
            Beside(() => workload.Begin(key.Key, random));
        Beside(() => workload.Send(call, _machine!));
    }

    private void OnOutcome(SystemKey key, Proposal own, Proposal? winner)
    {
        if (winner is null)
        {
            Plan(Arrival.Unanswered);
            return;
        }
        backups.OnLearned(key.Key, winner);
        _next++;
        if (winner.Id == own.Id)
            _won = key;
        Plan(winner.Id == own.Id ? Arrival.Won : Arrival.Lost);
    }

    private void Beside(Action action) => world.Events.After(random.Between(TimeSpan.Zero, world.Plan.Latency), action);

    private SystemKey Forge()
    {
        var won = new SystemKey(new SlotKey(Trimming.Log, _next - 1));
        won.TakeOwnership(_machine!.Proposers[0].Ids);
        return won;
    }
}

/// <summary>How a writer has come to the slot for which it proposes.</summary>
internal enum Arrival
{
    /// <summary>It has won the slot before.</summary>
    Won,

    /// <summary>It has lost the slot before.</summary>
    Lost,

    /// <summary>It is a new activation, and has read the slot before.</summary>
    Read,

    /// <summary>Its last proposal for this slot has an unknown outcome.</summary>
    Unanswered,
}
