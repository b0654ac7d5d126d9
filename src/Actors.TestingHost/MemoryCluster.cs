using Orleans.TestingHost;

namespace Actors.Testing;

/// <summary>
/// The nodes of a test, which outlive their silos, and the faults that the test sets.
/// <code>
/// var nodes = new MemoryCluster(3);
/// await using var cluster = new InProcessTestClusterBuilder(3).UseWriteOnceInMemory(nodes).Build();
/// await cluster.DeployAsync();
/// nodes.Fault = RegisterFaults.NoQuorum;
/// </code>
/// A silo that starts becomes the node of its number, or else a node whose silo has ended, with that node's disk. If no node is left, it is
/// a guest.
/// </summary>
public sealed class MemoryCluster
{
    private readonly Lock _lock = new();
    private readonly Dictionary<MemoryNode, bool> _runs = [];
    private volatile RegisterFault? _fault;

    /// <summary>Creates nodes with empty disks.</summary>
    /// <param name="nodes">How many: one, or three or more.</param>
    /// <exception cref="ArgumentOutOfRangeException">Another number.</exception>
    public MemoryCluster(int nodes)
    {
        if (nodes is not (1 or >= 3))
            throw new ArgumentOutOfRangeException(
                nameof(nodes),
                nodes,
                "A cluster needs one node, or three or more: two survive no failure."
            );
        Nodes = [.. Enumerable.Range(1, nodes).Select(number => new MemoryNode($"n{number}"))];
    }

    /// <summary>The nodes <c>n1</c>, <c>n2</c> and so on.</summary>
    public IReadOnlyList<MemoryNode> Nodes { get; }

    /// <summary>The fault between the registers and their callers in all silos and in the client. Default: null, no fault.</summary>
    /// <remarks>Grain state, reminders, locks and all else that is stored in registers meet it too. The membership does not.</remarks>
    public RegisterFault? Fault
    {
        get => _fault;
        set => _fault = value;
    }

    /// <summary>Whether the silos that have not ended can decide anything.</summary>
    internal bool HasMajority
    {
        get
        {
            lock (_lock)
                return 2 * _runs.Count(node => node.Value) > Nodes.Count;
        }
    }

    /// <summary>The node that a silo is, or was until it ended.</summary>
    /// <exception cref="ArgumentException">The silo is a guest, or belongs to another cluster.</exception>
    public MemoryNode NodeOf(SiloHandle silo) =>
        Nodes.FirstOrDefault(node => node.Ports.First == silo.SiloAddress.Endpoint.Port)
        ?? throw new ArgumentException($"Silo '{silo.Name}' is a guest, or a node of another cluster.", nameof(silo));

    /// <summary>Lists the nodes in options, instead of those that the application has named.</summary>
    internal void List(IDictionary<string, string> addresses)
    {
        addresses.Clear();
        foreach (var node in Nodes)
            addresses[node.Name] = $"127.0.0.1:{node.Ports.First}";
    }

    /// <summary>Finds the node for a silo that starts; null if it is a guest.</summary>
    /// <param name="number">The silo's number in its test cluster, from 0; null if it has none.</param>
    internal MemoryNode? Take(int? number)
    {
        lock (_lock)
        {
            // Orleans numbers a further silo whatever silos have ended. A node that has never run is left to the silo of its number.
            var node = Nodes
                .Where((node, index) => _runs.TryGetValue(node, out var runs) ? !runs : index == (number ?? index))
                .OrderByDescending(node => node == Nodes.ElementAtOrDefault(number ?? 0))
                .FirstOrDefault();
            if (node is not null)
                _runs[node] = true;
            return node;
        }
    }

    /// <summary>The silo of a node has ended.</summary>
    internal void Release(MemoryNode node)
    {
        lock (_lock)
            _runs[node] = false;
    }
}
