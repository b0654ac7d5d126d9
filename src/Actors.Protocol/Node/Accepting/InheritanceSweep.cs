using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// What an heir has to ask the other nodes, and what its store makes of the answers: all registers of which it is a new acceptor, part by
/// part in the order of the keys, then the floors of the logs. It says nothing about any of them before it has everything.
/// </summary>
/// <remarks>
/// Driven by calls, without clock or I/O: ask every source for the page after <see cref="After"/>, give what has come to
/// <see cref="Take"/>, have the step stored (<see cref="StoreInheritance.Take"/>), and so on until <see cref="IsOver"/>. The next pages
/// may travel while a step is being stored. If storing fails, only the disk can tell what was stored: have it read back, then begin again
/// with another sweep and what the store has noted.
/// <para>
/// A source must be in the present epoch, or it could still vote in the one before. In that one it must have voted, or it lacks what it
/// had to inherit then. An heir that was there before is a source too: a register that no other node knows may have been its own long ago,
/// and what it still holds of it is stale.
/// </para>
/// </remarks>
internal sealed class InheritanceSweep
{
    private const int MissingMax = 30;

    private readonly Succession _succession;
    private readonly string _node;
    private readonly Predicate<IEnumerable<string>> _areEnough;
    private readonly Func<QuorumSystem, IReadOnlyCollection<AcceptorState>, AcceptorState> _merge = Inheritance.Merge;
    private InheritanceRecord _record;
    private int _missing;

    /// <param name="succession">What changes with the present epoch.</param>
    /// <param name="node">The name of the heir.</param>
    /// <param name="noted">What its store has noted; null if nothing.</param>
    public InheritanceSweep(Succession succession, string node, InheritanceRecord? noted)
    {
        (_succession, _node, _areEnough) = (succession, node, succession.AreEnough);
        // What was inherited in an earlier epoch is no part of it.
        _record =
            noted?.Epoch == succession.Present.Epoch
                ? noted
                : InheritanceRecord.Begin(succession.Present.Epoch, succession.IsNew(node) ? null : noted?.Generation ?? 0);
    }

    /// <summary>With another way to merge, and another number of sources: for the simulation, which shows what goes wrong.</summary>
    internal InheritanceSweep(
        Succession succession,
        string node,
        InheritanceRecord? noted,
        Func<QuorumSystem, IReadOnlyCollection<AcceptorState>, AcceptorState> merge,
        int? enough = null
    )
        : this(succession, node, noted) => (_merge, _areEnough) = (merge, enough is null ? _areEnough : nodes => nodes.Count() >= enough);

    /// <summary>The key after which the next pages begin: see <see cref="IRegisterStore.ReadPage"/>. Null for the first.</summary>
    public RegisterKey? After =>
        _record.After is { } after ? new RegisterKey(after)
        : _record.HasRegisters ? new RegisterKey(KeySpace.LogFloor)
        : null;

    /// <summary>Whether the store has everything once the last step is stored.</summary>
    public bool IsOver => _record.IsWhole;

    /// <summary>The nodes that must answer next, whatever others do. The heir itself is among them if it is a source: what it still holds
    /// of a register may be stale, and no other node can tell.</summary>
    public IReadOnlyList<string> Needed =>
        _record.HasRegisters ? _record.Sources
        : _succession.Sources.Contains(_node) ? [_node]
        : [];

    /// <summary>Whether the pages of these nodes make the next part: no other node need be waited for.</summary>
    public bool IsEnough(ICollection<string> nodes) => _areEnough(nodes) && Needed.All(nodes.Contains);

    /// <summary>Makes the next part of the pages of the sources.</summary>
    /// <param name="pages">By node, each the page after <see cref="After"/>. The heir's own is among them if it is a source.</param>
    /// <returns>What to store next; null if too few have answered: ask again after a pause.</returns>
    public InheritanceStep? Take(IReadOnlyDictionary<string, StorePage> pages)
    {
        var generation = StoreGeneration.LatestOf(pages.Values);
        pages = generation.Advance(pages);
        if (!IsEnough([.. pages.Keys]))
        {
            // The store of a source may be lost too. If there are enough without it, they know all that counts.
            if (_areEnough(pages.Keys) && ++_missing == MissingMax)
                (_record, _missing) = (InheritanceRecord.Begin(_record.Epoch, _record.Since), 0);
            return null;
        }
        _missing = 0;
        var upto = StorePage.EndOf(pages.Values);
        var last = After is null ? null : _record;
        return (_record.HasRegisters ? TakeFloors(pages, upto) : TakeRegisters(pages, upto)) with
        {
            Last = last,
            Generation = generation,
            IsForNewStore = _succession.IsNew(_node),
        };
    }

