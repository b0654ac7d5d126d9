using System.Text.Json;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Misses = System.Collections.Generic.Dictionary<(int Node, Actors.Protocol.Register.RegisterKey Unit), (long Floor, long Needed)>;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Repairing;

/// <summary>
/// Compares the replicas in one kind of store, and gives each acceptor the decisions that it lacks. A vote leaves its journal only when all
/// acceptors have the decision durably. So a complete journal names each vote of its store whose decision may lack a copy.
/// </summary>
/// <remarks>Without clock or thread: each method yields its I/O. Rounds may overlap, and may be abandoned at any step.</remarks>
/// <param name="opened">The answers to <see cref="Opening"/>, by the index of their node.</param>
internal sealed class RepairRound(ClusterLayout layout, IReadOnlyDictionary<int, byte[]> opened)
{
    private const int AttemptsMax = 32;

    private readonly HashSet<RegisterKey> _undecided = [];
    private Misses _missed = [];
    private bool _forgets;

    private readonly int[] _nodes = [.. opened.Keys.Order()];

    private readonly Dictionary<int, JournalHead> _heads = opened.ToDictionary(
        answer => answer.Key,
        answer => JsonSerializer.Deserialize(answer.Value, JournalJson.Default.JournalHead)!
    );

    private RegisterKey? _scannedUpTo;

    public ClusterLayout Layout => layout;

    /// <summary>How many units with an undecided vote stay in the journals. Each catch-up reads those units again.</summary>
    public int UndecidedMax { get; init; } = 1024;

    /// <summary>Whether no caller would wait for a larger batch, which saves round trips. May change between steps.</summary>
    public bool IsIdle { get; set; }

    /// <summary>Storing 128 units holds the acceptors for about a millisecond.</summary>
    private int UnitsMax => IsIdle ? 640 : 128;

    public bool HasAllNodes => _nodes.Length == layout.Nodes.Count;

    /// <summary>Whether a complete journal names a vote of each decision. Only then does a catch-up find every gap.</summary>
    public bool JournalsSuffice =>
        _heads.Values.Any(head => head.LacksUndecided)
            ? HasAllNodes && !WantsScan
            : layout.Covers(from node in _nodes where _heads[node].IsComplete select layout.Nodes[node]);

    /// <summary>Whether a journal lacks the votes from before a crash, an overflow or a change of the epoch.</summary>
    public bool WantsScan => _heads.Values.Any(head => !head.IsComplete);

    /// <summary>The entries of the longest journal.</summary>
    public long Backlog => _heads.Values.Select(head => head.Entries - head.Dropped).DefaultIfEmpty().Max();

    /// <summary>The units that wait for their comparison.</summary>
    public int Left { get; private set; }

    /// <summary>The rows that the stores have shown.</summary>
    public long Rows { get; private set; }

    /// <summary>The bytes that a scan has read from one store.</summary>
    public long Scanned { get; private set; }

    /// <summary>How many values each node has got.</summary>
    public Dictionary<string, long> Copied { get; } = [];

    /// <inheritdoc cref="RepairPlan.Conflict"/>
    public string? Conflict { get; private set; }

    /// <summary>The first request to all nodes.</summary>
    public static RepairRequest Opening(ClusterLayout layout, Guid newId) => new(RepairKind.Open, layout.Epoch, new(newId), []);

    /// <summary>Repairs what the journals name, and empties them. Needs <see cref="HasAllNodes"/>.</summary>
    /// <exception cref="OtherConfigurationException">A node is still behind.</exception>
    public IEnumerable<RepairStep> CatchUp(JournalMatch? reused = null)
    {
        InvariantException.ThrowUnless(HasAllNodes, $"A catch-up with {_nodes.Length} nodes would drop the votes that the others lack.");
        if (Backlog == 0)
            yield break;
        var match = reused ?? new();
        match.Clear();
        foreach (var node in _nodes)
            for (var chunk = _heads[node].First; chunk < _heads[node].End; )
            {
                var step = Ask([node], _ => Request(node, RepairKind.Journal, []) with { Chunk = chunk });
                yield return step;
                chunk += step.Answers[node][0];
                match.Add(node, step.Answers[node].AsMemory(1));
            }
        foreach (var step in Repair(match.TakeUnmatched(layout.Quorums)).Concat(RepairMissed()).Concat(Finish(RepairKind.Drop)))
            yield return step;
        if (_missed.Count > 0)
            throw new OtherConfigurationException(
                $"Node {layout.Nodes[_missed.Keys.First().Node]} misses new writes faster than repair copies them."
            );
    }

