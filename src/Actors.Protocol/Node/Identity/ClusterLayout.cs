using System.Collections.ObjectModel;
using System.IO.Hashing;
using System.Text;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// The nodes of a cluster, and the acceptors of each register: the N nodes with the greatest hash of node name and key (rendezvous hashing:
/// Thaler and Ravishankar, 1998), except those whose zone is full. Quorums of two layouts may not intersect. So a vote counts only in the
/// layout in which it was cast, and a cluster changes its layout by epochs: see <see cref="Epoch"/>.
/// </summary>
/// <remarks>The sets of nodes that overfill no zone form a matroid, and the acceptors are its greedy basis. So adding, removing or
/// labelling one node gives a register at most one new acceptor.</remarks>
internal sealed class ClusterLayout
{
    private readonly int[]? _everybody;
    private readonly long[] _seeds;

    /// <summary>For each node, the index of the first node of its zone.</summary>
    private readonly int[] _groups;

    /// <param name="nodes">The names of the nodes, in any order: 1 to 64 characters of ASCII letters, digits, '-', '_' and '.'
    /// each.</param>
    /// <param name="acceptors">N, the acceptors of each register: at least 1 and at most the number of nodes.</param>
    /// <param name="epoch">See <see cref="Epoch"/>. At least 0.</param>
    /// <param name="format">See <see cref="Format"/>.</param>
    /// <param name="remaining">The number of acceptors in the next epoch, if it is smaller; null otherwise.</param>
    /// <param name="zones">See <see cref="Zones"/>.</param>
    /// <param name="colocates">See <see cref="Colocates"/>.</param>
    /// <exception cref="ArgumentException">A name is invalid or appears twice, or there are too few nodes or zones.</exception>
    public ClusterLayout(
        IEnumerable<string> nodes,
        int acceptors,
        long epoch = 0,
        int format = FormatRange.V16,
        int? remaining = null,
        IReadOnlyDictionary<string, string>? zones = null,
        bool colocates = false
    )
        : this(
            nodes,
            remaining < acceptors ? QuorumSystem.Narrowing(acceptors, remaining.Value) : QuorumSystem.Of(acceptors),
            epoch,
            format,
            zones,
            colocates
        ) { }

