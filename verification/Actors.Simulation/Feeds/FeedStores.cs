using Actors.Protocol.Feeds;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Feeds;

/// <summary>A version of a state.</summary>
/// <param name="Slot">Its slot in the present life of its log; -1 if that is empty.</param>
/// <param name="Value">Rises with each write in a world; 0 for no state.</param>
internal readonly record struct FeedVersion(long Slot, long Value)
{
    public static FeedVersion Of(long slot, Proposal? proposal) =>
        new(slot, proposal is null ? 0 : BitConverter.ToInt64(proposal.Value.Bytes.Span));
}

/// <summary>The product's acceptors with their notes, and a writer for each log, whose votes arrive one by one, late or never.</summary>
internal sealed class FeedStores
{
    public const string Reader = "feed/world";

    private static readonly Ballot Ballot = new(1, new("writer", 1, 1));

    private readonly Random _random;
    private readonly Dictionary<string, (IRegisterStore Store, AcceptorEngine Acceptors)> _nodes = [];
    private readonly Dictionary<string, (Proposal Proposal, HashSet<string> Voters)> _writes = [];
    private long _generation;
    private int _ids;

    public FeedStores(Random random)
    {
        _random = random;
        Layout = new(Enumerable.Range(1, random.Next(3, 5)).Select(node => $"n{node}"), acceptors: 3, colocates: random.Next(2) == 0);
        History = Logs.ToDictionary(log => log, _ => new List<FeedVersion> { new(-1, 0) });
        Restore(Latest());
    }

    /// <summary>The names of the first two sort the other way round than their slots.</summary>
    public static string[] Logs { get; } = ["grains/d/s/a", "grains/d/s/a-b", "grains/d/s/b", "grains/d/s/c"];

    public ClusterLayout Layout { get; private set; }

    /// <summary>All that was ever chosen, in order.</summary>
    public Dictionary<string, List<FeedVersion>> History { get; }

    /// <summary>The node that does not answer; null if all do.</summary>
    public string? Down { get; set; }

    private IEnumerable<string> Up => Layout.Nodes.Where(node => node != Down);

    public Dictionary<string, FeedVersion> Latest() => History.ToDictionary(log => log.Key, log => log.Value[^1]);

    /// <summary>A node votes for the next version of a log.</summary>
    /// <returns>Whether that has chosen it.</returns>
    public bool Vote(string log, string node)
    {
        var slot = new SlotKey(log, History[log][^1].Slot + 1);
        if (node == Down || !Layout.Keeps(Layout.IndexOf(node), slot.Key))
            return false;
        if (!_writes.TryGetValue(log, out var write))
            _writes[log] = write = (ProposalOf(_random.Next(3) == 0 ? 0 : ++_ids), []);
        Send(node, slot.Key, new Accept(Ballot, write.Proposal) { Trims = _random.Next(2) == 0 });
        write.Voters.Add(node);
        if (write.Voters.Count < Layout.Quorums.Classic)
            return false;
        History[log].Add(FeedVersion.Of(slot.Slot, write.Proposal));
        return _writes.Remove(log);
    }

    public void Trim(string log, string node) => Send(node, new SlotKey(log, Math.Max(0, History[log][^1].Slot)).Key, new Trim());

    /// <summary>Purges a log if its state is cleared.</summary>
    public bool Purge(string log)
    {
        if (History[log][^1] is not { Slot: >= 0, Value: 0 } || _writes.ContainsKey(log))
            return false;
        var (key, list) = (PurgeList.KeyOf(++_generation), new Proposal(new(NewId()), PurgeList.Encode([log])!));
        foreach (var node in Layout.Nodes)
            Send(node, key, new Learn(list));
        History[log].Add(new(-1, 0));
        return true;
    }

    public void LosePower(string node)
    {
        _nodes[node].Store.Reopen();
        Start(node, _nodes[node].Store);
    }

    public void DropNotes(string node) => _nodes[node].Acceptors.OpenNotes().Drop(Reader);

    /// <summary>Removes the last node. Its heirs get their rows without notes.</summary>
    public void Shrink()
    {
        Layout = new(Layout.Nodes.SkipLast(1), acceptors: 3);
        foreach (var (_, voters) in _writes.Values)
            voters.IntersectWith(Layout.Nodes);
        foreach (var node in Layout.Nodes)
            Fill(node, _nodes[node].Store);
    }

    /// <summary>Gives all nodes new disks with these versions.</summary>
    public void Restore(Dictionary<string, FeedVersion> backup)
    {
        _writes.Clear();
        _generation = 0;
        foreach (var (log, version) in backup)
            History[log].Add(version);
        foreach (var node in Layout.Nodes)
            Fill(node, new MemoryDisk().Open());
    }

    public FeedNotes ReadNotes(FeedRequest request) =>
        FeedNotes.Of(
            Layout,
            Up.ToDictionary(
                node => node,
                node => request.Read(node, request.Begin(node, _nodes[node].Acceptors.OpenNotes(), NewId()), _nodes[node].Store.Read)
            )
        );

    public FeedHeads ReadHeads(RangeRequest request) =>
        FeedHeads.Of(
            Layout,
            Up.ToDictionary(
                node => node,
                node => new NodeRange(
                    new StoreRange(_nodes[node].Store, RangeCodec.Decode(RangeCodec.Encode(request))).Read(),
                    Inherits: false
                )
            )
        );

    private void Fill(string node, IRegisterStore store)
    {
        foreach (var (log, version) in Latest().Where(log => log.Value.Slot >= 0))
            store.Write([new(new SlotKey(log, version.Slot).Key, AcceptorState.Initial with { Chosen = ProposalOf(version.Value) })], true);
        Start(node, store);
    }

    private void Start(string node, IRegisterStore store) =>
        _nodes[node] = (store, new(store, new(store.RaiseIncarnation(), store.Sequence)));

    private void Send(string node, RegisterKey key, AcceptorMessage message) =>
        _nodes[node].Acceptors.Process([new(key, message, _generation)], default);

    private Proposal ProposalOf(long value) => new(new(NewId()), new(BitConverter.GetBytes(value), "state"));

    private Guid NewId() => new(++_ids, 0, 0, new byte[8]);
}