    /// <summary>Compares the digests of all rows. With <see cref="HasAllNodes"/>, the journals are complete afterwards.</summary>
    /// <param name="interrupted">An earlier round. Only a scan that lacks a node, and so proves nothing, resumes that round.</param>
    public IEnumerable<RepairStep> Scan(RepairRound? interrupted = null)
    {
        _scannedUpTo = HasAllNodes ? null : interrupted?._scannedUpTo;
        do
        {
            var scan = AskAll(RepairKind.Scan, _scannedUpTo is { } key ? [key] : []);
            yield return scan;
            var pages = PagesOf(scan);
            Scanned += pages.Max(page => page.Total);
            foreach (var step in Repair(from row in StorePage.ByKey(pages) where !AreEqual(row.Key, row.States) select row.Key))
                yield return step;
            _scannedUpTo = StorePage.EndOf(pages);
        } while (_scannedUpTo is not null);
        foreach (var step in HasAllNodes ? Finish(RepairKind.Complete) : [AskAll(RepairKind.Sync)])
            yield return step;
    }

    /// <summary>Compares and repairs the units of some keys, without a sync.</summary>
    /// <exception cref="OtherConfigurationException">The nodes do not reach one generation.</exception>
    public IEnumerable<RepairStep> Repair(IEnumerable<RegisterKey> keys)
    {
        RegisterKey[] units = [.. keys.Where(ReplicaPages.IsCompared).Select(ChangeNote.UnitOf).Distinct().Order()];
        var batch = new Batch { Size = UnitsMax };
        for (Left = units.Length; Left > 0; )
        {
            if (++batch.Attempts > AttemptsMax)
                throw new OtherConfigurationException("The nodes have not applied the same purges of cleared states yet.");
            batch.Size = Math.Min(batch.Size, Left);
            foreach (var step in Attempt(batch, units.AsSpan(units.Length - Left, batch.Size).ToArray()))
                yield return step;
            if (batch.IsDone)
                (Left, batch) = (Left - batch.Size, new Batch { Size = Math.Min(UnitsMax, batch.Size + (batch.Size / 4) + 1) });
        }
    }

    /// <summary>Repeats the states that were overwritten during their repair, until each node is past the version that it lacked at first.
    /// A floor that has not moved since the last attempt has no version to wait for.</summary>
    private IEnumerable<RepairStep> RepairMissed()
    {
        var first = _missed;
        for (var attempt = 0; attempt < AttemptsMax && _missed.Count > 0; attempt++)
        {
            (var last, _missed) = (_missed, []);
            foreach (var step in Repair(last.Keys.Select(each => each.Unit)))
                yield return step;
            foreach (var (replica, now) in _missed)
                if (!last.TryGetValue(replica, out var before) || now.Needed == before.Needed || now.Floor >= first[replica].Needed)
                    _missed.Remove(replica);
        }
    }

    private IEnumerable<RepairStep> Finish(RepairKind last)
    {
        if (_forgets)
            yield return AskAll(RepairKind.Forget);
        yield return AskAll(RepairKind.Sync);
        yield return AskAll(last);
    }

    private IEnumerable<RepairStep> Attempt(Batch batch, RegisterKey[] units)
    {
        var digests = AskAll(RepairKind.Digests, units);
        yield return digests;
        var pages = PagesOf(digests);
        var generation = pages.Min(page => page.Generation);
        if (pages.Any(page => page.Generation != generation))
        {
            // The pages may show two lives of a log. A proposer that reads the list passes it on.
            yield return Read([PurgeList.KeyOf(generation + 1)]);
            yield break;
        }
        if (pages.Min(page => (int)page.Total) is var fitting && fitting < units.Length)
        {
            // Leaves room to grow. Otherwise each later batch of large values would be read twice too.
            batch.Size = (fitting + 1) / 2;
            yield break;
        }
        // A read counts if the nodes were in this generation before and after it. What is doubtful only now was decided during the round.
        var known = batch.Known?.Generation == generation ? batch.Known.Value.Decisions : null;
        var plan = new RepairPlan(layout, _nodes, pages, known ?? []);
        if (known is null && plan.Doubtful.Count > 0)
        {
            var reads = Read(plan.Doubtful);
            yield return reads;
            foreach (var (key, winner) in reads.Winners)
                plan.Decisions[key] = ValueDigest.Of(winner);
            batch.Known = (generation, plan.Decisions);
            yield break;
        }
        Conflict ??= plan.Conflict;
        foreach (var step in CarryOut(plan, generation).Where(step => step.Requests.Count > 0))
        {
            yield return step;
            if (step.Answers.Values.Any(answer => answer is []))
                yield break;
        }
        foreach (var (replica, floors) in plan.Missed)
            _missed[replica] = floors;
        batch.IsDone = true;
    }