    /// <summary>Accepts quorums of any size, so that the simulation can show that wrong ones are unsafe.</summary>
    internal ClusterLayout(
        IEnumerable<string> nodes,
        QuorumSystem quorums,
        long epoch = 0,
        int format = FormatRange.V16,
        IReadOnlyDictionary<string, string>? zones = null,
        bool colocates = false
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegative(epoch);
        (Epoch, Format, Colocates) = (epoch, format, colocates);
        Nodes = [.. nodes.Order(StringComparer.Ordinal)];
        Quorums = quorums;
        var acceptors = quorums.Acceptors;
        foreach (var name in Nodes)
            if (ProblemOf(name) is { } problem)
                throw new ArgumentException(problem, nameof(nodes));
        if (Nodes.Distinct().Count() != Nodes.Count)
            throw new ArgumentException($"A node is named twice: {string.Join(", ", Nodes)}.", nameof(nodes));
        if (Nodes.Count < acceptors)
            throw new ArgumentException(
                $"{acceptors} acceptors need as many nodes; there are {Nodes.Count}: {string.Join(", ", Nodes)}.",
                nameof(nodes)
            );
        Zones = zones ?? ReadOnlyDictionary<string, string>.Empty;
        if (ZoneRules.Refusal(Nodes, Zones, acceptors) is { } refusal)
            throw new ArgumentException(refusal, nameof(zones));
        _groups = ZoneRules.GroupsOf(Nodes, Zones);
        // A cluster with one acceptor has no zones, and each node must be able to be that acceptor.
        ZoneMax = Math.Max(1, ZoneRules.AcceptorsMax(acceptors));
        _everybody = Nodes.Count == acceptors ? [.. Enumerable.Range(0, acceptors)] : null;
        // No name has a comma or a line break, so equal texts are equal layouts.
        var text = $"{string.Join(',', Nodes)}\n{acceptors}";
        if (epoch > 0)
            text += $"\n{epoch}";
        if (quorums.Remaining is { } remaining)
            text += $"\n{remaining}";
        if (Zones.Count > 0)
            text += $"\n{string.Join(',', Nodes.Select(ZoneOf))}";
        if (colocates && _everybody is null)
            text += "\ncolocates";
        Fingerprint = (long)(XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(text)) >> 1);
        _seeds = [.. Nodes.Select(name => (long)XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(name)))];
    }

    /// <summary>The names of all nodes in ordinal order.</summary>
    public IReadOnlyList<string> Nodes { get; }

    /// <summary>The decided zones, by the names of their nodes. A node without one is a zone of its own.</summary>
    public IReadOnlyDictionary<string, string> Zones { get; }

    /// <summary>
    /// The number of the layout's configuration: 0 for the initial one, and one more with each change. A node that has lost its disk is
    /// replaced under the same name, so only the epoch distinguishes the layouts before and after.
    /// </summary>
    public long Epoch { get; }

    /// <summary>The format that all nodes and clients write in this epoch: see <see cref="FormatRange"/>.</summary>
    public int Format { get; }

    /// <summary>Whether the slots and the floor of a grain's state are placed by the name of its log, and so on one set of acceptors.
    /// Otherwise each slot has its own acceptors, and every node has the floor. Both rules agree while all nodes are acceptors.</summary>
    public bool Colocates { get; }

    /// <summary>Whether an accept may trim a state: see <see cref="Accept.Trims"/>. Its acceptors must be those of the old slots.</summary>
    public bool TrimsRide => Colocates || _everybody is not null;

    /// <summary>A 63-bit hash of the layout. Every batch carries it.</summary>
    public long Fingerprint { get; }

    /// <summary>The quorums of each register.</summary>
    public QuorumSystem Quorums { get; }

    /// <summary>The acceptors of a register as indices into <see cref="Nodes"/>, in a fixed order. Do not change the array.</summary>
    public int[] AcceptorsOf(RegisterKey key)
    {
        if (_everybody is not null)
            return _everybody;
        Span<byte> bytes = stackalloc byte[RegisterKey.MaxBytes];
        bytes = bytes[..Encoding.UTF8.GetBytes(Colocates && PurgeList.TrySplitState(key, out var log, out _) ? log : key.Value, bytes)];
        var ranked = new (ulong Hash, int Node)[Nodes.Count];
        for (var node = 0; node < ranked.Length; node++)
            ranked[node] = (XxHash64.HashToUInt64(bytes, _seeds[node]), node);
        Array.Sort(ranked, static (left, right) => right.Hash != left.Hash ? right.Hash.CompareTo(left.Hash) : left.Node - right.Node);
        var acceptors = new int[Quorums.Acceptors];
        Span<int> taken = stackalloc int[ranked.Length];
        for (var (rank, count) = (0, 0); count < acceptors.Length; rank++)
            if (taken[_groups[ranked[rank].Node]]++ < ZoneMax)
                acceptors[count++] = ranked[rank].Node;
        return acceptors;
    }

    /// <summary>Whether a key is a slot or the floor of a log that has one set of acceptors.</summary>
    public bool IsColocated(RegisterKey key) => Colocates && PurgeList.TrySplitState(key, out _, out _);

    /// <summary>The nodes that are acceptors of any slot of the log of a given slot. Do not change the array.</summary>
    public int[] NodesOfLog(RegisterKey slot) =>
        _everybody ?? (IsColocated(slot) ? AcceptorsOf(slot) : [.. Enumerable.Range(0, Nodes.Count)]);

    /// <summary>
    /// Whether a node keeps a row. It keeps a floor if it may be an acceptor of any slot below, which would otherwise be open again. It
    /// reads identity registers and its own records alone, when it starts, and passes lists of purges on to nodes that lag.
    /// </summary>
    /// <param name="node">The index of the node.</param>
    /// <param name="key">The key of the row.</param>
    public bool Keeps(int node, RegisterKey key) =>
        (SlotKey.IsFloor(key) && !IsColocated(key))
        || KeySpace.KindOfAny(key) == KeyKind.Identity
        || PurgeList.GenerationOf(key) is not null
        || AcceptorsOf(key).Contains(node);

    /// <summary>The decided zone of a node; null if it has none.</summary>
    public string? ZoneOf(string node) => Zones.GetValueOrDefault(node);

    /// <summary>The most acceptors that any register has among some nodes. Names that the layout lacks do not count.</summary>
    public int MostAcceptorsAmong(IEnumerable<string> nodes) =>
        Math.Min(
            Quorums.Acceptors,
            nodes
                .Distinct()
                .Select(IndexOf)
                .Where(node => node >= 0)
                .CountBy(node => _groups[node])
                .Sum(zone => Math.Min(zone.Value, ZoneMax))
        );

    /// <summary>The fewest acceptors that any register has among some nodes.</summary>
    public int FewestAcceptorsAmong(IEnumerable<string> nodes) => Quorums.Acceptors - MostAcceptorsAmong(Nodes.Except(nodes));

    /// <summary>Whether some nodes include a classic quorum of the acceptors of every register.</summary>
    public bool Covers(IEnumerable<string> nodes) => FewestAcceptorsAmong(nodes) >= Quorums.Classic;

    /// <summary>Whether another layout has the same nodes, and groups them into other zones, whatever their names.</summary>
    public bool Regroups(ClusterLayout other) => Nodes.SequenceEqual(other.Nodes) && !_groups.SequenceEqual(other._groups);

    /// <summary>How many acceptors of a register a zone holds at most. Only the simulation sets it, to show what goes wrong.</summary>
    internal int ZoneMax { get; init; }

    /// <summary>The acceptors if all registers have the same; else null.</summary>
    internal int[]? AcceptorsOfAll => _everybody;

    /// <summary>The index of a node, -1 if the layout does not have it.</summary>
    public int IndexOf(string node)
    {
        for (var i = 0; i < Nodes.Count; i++)
            if (Nodes[i] == node)
                return i;
        return -1;
    }

    /// <summary>For messages: the number of acceptors and the nodes.</summary>
    public override string ToString() =>
        $"{Quorums.Acceptors} acceptors a register among {string.Join(", ", Nodes)}{(Epoch == 0 ? "" : $", epoch {Epoch}")}";

    /// <summary>Why a node name is invalid; null if it is valid.</summary>
    public static string? ProblemOf(string name) => ProblemOf(name, "node");

    /// <summary>Why the name of a node or zone is invalid; null if it is valid.</summary>
    internal static string? ProblemOf(string name, string kind) =>
        name.Length is >= 1 and <= 64 && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.')
            ? null
            : $"'{name}' is not a valid {kind} name: use 1 to 64 letters, digits, '-', '_' or '.'.";
}
