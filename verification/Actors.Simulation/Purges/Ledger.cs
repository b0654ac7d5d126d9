using Actors.GrainState.Versions;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Purges;

/// <summary>A slot in one life of a log. The versions of a state are in the order of their places.</summary>
/// <param name="Life">How often the log was purged before.</param>
/// <param name="Slot">The slot; -1 before the first.</param>
internal readonly record struct Place(int Life, long Slot) : IComparable<Place>
{
    public int CompareTo(Place other) => (Life, Slot).CompareTo((other.Life, other.Slot));

    public override string ToString() => $"slot {Slot} of life {Life}";
}

/// <summary>One call that writes or clears a state.</summary>
/// <param name="Number">Names it.</param>
/// <param name="State">What it writes, which no other call does; null if it clears.</param>
/// <param name="Over">The states that it may replace: the one that its activation has read, and those that it has written since with
/// unknown outcome. Null stands for an absent state.</param>
/// <param name="Log">The log of the state.</param>
/// <param name="Host">Where it runs.</param>
internal sealed record Change(int Number, byte[]? State, IReadOnlyList<byte[]?> Over, string Log, ProposerHost Host)
{
    /// <summary>Whether its caller has an answer, which may be an error.</summary>
    public bool HasEnded { get; set; }

    /// <summary>For a write that is made to fail: the only node that gets its accepts while it runs.</summary>
    public SimulatedNode? ReachesOnly { get; set; }

    /// <summary>For a failed write: the latest place when a later clear was confirmed. The write must not show there, or after.</summary>
    public Place? ClearedAt { get; set; }

    /// <summary>Where it has won; null if no process has learned that it has.</summary>
    public Place? Place { get; set; }

    public override string ToString() => $"{(State is null ? "clear" : "write")} {Number}";
}

/// <summary>
/// What is proposed and decided in each life of each log. It checks that each place has one winner, that no call takes effect twice,
/// in spite of a conflict or on another state than it has read, that no purge takes a state, and that no row of one life shows in another.
/// After a confirmed clear, no earlier failed write may appear.
/// </summary>
internal sealed class Ledger(World world)
{
    private readonly SeededRandom _random = world.Plan.Stream("ids of states");
    private readonly Dictionary<ProposalId, ProposalId> _seeded = [],
        _drawn = [];
    private readonly Dictionary<ProposalId, Change> _changes = [];
    private readonly HashSet<(string Log, Place Place, ProposalId Id)> _proposed = [];
    private readonly Dictionary<string, SortedDictionary<Place, Proposal>> _winners = [];
    private readonly Dictionary<string, Place> _latest = [];
    private readonly Dictionary<long, IReadOnlyList<string>> _lists = [];
    private readonly HashSet<int> _conflicts = [];

    /// <summary>How many lives have ended.</summary>
    public int Purges => _lists.Values.Sum(list => list.Count);

    /// <summary>The place that a slot has in a generation.</summary>
    public Place PlaceOf(string log, long slot, long generation) =>
        new(_lists.Count(list => list.Key <= generation && list.Value.Contains(log)), slot);

    /// <summary>The place of the latest version that any process has learned.</summary>
    public Place Latest(string log) => _latest.GetValueOrDefault(log, new Place(0, -1));

    /// <summary>Whether a log ends with a tombstone, and is not purged yet.</summary>
    public bool IsCleared(string log) =>
        Latest(log) is { Slot: >= 0 } last && last.Life == PlaceOf(log, 0, long.MaxValue).Life && ChangeAt(log, last)?.State is null;

    /// <summary>The call that has proposed the winner of a place; null if none has.</summary>
    public Change? ChangeAt(string log, Place place) =>
        WinnersOf(log).TryGetValue(place, out var winner) ? _changes.GetValueOrDefault(winner.Id) : null;

    /// <summary>Whether a message is lost: see <see cref="Change.ReachesOnly"/>.</summary>
    public bool Misses(SimulatedNode node, AcceptorMessage message) =>
        message is Accept accept
        && _changes.GetValueOrDefault(accept.Proposal.Id) is { ReachesOnly: { } only, HasEnded: false, Host.Alive: true }
        && only != node;

    /// <summary>The product is about to propose.</summary>
    /// <returns>The proposal under an id that follows from the seed: ids settle ties, and the product draws them at random.</returns>
    public Proposal OnProposed(SlotKey slot, Proposal proposal, Change? change)
    {
        if (!_seeded.TryGetValue(proposal.Id, out var id))
        {
            _seeded[proposal.Id] = id = Name.Proposal(10_000 + _seeded.Count, proposal.Value, _random.NextInt64()).Id;
            _drawn[id] = proposal.Id;
        }
        var own = proposal with { Id = id };
        world.Monitor.OnProposed(slot.Key, own);
        if (!PurgeList.Covers(slot.Key))
            return own;
        _proposed.Add((slot.Log, PlaceOf(slot.Log, slot.Slot, slot.Generation ?? 0), id));
        if (change is not null && IsVersion(slot.Log, own))
            _changes[id] = change;
        return own;
    }

    /// <summary>An outcome with the id that the product has drawn.</summary>
    public Outcome AsProposed(Outcome outcome) =>
        outcome.Proposal is { } winner && _drawn.TryGetValue(winner.Id, out var id)
            ? outcome with
            {
                Proposal = winner with { Id = id },
            }
            : outcome;