    private IEnumerable<RepairStep> CarryOut(RepairPlan plan, long generation)
    {
        foreach (var source in plan.Transfers.GroupBy(transfer => transfer.Source))
            for (var waiting = new Queue<Transfer>(source); waiting.Count > 0; )
            {
                var fetch = Ask([source.Key], node => Request(node, RepairKind.Values, waiting.Take(UnitsMax).Select(each => each.Key)));
                yield return fetch;
                var copies = new List<(int Node, Row Row)>();
                foreach (var (key, row) in PagesOf(fetch)[0].Registers)
                    if (waiting.Dequeue() is var transfer && row.Held is { } value && ValueDigest.Shows(transfer.Digest, value))
                        copies.AddRange(
                            transfer.Targets.Select(node => (node, new Row(key, AcceptorState.Initial with { Chosen = value })))
                        );
                    else
                        plan.Cancel(transfer);
                yield return Store(copies, [], generation);
                foreach (var (node, count) in copies.CountBy(copy => layout.Nodes[copy.Node]))
                    Copied[node] = Copied.GetValueOrDefault(node) + count;
            }
        _undecided.UnionWith(plan.Undecided.Take(UndecidedMax - _undecided.Count));
        _forgets |= !_undecided.IsSupersetOf(plan.Undecided);
        yield return Store(plan.Rest, [.. plan.Open.Union(plan.Undecided.Where(_undecided.Contains))], generation);
    }

    private bool AreEqual(RegisterKey key, AcceptorState?[] states) =>
        SlotKey.IsFloor(key)
            ? states.Max(RepairPlan.FloorOf) is var highest
                && _nodes.Index().All(node => RepairPlan.FloorOf(states[node.Index]) == highest || !layout.Keeps(node.Item, key))
            : new Replicas(layout, key, _nodes, states).AreEqual;

    private RepairStep Store(IEnumerable<(int Node, Row Row)> repairs, RegisterKey[] open, long generation)
    {
        var rows = repairs.ToLookup(each => each.Node, each => each.Row);
        return Ask(_nodes.Where(node => open.Length > 0 || rows.Contains(node)), node =>
            Request(node, RepairKind.Store, open) with
            {
                Page = PageCodec.Encode(new([.. rows[node]], null) { Generation = generation }),
            }
        );
    }

    private StorePage[] PagesOf(RepairStep step)
    {
        StorePage[] pages = [.. step.Requests.Keys.Order().Select(node => PageCodec.Decode(step.Answers[node]))];
        Rows += pages.Sum(page => page.Registers.Count);
        return pages;
    }

    private RepairRequest Request(int node, RepairKind kind, IEnumerable<RegisterKey> keys) =>
        new(kind, layout.Epoch, _heads[node], [.. keys.Select(key => key.Value)]);

    private RepairStep AskAll(RepairKind kind, params RegisterKey[] keys) => Ask(_nodes, node => Request(node, kind, keys));

    private static RepairStep Ask(IEnumerable<int> nodes, Func<int, RepairRequest> request) =>
        new(nodes.ToDictionary(node => node, request), []);

    private static RepairStep Read(IReadOnlyList<RegisterKey> keys) => new(new Dictionary<int, RepairRequest>(), keys);

    /// <summary>The next units. Their attempts repeat until one is done.</summary>
    private sealed class Batch
    {
        public int Size { get; set; }

        public int Attempts { get; set; }

        public (long Generation, Dictionary<RegisterKey, Proposal> Decisions)? Known { get; set; }

        public bool IsDone { get; set; }
    }
}
