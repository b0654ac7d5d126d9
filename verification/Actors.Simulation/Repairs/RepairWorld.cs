using Actors.Protocol.Node;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Repairs;

/// <summary>Two coordinators run the product's rounds, request by request, between writes, faults, epochs and restores.</summary>
internal sealed class RepairWorld
{
    private const int Events = 200;

    private readonly SeededRandom _random;
    private readonly RepairSabotage _rules;
    private readonly RepairCluster _cluster;
    private readonly RepairOracle _oracle;
    private readonly RepairOperator _operator;
    private readonly List<Action> _repairs = [];
    private bool _hasFaults = true;

    public RepairWorld(long seed, RepairSabotage? sabotage = null)
    {
        (Seed, _random, _rules) = (seed, new(seed, "repairs"), sabotage ?? new("none"));
        _cluster = new(_random) { TakesAnyTrim = _rules.TakesAnyTrim };
        (_oracle, _operator) = (new(_cluster), new(_cluster, _random));
    }

    public long Seed { get; }

    public Violation? Violation { get; private set; }

    public Dictionary<string, long> Counts => _cluster.Counts;

    public RepairWorld Run()
    {
        try
        {
            IEnumerator<bool>[] coordinators = [Round().GetEnumerator(), Round().GetEnumerator()];
            var pace = _random.Pick([3, 10, 40]);
            for (var i = 0; i < Events && Violation is null; i++)
            {
                _operator.Step();
                Disturb();
                for (var (turn, requests) = (_random.Chance(0.1) ? 1 : 0, _random.Next(pace)); requests > 0; requests--)
                    if (!coordinators[turn].MoveNext())
                        coordinators[turn] = Round().GetEnumerator();
                Report(_oracle.CheckCopies());
            }
            if (Violation is not null)
                return this;
            (_cluster.Down, _hasFaults) = (null, false);
            while (_operator.Step())
                _cluster.DeliverLate();
            // A journal may overflow in the first rounds.
            if (!Enumerable.Range(0, 4).Any(_ => Round().LastOrDefault()))
                Report(["the faults have ended, and the cluster does not get in sync"]);
            Report(_oracle.CheckCopies());
        }
        catch (InvariantException violation)
        {
            Report([violation.Message]);
        }
        return this;
    }

    private void Disturb()
    {
        var node = _random.Next(_cluster.Nodes.Length);
        (string Name, Action Happen) next = _random.Next(100) switch
        {
            < 45 => ("writes", _cluster.Write),
            < 48 when _repairs.Count > 0 => ("repeated repairs", _random.Pick(_repairs)),
            < 68 => ("late messages", _cluster.DeliverLate),
            < 78 => ("trims", _cluster.Trim),
            < 83 => ("purges", _cluster.Purge),
            < 90 => ("partitions", () => _cluster.Down = _cluster.Down is null && _random.Chance(0.5) ? node : null),
            < 94 => ("restarts", () => _cluster.Nodes[node].Restart(isGraceful: true)),
            < 98 => ("crashes", () => _cluster.Nodes[node].Restart(isGraceful: false)),
            _ => ("operator commands", _random.Chance(0.2) ? _operator.BeginRestore : _operator.BeginChange),
        };
        _cluster.Count(next.Name);
        next.Happen();
    }

    /// <summary>Pauses after each request. The last element tells whether the cluster is in sync.</summary>
    private IEnumerable<bool> Round()
    {
        var (layout, decided, opened) = (_cluster.Layout, _cluster.Live.ToDictionary(), new Dictionary<int, byte[]>());
        for (var node = 0; node < layout.Nodes.Count; node++)
        {
            if (Ask(node, RepairRound.Opening(layout, _random.NextGuid())) is { } head)
                opened[node] = head;
            yield return false;
        }
        if (opened.Count == 0)
            yield break;
        var round = new RepairRound(layout, opened) { UndecidedMax = Seed % 3 == 0 ? 0 : int.MaxValue };
        var scans = !round.HasAllNodes || !(round.JournalsSuffice || _rules.TrustsAnyJournal) || (round.WantsScan && _random.Chance(0.2));
        foreach (var step in scans ? round.Scan() : round.CatchUp())
        {
            foreach (var (node, request) in step.Requests)
            {
                if (Ask(node, request) is not { } answer)
                    yield break;
                step.Answers[node] = answer;
                yield return false;
            }
            if (!step.Reads.All(key => Read(step, key)))
                yield break;
        }
        Report(round.Conflict is { } conflict ? [conflict] : []);
        _cluster.Count(scans ? "copies by scans" : "copies by catch-up", round.Copied.Values.Sum());
        if (round.HasAllNodes && layout == _cluster.Layout)
            _oracle.Promise(decided, scans);
        yield return round.HasAllNodes;
    }

    private bool Read(RepairStep step, RegisterKey key)
    {
        _cluster.Count("reads");
        var end = _cluster.Read(key);
        if (end?.Decided is { } winner)
            step.Winners[key] = winner;
        return end is not null;
    }

    private byte[]? Ask(int node, RepairRequest request)
    {
        if (!_cluster.Reaches(node))
            return null;
        // A busy state changes between its digest and its value.
        if (request.Kind is RepairKind.Values && _hasFaults && _random.Chance(0.1))
        {
            _cluster.Write();
            _cluster.Trim();
        }
        if (request.Kind is RepairKind.Sync && _hasFaults && _random.Chance(0.02))
            _cluster.Nodes[node].Restart(isGraceful: false);
        if (request.Kind >= RepairKind.Store && _random.Chance(0.02))
            _cluster.Delay(Repeat);
        if (request.Kind is RepairKind.Store && PageCodec.Decode(request.Page).Registers.Count > 0)
            _repairs.Add(Repeat);
        return Deliver(node, request);

        void Repeat() => _ = _cluster.Reaches(node) ? Deliver(node, request) : null;
    }

    private byte[]? Deliver(int node, RepairRequest request)
    {
        byte[]? answer = null;
        if (request.Kind is RepairKind.Store && PageCodec.Decode(request.Page).Registers.Count > 0)
            Report(_oracle.CheckRepair(node, request.Epoch, Answer));
        else
            Answer();
        return answer;

        void Answer()
        {
            try
            {
                answer = _rules.Answer(_cluster.Nodes[node], request);
            }
            catch (Exception refusal) when (refusal is OtherConfigurationException or StoreException)
            {
                _cluster.Count("requests refused");
            }
        }
    }

    private void Report(IEnumerable<string> violations)
    {
        if (violations.FirstOrDefault() is { } first)
            Violation ??= new("Repair", first, TimeSpan.Zero);
    }
}
