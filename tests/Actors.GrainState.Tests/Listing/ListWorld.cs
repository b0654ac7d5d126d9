using System.Text;
using Actors.GrainState.Listing;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

/// <summary>Mistakes that a list could make.</summary>
public enum ListSabotage
{
    None,
    OneStore,
    NoFloors,
    TrustsOneVote,
    CountsHeirs,
}

/// <summary>
/// The stores of 3 to 6 nodes, from one seed. States are written to bare quorums, cleared, left open and trimmed between any two reads of a
/// list, which runs the product's classes. Reads of single slots come from the truth, as Paxos would give them.
/// </summary>
internal sealed class ListWorld : ILogRegisters
{
    /// <summary>The floors of these sort otherwise than their slots.</summary>
    private static readonly string[] Keys = ["1", "1-", "1-a", "1.b", "1 c", "1/d", "10", "2", "ä", "ä-", "z", "z~"];

    private static readonly Ballot Classic = new(1, new ProposerId("n1", 1, 1));

    private readonly Random _random;
    private readonly ListSabotage _sabotage;
    private readonly ClusterLayout _layout;
    private readonly SortedStore[] _stores;
    private readonly Dictionary<string, List<Proposal>> _logs = [];
    private readonly Dictionary<string, long> _floors = [];
    private readonly ListHistory _history = new();

    /// <summary>A node that has yet to inherit, and so has missed all so far; -1 for none.</summary>
    private readonly int _heir = -1;
    private int _values;

    public ListWorld(int seed, ListSabotage sabotage)
    {
        (_random, _sabotage) = (new Random(seed), sabotage);
        var nodes = _random.Next(3, 7);
        _layout = new(Enumerable.Range(1, nodes).Select(number => $"n{number}"), nodes >= 5 && _random.Next(3) == 0 ? 5 : 3);
        _stores = [.. _layout.Nodes.Select(_ => new SortedStore(this))];
        for (var step = _random.Next(100); step > 0; step--)
            Step();
        if (_random.Next(3) == 0)
            _stores[_heir = _random.Next(nodes)] = new SortedStore(this);
    }