    private InheritanceStep TakeRegisters(IReadOnlyDictionary<string, StorePage> pages, RegisterKey? upto)
    {
        _record = _record with
        {
            After = upto?.Value,
            Sources = [.. _record.Sources.Union(pages.Keys).Order(StringComparer.Ordinal)],
            HasRegisters = upto is null,
        };
        int[] sources = [.. pages.Keys.Select(_succession.Before.IndexOf)],
            now = [.. pages.Keys.Select(_succession.Present.IndexOf)];
        var found = new Dictionary<RegisterKey, AcceptorState?[]>();
        var source = 0;
        foreach (var page in pages.Values)
        {
            foreach (var (key, state) in page.Until(upto))
                if (!SlotKey.IsFloor(key) && !NodeKeys.IsOwn(key))
                    (found.TryGetValue(key, out var states) ? states : found[key] = new AcceptorState?[sources.Length])[source] = state;
            source++;
        }
        var registers = new List<KeyValuePair<RegisterKey, AcceptorState>>(found.Count);
        var areAsMany = _succession.Before.Quorums.Acceptors == _succession.Present.Quorums.Acceptors;
        foreach (var (key, states) in found)
        {
            if (!_succession.Inherits(_node, key))
                continue;
            var (before, present) = (_succession.Before.AcceptorsOf(key), _succession.Present.AcceptorsOf(key));
            // One that has no record of it has never voted on it.
            var old = new List<AcceptorState>(states.Length);
            for (var i = 0; i < states.Length; i++)
                if (before.Contains(sources[i]))
                    old.Add(areAsMany && present.Contains(now[i]) ? states[i] ?? AcceptorState.Initial : AsEvidence(states[i]));
            registers.Add(new(key, _merge(_succession.Quorums, old)));
        }
        // A new store takes the floors now too: a floor that comes after its state makes the store write the value again.
        var floors = FloorsIn(pages, upto);
        return new InheritanceStep(registers, _succession.IsNew(_node) ? floors : [], _record, _succession.IsNarrowing)
        {
            Progress = registers.Count + floors.Count,
        };
    }

    /// <summary>
    /// What one holds whose vote may not count in both epochs: it is no acceptor of the register any more, or more votes are a quorum now.
    /// It has voted in the epoch before, and others may have voted since: together they are a quorum in neither epoch.
    /// </summary>
    private static AcceptorState AsEvidence(AcceptorState? state) =>
        state is not { Accepted: { } pair } ? state ?? AcceptorState.Initial : state with { Accepted = pair with { Inherited = true } };

    /// <summary>
    /// A source may have trimmed a log before its slots were read. To this store they look as if no node had ever voted on them, unless it
    /// knows the floor. So it takes the highest one of each log, at the end, from every node whose pages it has used.
    /// </summary>
    private InheritanceStep TakeFloors(IReadOnlyDictionary<string, StorePage> pages, RegisterKey? upto)
    {
        // The floors are beside each other.
        var isLast = upto is not { } end || !SlotKey.IsFloor(end);
        _record = _record with { After = isLast ? null : upto?.Value, IsWhole = isLast };
        return new InheritanceStep([], FloorsIn(pages, upto), _record);
    }

    private List<SlotKey> FloorsIn(IReadOnlyDictionary<string, StorePage> pages, RegisterKey? upto)
    {
        var floors = new Dictionary<string, long>();
        foreach (var page in pages.Values)
        foreach (var (key, state) in page.Until(upto))
            if (SlotKey.IsFloor(key) && _succession.Inherits(_node, key))
            {
                var log = key.Value[KeySpace.LogFloor.Length..];
                floors[log] = Math.Max(floors.GetValueOrDefault(log), TrimmedSlot.FloorOf(state));
            }
        return [.. floors.Select(floor => new SlotKey(floor.Key, floor.Value))];
    }
}
