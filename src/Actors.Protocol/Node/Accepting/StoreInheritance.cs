using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Has the store of a node take what it inherits from those of others: see <see cref="InheritanceSweep"/>. Until it has
/// everything, its acceptors say nothing about the registers that it inherits, unless it votes on them meanwhile.</summary>
internal sealed class StoreInheritance
{
    private readonly AcceptorEngine _acceptors;
    private readonly AcceptorMemory _memory;
    private Predicate<RegisterKey>? _awaited;

    internal StoreInheritance(AcceptorEngine acceptors, AcceptorMemory memory, Predicate<RegisterKey>? awaited) =>
        (_acceptors, _memory, _awaited) = (acceptors, memory, awaited);

    /// <summary>Whether the acceptors may answer about every register.</summary>
    public bool IsOver => _awaited is null;

    /// <summary>Whether the store has yet to inherit a register. What it has of it, if anything, is from long ago, and only a decision is
    /// true in every epoch.</summary>
    internal bool Awaits(RegisterKey key, AcceptorState state) => state.Chosen is null && _awaited?.Invoke(key) == true;

    /// <summary>The store has moved to another epoch.</summary>
    /// <param name="awaited">The registers that it has yet to inherit in it; null if there are none.</param>
    internal void Begin(Predicate<RegisterKey>? awaited)
    {
        _awaited = awaited;
        // What it remembers to be chosen may not be stored, and what it inherits takes the place of what is stored.
        if (awaited is not null)
            _memory.Clear();
    }

    /// <summary>The store was read back. The write that failed may have been the last one of what it inherits, and be on disk all the
    /// same.</summary>
    internal void OnReopened()
    {
        if (_awaited is not null && InheritanceRecord.Of(_memory.Store.Read) is { IsWhole: true } noted && noted.Epoch == _acceptors.Epoch)
            _awaited = null;
    }

    /// <summary>
    /// Stores a part, with how far the store has come. That is not synced before the last part, which makes all of it durable: a crash
    /// loses the last parts, and the record says so. No acceptor may answer about a register that it inherits before that, unless the part
    /// says that it votes meanwhile. Then each part is synced.
    /// </summary>
    /// <exception cref="StoreException">It is unknown what was stored; or the store is behind or lacks the part before, and nothing
    /// was.</exception>
    public void Take(InheritanceStep step)
    {
        _acceptors.Process([], default);
        // If any other write fails, the store may lose what it was given before and did not sync.
        if (step.Last is { } last && InheritanceRecord.Of(_memory.Store.Read)?.ToProposal() != last.ToProposal())
            throw new StoreException("The store has lost a part of what it had inherited, and takes it again.");
        step = Meet(step);
        var record = AcceptorState.Initial with { Chosen = step.Record.ToProposal() };
        KeyValuePair<RegisterKey, AcceptorState>[] progress = step.Record.IsWhole ? [] : [new(NodeKeys.OwnInheritance, record)];
        if (step.IsForNewStore)
            _memory.Fill([.. step.Registers, .. progress], step.Floors);
        else
            Add(step, progress);
        if (!step.Record.IsWhole)
            return;
        _memory.Keep(store =>
        {
            store.EndFill();
            store.Note(NodeKeys.OwnInheritance, record);
        });
        _awaited = null;
    }

    /// <summary>Writes a part to a store that is in use.</summary>
    private void Add(InheritanceStep step, KeyValuePair<RegisterKey, AcceptorState>[] progress)
    {
        var registers = step.WhileVoting
            ? Join(step.Registers)
            // A decision that it has learned meanwhile, or long ago, says more than what the old acceptors held.
            : [.. step.Registers.Where(register => _memory.Read(register.Key).Chosen is null)];
        _memory.Keep(_ =>
        {
            _memory.Write([], durable: false, [.. step.Floors]);
            _memory.Write([.. registers, .. progress], durable: step.WhileVoting, []);
        });
        _memory.Adopt(registers);
    }

    /// <summary>Brings the store and a part to one generation. Otherwise the store would hold slots of two lives of a log.</summary>
    private InheritanceStep Meet(InheritanceStep step)
    {
        var (purges, given) = (_acceptors.Purges, step.Generation);
        // An empty store has nothing to purge, so it needs no earlier list.
        if (purges.Generation < given.Number && !given.Follows(purges.Generation) && RestoreRecord.FirstUse(_memory.Store) is null)
            purges.Begin(given.List is null ? given.Number : given.Number - 1);
        if (given.List is { } list)
            purges.Apply(given.Number, list);
        if (purges.Generation == given.Number)
            return step;
        var own = StoreGeneration.Of(_memory.Store);
        if (!own.Follows(given.Number))
            throw new StoreException(
                $"The store has applied {own.Number} purges of cleared states, and its sources {given.Number}. "
                    + "If this lasts, the store is an old one: empty its data directory, and replace the node."
            );
        return step with
        {
            Registers = [.. step.Registers.Where(register => own.Keeps(given.Number, register.Key))],
            Floors = [.. step.Floors.Where(floor => own.Keeps(given.Number, floor.Key))],
        };
    }

    /// <summary>What changes in the store when it inherits while it votes.</summary>
    private List<KeyValuePair<RegisterKey, AcceptorState>> Join(IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> inherited)
    {
        var changed = new List<KeyValuePair<RegisterKey, AcceptorState>>();
        foreach (var (key, state) in inherited)
            // What it remembers to be chosen may not be stored.
            if (_memory.Read(key) is var own && Inheritance.Join(own, state) is var next && (next != own || _memory.Remembers(key, own)))
                changed.Add(new(key, next));
        return changed;
    }
}