    /// <summary>Lists all carts in small pages. Returns what is wrong with the list; null if nothing is.</summary>
    public async Task<string?> ListAsync()
    {
        var listing = new StateListing(this, new GrainLogs(() => this, TimeSpan.FromMinutes(5), TimeProvider.System), TimeProvider.System);
        var query =
            _random.Next(2) == 0
                ? "cart"
                : new StateQuery
                {
                    Prefix = "cart/",
                    State = "items",
                    Storage = "Default",
                };
        var (began, listed) = (_history.Now, new List<(string, string)>());
        string? after = null;
        do
        {
            var page = await listing.ReadAsync(query, after, _random.Next(1, 20), withBytes: true, CancellationToken.None);
            listed.AddRange(page.States.Select(state => (state.Id.Grain.ToString(), Encoding.UTF8.GetString(state.Bytes!.Value.Span))));
            after = page.Next;
        } while (after is not null);
        return _history.ProblemOf(began, listed);
    }

    Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken)
    {
        request = request with { RowsMax = Math.Min(request.RowsMax, _random.Next(1, 8)) };
        var answers = new Dictionary<string, NodeRange>();
        foreach (var node in Shuffled(Enumerable.Range(0, _stores.Length)))
        {
            var inherits = node == _heir && _sabotage is not ListSabotage.CountsHeirs;
            answers[_layout.Nodes[node]] = new(new StoreRange(_stores[node], request).Read(), inherits);
            if (_sabotage is ListSabotage.OneStore || (RangeMerge.IsEnough(_layout, answers) && _random.Next(3) > 0))
                break;
        }
        var page = RangeMerge.Merge(_layout, request.Kind, answers);
        return Task.FromResult(
            _sabotage is ListSabotage.TrustsOneVote ? page with { Registers = [.. page.Registers.Select(Trust)] } : page
        );

        static KeyValuePair<RegisterKey, AcceptorState> Trust(KeyValuePair<RegisterKey, AcceptorState> row) =>
            new(row.Key, row.Value with { Chosen = row.Value.Chosen ?? row.Value.Accepted?.Proposal });
    }

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        Assert.True(SlotKey.TryParse(key, out var slot));
        var winner =
            slot.Slot < _floors.GetValueOrDefault(slot.Log)
                ? TrimmedSlot.Proposal
                : _logs.GetValueOrDefault(slot.Log)?.ElementAtOrDefault((int)Math.Min(slot.Slot, int.MaxValue));
        return Task.FromResult(new Outcome(winner is null ? OutcomeKind.Undecided : OutcomeKind.Decided, winner, 3, 0));
    }

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) => throw NoWrite();

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) => throw NoWrite();

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => throw NoWrite();

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken) => throw NoWrite();

    private static InvalidOperationException NoWrite() => new("A list only reads.");

    private void Step()
    {
        var grain = GrainId.Create(_random.Next(5) == 0 ? "cart-item" : "cart", Keys[_random.Next(Keys.Length)]);
        var name = GrainLogNames.Of(new(grain, "items"));
        _logs.TryAdd(name, []);
        var (log, text) = (_logs[name], _random.Next(4) == 0 ? null : $"{++_values}");
        var slot = new SlotKey(name, log.Count);
        var value = new Proposal(ProposalId.New(), text is null ? StateRecord.Cleared : StateRecord.Whole(Encoding.UTF8.GetBytes(text))!);
        var acceptors = Shuffled(_layout.AcceptorsOf(slot.Key).Where(node => node != _heir));
        if (_random.Next(5) == 0)
        {
            // The writer dies with one vote, which a later classic round passes over.
            _stores[acceptors[0]].Rows[slot.Key] = new(Ballot.Fast, new(Ballot.Fast, value), null);
            return;
        }
        var ballot = acceptors.Length >= _layout.Quorums.Fast && _random.Next(2) == 0 ? Ballot.Fast : Classic;
        foreach (var node in acceptors.Take(_layout.Quorums.SizeAt(ballot)))
            _stores[node].Rows[slot.Key] = _random.Next(4) == 0 ? new(ballot, null, value) : new(ballot, new(ballot, value), null);
        log.Add(value);
        if (grain.Type.ToString() == "cart")
            _history.Begin(grain.ToString(), text)();
        if (slot.Slot == 0 || _random.Next(2) == 0)
            return;
        _floors[name] = slot.Slot;
        foreach (var store in _stores.Where(_ => _random.Next(6) > 0))
            store.Trim(slot);
    }

    private int[] Shuffled(IEnumerable<int> numbers)
    {
        int[] all = [.. numbers];
        _random.Shuffle(all);
        return all;
    }

    /// <summary>Gives few rows at a time, and lets the world go on before each read.</summary>
    private sealed class SortedStore(ListWorld world) : IRegisterStore
    {
        public SortedDictionary<RegisterKey, AcceptorState> Rows { get; } = [];

        public Guid StoreId => Guid.Empty;

        public long Sequence => 0;

        public AcceptorState Read(RegisterKey key) => Rows.GetValueOrDefault(key, AcceptorState.Initial);

        public StorePage ReadPage(RegisterKey? after, int bytesMax)
        {
            for (var step = world._random.Next(3); step > 0; step--)
                world.Step();
            var rest = Rows.Where(row => !(after?.CompareTo(row.Key) >= 0)).ToList();
            var page = rest[..Math.Min(rest.Count, world._random.Next(1, 12))];
            return new(page, page.Count < rest.Count ? page[^1].Key : null);
        }

        public void Trim(SlotKey below)
        {
            if (world._sabotage is not ListSabotage.NoFloors)
                Rows[below.FloorKey] = TrimmedSlot.FloorState(below);
            for (var slot = 0; slot < below.Slot; slot++)
                Rows.Remove(new SlotKey(below.Log, slot).Key);
        }

        public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable) => throw NoWrite();

        public void Note(RegisterKey key, AcceptorState state) => throw NoWrite();

        public void Reopen() => throw NoWrite();

        public long RaiseIncarnation() => throw NoWrite();

        public void Dispose() { }
    }
}
