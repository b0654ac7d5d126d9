using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Repairs;

/// <summary>Nodes, and the product's proposers, whose messages arrive at once, late or never.</summary>
internal sealed class RepairCluster
{
    private static readonly string[] Logs = ["grains/d/s/a", "grains/d/s/a-b", "orders"];

    private readonly SeededRandom _random;
    private readonly List<Action> _late = [];
    private readonly Dictionary<(RegisterKey, long Life, AcceptedPair), HashSet<int>> _votes = [];
    private readonly List<(string Log, Proposal List)> _purges = [];
    private int _proposers;

    public RepairCluster(SeededRandom random)
    {
        _random = random;
        var (nodes, acceptors) = random.Pick<(int, int)>([(3, 3), (3, 3), (4, 3), (5, 5)]);
        Layout = new(Enumerable.Range(1, nodes).Select(node => $"n{node}"), acceptors, epoch: 1);
        Nodes = [.. Layout.Nodes.Select(_ => new RepairNode())];
        foreach (var node in Nodes)
            node.Acceptors.OpenNotes().Bookmark("backups", random.NextGuid());
    }

    public ClusterLayout Layout { get; private set; }

    public RepairNode[] Nodes { get; }

    /// <summary>The node that gets no message; null if all do.</summary>
    public int? Down { get; set; }

    /// <summary>The values that a quorum has voted for, without those that were trimmed or purged since.</summary>
    public Dictionary<RegisterKey, Proposal> Live { get; } = [];

    /// <summary>All decisions, each with the generation in which the life of its log began.</summary>
    public Dictionary<Proposal, long> Decided { get; } = [];

    /// <summary>The generation in which the life of a row's log began, for a store in some generation.</summary>
    public long LifeOf(RegisterKey key, long generation) =>
        PurgeList.LogOf(key) is { } log ? _purges[..(int)generation].FindLastIndex(purge => purge.Log == log) + 1 : 0;

    public void Write()
    {
        var log = _random.Pick(Logs);
        var key = _random.Chance(0.3) ? new RegisterKey($"r{_random.Next(12)}") : new SlotKey(log, LastOf(log) + 1).Key;
        Propose(key, new(new(_random.NextGuid()), new(_random.NextGuid().ToByteArray(), "value")), isReliable: false);
    }

    /// <returns>The end of the read; null if it has none.</returns>
    public ProposerStep? Read(RegisterKey key)
    {
        SpreadPurge(isReliable: true);
        return Propose(key, null, isReliable: true);
    }

    public void Trim()
    {
        var log = _random.Pick(Logs);
        var below = new SlotKey(log, Math.Max(0, LastOf(log))) { Generation = _purges.Count };
        Forget(log, below.Slot);
        Broadcast(RegisterMessage.Trim(below), isReliable: false);
    }

    public void Purge()
    {
        if (Nodes.All(node => node.Acceptors.Purges.Generation == _purges.Count) && Logs[_random.Next(2)] is var log)
        {
            _purges.Add((log, new(new(_random.NextGuid()), PurgeList.Encode([log])!)));
            Forget(log, long.MaxValue);
        }
        SpreadPurge(isReliable: false);
    }

    public void Move()
    {
        Layout = new(Layout.Nodes, Layout.Quorums.Acceptors, Layout.Epoch + 1);
        foreach (var (node, name) in Nodes.Zip(Layout.Nodes))
            node.Acceptors.Move(name, Layout);
    }

    public void Delay(Action delivery) => _late.Add(delivery);

    public void DeliverLate()
    {
        for (var i = 0; i < 3; i++)
            if (_late.Count > 0 && _random.Pick(_late) is var delivery && _late.Remove(delivery))
                delivery();
    }

    private ProposerStep? Propose(RegisterKey key, Proposal? own, bool isReliable)
    {
        var (proposer, acceptors) = (new Proposer(Layout.Quorums, new("writer", 1, ++_proposers), own), Layout.AcceptorsOf(key));
        var step = proposer.Begin(fast: _random.Chance(0.5));
        for (var phases = isReliable ? 8 : _random.Next(1, 5); phases > 0 && step.Send is { } message; phases--)
        {
            step = ProposerStep.Wait;
            for (var i = 0; i < acceptors.Length; i++)
                if (Send(acceptors[i], new(key, message, _purges.Count), isReliable) is { } reply && step == ProposerStep.Wait)
                    step = proposer.Handle(i, reply);
            if (step == ProposerStep.Wait || step.RoundLost)
                step = proposer.GoOn();
        }
        if (step.Decided is { } winner && winner != TrimmedSlot.Proposal && _random.Chance(0.5))
            foreach (var node in acceptors)
                Send(node, new(key, new Learn(winner), _purges.Count), isReliable: false);
        return step.Send is null ? step : null;
    }

    private void SpreadPurge(bool isReliable)
    {
        if (_purges is [.., var (_, list)])
            Broadcast(new(PurgeList.KeyOf(_purges.Count), new Learn(list)), isReliable);
    }

    private void Broadcast(RegisterMessage message, bool isReliable)
    {
        for (var node = 0; node < Nodes.Length; node++)
            Send(node, message, isReliable);
    }

    private AcceptorReply? Send(int node, RegisterMessage message, bool isReliable)
    {
        if (node != Down && (isReliable || _random.Chance(0.75)))
            return Deliver(node, message);
        if (message.Message is not Prepare && _random.Chance(0.5))
            Delay(() =>
            {
                var decided = Decided.Count;
                Deliver(node, message);
                // The journal with the deciding vote is the worst one to lose.
                if (Decided.Count > decided)
                    Nodes[node].Restart(isGraceful: false);
            });
        return null;
    }

    private AcceptorReply Deliver(int node, RegisterMessage message)
    {
        var reply = Nodes[node].Acceptors.Process([message], default).Replies[0];
        if (reply is not Accepted || message.Message is not Accept(var ballot, var proposal))
            return reply;
        var life = LifeOf(message.Key, message.Generation);
        var vote = (message.Key, life, new AcceptedPair(ballot, proposal));
        var voters = _votes[vote] = [.. _votes.GetValueOrDefault(vote, []), node];
        if (voters.Count >= Layout.Quorums.SizeAt(ballot) && Decided.TryAdd(proposal, life) && life == LifeOf(message.Key, _purges.Count))
            Live.Add(message.Key, proposal);
        return reply;
    }

    private long LastOf(string log) => SlotsOf(log).Select(slot => slot.Slot).DefaultIfEmpty(-1).Max();

    private void Forget(string log, long below) => SlotsOf(log).FindAll(slot => slot.Slot < below).ForEach(slot => Live.Remove(slot.Key));

    private List<SlotKey> SlotsOf(string log) =>
        [.. Live.Keys.Select(key => SlotKey.TryParse(key, out var slot) ? slot : default).Where(slot => slot.Log == log)];
}