    /// <summary>A call on a register has ended, or a read of the last slot of its log.</summary>
    public void OnOutcome(RegisterKey key, Outcome outcome)
    {
        if (outcome.Proposal is not { } winner || !SlotKey.TryParse(key, out var slot))
            return;
        world.Monitor.OnLearned(key, winner);
        OnLearned(outcome.Slot < 0 ? key : new SlotKey(slot.Log, outcome.Slot).Key, outcome.Generation, winner);
    }

    /// <summary>A process has learned a decision.</summary>
    public void OnLearned(RegisterKey key, long generation, Proposal winner)
    {
        if (winner == TrimmedSlot.Proposal)
            return;
        if (PurgeList.GenerationOf(key) is { } listed && !_lists.ContainsKey(listed))
            _lists[listed] = PurgeList.Decode(winner.Value)!;
        if (!PurgeList.Covers(key) || !SlotKey.TryParse(key, out var slot))
            return;
        var place = PlaceOf(slot.Log, slot.Slot, generation);
        if (!WinnersOf(slot.Log).TryAdd(place, winner) && WinnersOf(slot.Log)[place] is var other && other != winner)
            world.Report("Agreement", $"{place} of {slot.Log} holds {Name.Of(other)} and {Name.Of(winner)}");
        if (IsVersion(slot.Log, winner) && place.CompareTo(Latest(slot.Log)) > 0)
            _latest[slot.Log] = place;
        if (_changes.GetValueOrDefault(winner.Id) is not { } change)
            return;
        if ((change.Place ??= place) != place)
            world.Report("Winner", $"{change} takes effect in {change.Place} and again in {place} of {slot.Log}");
        if (_conflicts.Contains(change.Number))
            OnConflict(change);
        CheckCleared("a decision", place, winner);
    }

    /// <summary>The writes that have ended or crashed without a known effect, and that no clear has followed yet.</summary>
    public List<Change> FailedWrites(string log) =>
        [
            .. _changes.Values.Where(change =>
                change is { State: not null, Place: null, ClearedAt: null } && change.Log == log && (change.HasEnded || !change.Host.Alive)
            ),
        ];

    /// <summary>A clear is confirmed that began after some writes had failed.</summary>
    public void OnCleared(string log, List<Change> failed) => failed.ForEach(write => write.ClearedAt ??= Latest(log));

    /// <summary>Checks that a version is no failed write that comes back after a clear.</summary>
    public void CheckCleared(string source, Place place, Proposal version)
    {
        if (_changes.GetValueOrDefault(version.Id) is { ClearedAt: { } cleared } write && place.CompareTo(cleared) >= 0)
            world.Report("Erasure", $"{source} has {write} in {place} of {write.Log}, which had failed before a confirmed clear");
    }

    /// <summary>A caller is told that its change was not made.</summary>
    public void OnConflict(Change change)
    {
        _conflicts.Add(change.Number);
        if (change.Place is { } place)
            world.Report("Honesty", $"{change} is reported as a conflict, and has won {place}");
    }

    /// <summary>A trim rides on the accepts of a slot. The slot before must have all of a decided version.</summary>
    public void OnRide(SlotKey slot)
    {
        var place = PlaceOf(slot.Log, slot.Slot - 1, slot.Generation!.Value);
        if (
            !WinnersOf(slot.Log).TryGetValue(place, out var version)
            || StateRecord.IsPart(version, out _)
            || StateRecord.PartsOf(version.Value) is not null
        )
            world.Report("Trimming", $"a trim below {place} of {slot.Log} rides on an accept, and no version is whole there");
    }

    /// <summary>Checks that the rows of a store, a backup or a list all belong to the lives of one generation.</summary>
    public void CheckRows(string source, StorePage page, long generation)
    {
        foreach (var (key, state) in page.Registers)
        {
            if (PurgeList.LogOf(key) is not { } log)
                continue;
            var place = PlaceOf(log, SlotKey.TryParse(key, out var slot) ? slot.Slot : TrimmedSlot.FloorOf(state), generation);
            if (
                SlotKey.IsFloor(key)
                    ? !WinnersOf(log).ContainsKey(place)
                    : state.Held is { } held && !_proposed.Contains((log, place, held.Id))
            )
                world.Report("Lives", $"{source} has {key} of another life than life {place.Life}");
        }
    }

    /// <summary>Checks each version against the one before it.</summary>
    public void CheckOrder(string log)
    {
        var (life, state) = (0, (byte[]?)null);
        foreach (var (place, version) in WinnersOf(log).Where(winner => IsVersion(log, winner.Value)))
        {
            var change = _changes.GetValueOrDefault(version.Id);
            if (place.Life > life && state is not null)
                world.Report("Linearizability", $"life {life} of {log} is purged, and ends with a state");
            else if (!(change?.Over ?? [null]).Contains(state))
                world.Report("Winner", $"{Name.Of(version)} in {place} of {log} replaces a state that its writer has not read");
            (life, state) = (place.Life, change?.State);
        }
    }

    private static bool IsVersion(string log, Proposal proposal) =>
        log.StartsWith(GrainLogNames.States, StringComparison.Ordinal) && !StateRecord.IsPart(proposal, out _);

    private SortedDictionary<Place, Proposal> WinnersOf(string log) =>
        _winners.TryGetValue(log, out var winners) ? winners : _winners[log] = [];
}
