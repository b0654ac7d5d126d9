using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scale;

/// <summary>What a load costs a node.</summary>
internal enum Cost
{
    /// <summary>The proposals that its acceptors have accepted.</summary>
    Votes,

    /// <summary>The keys and states of the slots that it has written, without floors.</summary>
    SyncedBytes,

    /// <summary>The slots that it holds at the end.</summary>
    StoredValues,

    /// <summary>The floors that it holds at the end.</summary>
    Floors,

    /// <summary>The trims that it has received.</summary>
    Trims,

    /// <summary>The questions for the last slot of a log.</summary>
    LastSlotReads,

    /// <summary>The reads of single slots.</summary>
    SlotReads,

    /// <summary>The bytes of the batches that it has received. Each has a mark for every node.</summary>
    ReceivedBytes,
}

/// <summary>A node that never fails, and counts: the product's two engines, and the registers of its grains.</summary>
internal sealed class CountedNode : ILogRegisters
{
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(0.25),
        Timeout = TimeSpan.FromSeconds(10);

    private readonly string _name;
    private readonly ClusterLayout _layout;
    private readonly EventQueue _events;
    private readonly IReadOnlyList<CountedNode> _nodes;
    private readonly SeededRandom _random;
    private readonly CountedStore _store = new();
    private readonly AcceptorEngine _acceptors;
    private readonly TimedProposer _proposer;
    private readonly Dictionary<Cost, long> _counts = [];

    /// <param name="name">Its name.</param>
    /// <param name="layout">The cluster.</param>
    /// <param name="events">The time.</param>
    /// <param name="nodes">All nodes, in the order of the layout.</param>
    public CountedNode(string name, ClusterLayout layout, EventQueue events, IReadOnlyList<CountedNode> nodes)
    {
        (_name, _layout, _events, _nodes, _random) = (name, layout, events, nodes, new SeededRandom(1, name));
        _acceptors = new AcceptorEngine(_store, new StoreMark(1, 0), layout.Epoch);
        var engine = new ProposerEngine(layout, new ProposerIds(name, 1, _random), new ProposerOptions(), _random);
        _proposer = new(engine, events, batch => events.After(Latency, () => Deliver(batch)));
    }

    public long this[Cost cost] =>
        cost switch
        {
            Cost.SyncedBytes => _store.Bytes,
            Cost.StoredValues => _store.Keys.Count(key => !SlotKey.IsFloor(key)),
            Cost.Floors => _store.Keys.Count(SlotKey.IsFloor),
            _ => _counts.GetValueOrDefault(cost),
        };

    bool ILogRegisters.ReadsLast => true;

    Random ILogRegisters.Random => _random;

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        CallAsync((engine, caller) => engine.Propose(caller, key.Key, proposal, Timeout, _events.Now, key));

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        CallAsync((engine, caller) => engine.Read(caller, key, Timeout, _events.Now));

    Task<Outcome> ILogRegisters.ReadLastAsync(SlotKey log, CancellationToken cancellationToken) =>
        CallAsync((engine, caller) => engine.ReadLast(caller, log, Timeout, _events.Now));

    public long FloorOf(SlotKey log) => TrimmedSlot.FloorOf(_store.Read(log.FloorKey));

    public void TrimSoon(SlotKey below) => _proposer.Run(engine => engine.Trim(below, _events.Now));

    void ILogRegisters.TrimRecent(SlotKey below, int slots) => _proposer.Run(engine => engine.TrimRecent(below, slots, _events.Now));

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException();

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) => throw new NotSupportedException();

    private Task<Outcome> CallAsync(Action<ProposerEngine, Caller> begin)
    {
        var answer = new TaskCompletionSource<Outcome>();
        _proposer.Run(engine => begin(engine, new Asked(outcome => _events.After(TimeSpan.Zero, () => answer.SetResult(outcome)))));
        return answer.Task;
    }

    private void Deliver(Batch batch)
    {
        var request = new AcceptorRequest(_name, batch.Seen, batch.Heard, batch.Messages) { Epoch = batch.Epoch };
        var result = _nodes[batch.NodeIndex].Answer(request);
        _events.After(Latency, () => _proposer.Run(engine => engine.OnReplies(batch, result.Replies, result.Mark, _events.Now)));
    }

    private AcceptorResult Answer(AcceptorRequest request)
    {
        var result = _acceptors.Process(request.Messages, request.Seen);
        Add(Cost.Votes, result.Replies.Count(reply => reply is Accepted));
        Add(Cost.Trims, request.Messages.Count(message => message.Message is Trim));
        Add(Cost.LastSlotReads, request.Messages.Count(message => message.Message is ReadLast));
        Add(Cost.SlotReads, request.Messages.Count(message => message.Message is Read));
        Add(Cost.ReceivedBytes, BatchCodec.Encode(request, _layout).Length);
        return result;
    }

    private void Add(Cost cost, int count) => _counts[cost] = _counts.GetValueOrDefault(cost) + count;
}
