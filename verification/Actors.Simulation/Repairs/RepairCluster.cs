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
    private readonly Dictionary<(RegisterKey Key, long Life, AcceptedPair), HashSet<int>> _votes = [];
    private readonly List<(string Log, Proposal List)> _purges = [];
    private readonly HashSet<(RegisterKey, long Life)> _owned = [];
    private int _proposers;

    public RepairCluster(SeededRandom random)
    {
        _random = random;
        var (nodes, acceptors) = random.Pick<(int, int)>([(3, 3), (3, 3), (3, 3), (4, 3), (5, 5), (6, 3)]);
        var zones = Enumerable.Range(1, nodes).ToDictionary(node => $"n{node}", node => $"z{node % 3}");
        Layout = new(zones.Keys, acceptors, epoch: 1, zones: nodes == 6 ? zones : null, colocates: random.Chance(0.5));
        Nodes = [.. Layout.Nodes.Select(NewNode)];
    }

    /// <summary>Another instance after each epoch and each restore.</summary>
    public ClusterLayout Layout { get; private set; }

    public RepairNode[] Nodes { get; private set; }

    public Dictionary<string, long> Counts { get; } = [];

    /// <summary>Whether no proposer runs, because the cluster waits for its backup.</summary>
    public bool IsRestoring { get; set; }

    /// <inheritdoc cref="RepairSabotage.TakesAnyTrim"/>
    public bool TakesAnyTrim { get; init; }

    public long Generation => _purges.Count;

    /// <summary>The node that gets no message; null if all do.</summary>
    public int? Down { get; set; }

    /// <summary>The values that a quorum has voted for, without those that were trimmed or purged since.</summary>
    public Dictionary<RegisterKey, Proposal> Live { get; } = [];

    /// <summary>All decisions, each with the generation in which the life of its log began.</summary>
    public Dictionary<Proposal, long> Decided { get; } = [];

    /// <summary>The generation in which the life of a row's log began, for a store in some generation.</summary>
    public long LifeOf(RegisterKey key, long generation) =>
        PurgeList.LogOf(key) is { } log ? _purges[..(int)generation].FindLastIndex(purge => purge.Log == log) + 1 : 0;

    public void Count(string what, long count = 1) => Counts[what] = Counts.GetValueOrDefault(what) + count;

    public bool Reaches(int node) => node != Down && Nodes.ElementAtOrDefault(node) is { IsBound: true };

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
        var below = new SlotKey(log, Math.Max(0, LastOf(log))) { Generation = Generation };
        Forget(log, below.Slot);
        Broadcast(RegisterMessage.Trim(below), isReliable: false);
    }

    public void Purge()
    {
        var isSettled = !IsRestoring && Nodes.All(node => node is { IsBound: true, Acceptors.Inheritance.IsOver: true });
        if (isSettled && Nodes.All(node => node.Acceptors.Purges.Generation == Generation) && Logs[_random.Next(2)] is var log)
        {
            _purges.Add((log, new(new(_random.NextGuid()), PurgeList.Encode([log])!)));
            Forget(log, long.MaxValue);
        }
        SpreadPurge(isReliable: false);
    }

    /// <summary>Begins an epoch. Only the last node comes or goes, so all others keep their indices.</summary>
    public void Move(Succession succession)
    {
        Layout = succession.Present;
        Nodes = [.. Layout.Nodes.Select((name, node) => succession.IsNew(name) ? NewNode(name) : Nodes[node])];
        foreach (var node in Nodes)
            node.Move(succession);
        foreach (var (vote, voters) in _votes)
            voters.RemoveWhere(node => !Layout.Keeps(node, vote.Key) || succession.IsNew(Layout.Nodes[node]));
    }

    /// <summary>Starts an empty cluster with the same names and epoch, which late repairs of the lost cluster still reach.</summary>
    public void StartAnew()
    {
        Layout = new(Layout.Nodes, Layout.Quorums, Layout.Epoch, zones: Layout.Zones, colocates: true);
        (Nodes, IsRestoring) = ([.. Layout.Nodes.Select(NewNode)], true);
        _votes.Clear();
        _purges.Clear();
        Live.Clear();
        Decided.Clear();
    }

    public void Delay(Action delivery) => _late.Add(delivery);

    public void DeliverLate()
    {
        for (var i = 0; i < 3; i++)
            if (_late.Count > 0 && _random.Pick(_late) is var delivery && _late.Remove(delivery))
                delivery();
    }

    private RepairNode NewNode(string name) => new(name, Layout.Epoch, _random.NextGuid());

    private ProposerStep? Propose(RegisterKey key, Proposal? own, bool isReliable)
    {
        var (proposer, acceptors) = (new Proposer(Layout.Quorums, new("writer", 1, ++_proposers), own), Layout.AcceptorsOf(key));
        var mayOwn = own is not null && Layout.Quorums.AllowsOwners && SlotKey.TryParse(key, out _) && _random.Chance(0.4);
        var step =
            mayOwn && _owned.Add((key, LifeOf(key, Generation))) ? proposer.BeginAsOwner() : proposer.Begin(fast: _random.Chance(0.5));
        var trims = own is not null && TryRide(key);
        for (var phases = isReliable ? 8 : _random.Next(1, 5); phases > 0 && step.Send is { } message; phases--)
        {
            step = ProposerStep.Wait;
            if (trims && message is Accept accept)
                message = accept with { Trims = true };
            for (var i = 0; i < acceptors.Length; i++)
                if (Send(acceptors[i], new(key, message, Generation), isReliable) is { } reply && step == ProposerStep.Wait)
                    step = proposer.Handle(i, reply);
            if (step == ProposerStep.Wait || step.RoundLost)
                step = proposer.GoOn();
        }
        if (step.Decided is { } winner && winner != TrimmedSlot.Proposal && _random.Chance(0.5))
            foreach (var node in acceptors)
                Send(node, new(key, new Learn(winner), Generation), isReliable: false);
        return step.Send is null ? step : null;
    }

    /// <summary>Whether a trim rides on the accepts of a slot.</summary>
    private bool TryRide(RegisterKey key)
    {
        if (!Layout.TrimsRide || SlotKey.StateSlotBefore(key) is not { } version || !_random.Chance(0.5))
            return false;
        Forget(version.Log, version.Slot);
        Count("riding trims");
        return true;
    }

    private void SpreadPurge(bool isReliable)
    {
        if (_purges is [.., var (_, list)])
            Broadcast(new(PurgeList.KeyOf(Generation), new Learn(list)), isReliable);
    }

    private void Broadcast(RegisterMessage message, bool isReliable)
    {
        for (var node = 0; node < Nodes.Length; node++)
            Send(node, message, isReliable);
    }

    private AcceptorReply? Send(int node, RegisterMessage message, bool isReliable)
    {
        if (IsRestoring || !Nodes[node].IsBound)
            return null;
        if (node != Down && (isReliable || _random.Chance(0.75)))
            return Deliver(node, message);
        var layout = Layout;
        if (message.Message is not Prepare && _random.Chance(0.5))
            Delay(() =>
            {
                if (layout != Layout)
                    return;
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
        Nodes[node].Acceptors.Repairs.Brings = key => !TakesAnyTrim && Layout.Keeps(node, key);
        Nodes[node].Acceptors.Keeps = key => Layout.Keeps(node, key);
        var mustKeep = message.Message is Trim && Layout.Keeps(node, message.Key) && Nodes[node].HasVersion(message.Key);
        var reply = Nodes[node].Acceptors.Process([message], default).Replies[0];
        InvariantException.ThrowUnless(!mustKeep || Nodes[node].HasVersion(message.Key), $"the trim below '{message.Key}' left no version");
        if (reply is not Accepted || message.Message is not Accept(var ballot, var proposal))
            return reply;
        var life = LifeOf(message.Key, message.Generation);
        var vote = (message.Key, life, new AcceptedPair(ballot, proposal));
        var voters = _votes[vote] = [.. _votes.GetValueOrDefault(vote, []), node];
        if (voters.Count < Layout.Quorums.SizeAt(ballot) || !Decided.TryAdd(proposal, life) || life != LifeOf(message.Key, Generation))
            return reply;
        InvariantException.ThrowUnless(Live.TryAdd(message.Key, proposal), $"'{message.Key}' has a second decision");
        Count(ballot == Ballot.Owner ? "decisions by owners" : "other decisions");
        return reply;
    }

    private long LastOf(string log) => SlotsOf(log).Select(slot => slot.Slot).DefaultIfEmpty(-1).Max();

    private void Forget(string log, long below) => SlotsOf(log).FindAll(slot => slot.Slot < below).ForEach(slot => Live.Remove(slot.Key));

    private List<SlotKey> SlotsOf(string log) =>
        [.. Live.Keys.Select(key => SlotKey.TryParse(key, out var slot) ? slot : default).Where(slot => slot.Log == log)];
}
