using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Log;

namespace Actors.Testing;

/// <summary>Three nodes on registers in memory, which append for the guests.</summary>
internal sealed class AppendingNodes : ILogPeers, IDisposable
{
    private readonly Dictionary<string, LogAppenders> _appenders;

    public AppendingNodes(TimeProvider time) =>
        _appenders = Nodes.ToDictionary(node => node, _ => new LogAppenders(Registers.Connect(), time));

    public MemoryRegisters Registers { get; } = new();

    public bool IsNode => false;

    public IReadOnlyList<string> Nodes { get; } = ["n1", "n2", "n3"];

    /// <summary>The calls to nodes, in order.</summary>
    public ConcurrentQueue<(string Node, ForwardedEntries Entries)> Calls { get; } = [];

    /// <summary>What some nodes do with a call. The argument is what a sound node does.</summary>
    public ConcurrentDictionary<string, Func<Func<Task<DecidedSlots?>>, Task<DecidedSlots?>>> Faults { get; } = [];

    /// <summary>The nodes to which there is no connection.</summary>
    public HashSet<string> Unreached { get; } = [];

    public SiloRegisters Guest() => new() { Registers = Registers.Connect(), Peers = this };

    public bool Reaches(string node) => !Unreached.Contains(node);

    public Task<DecidedSlots?> AppendAsync(string node, ForwardedEntries entries)
    {
        Calls.Enqueue((node, entries));
        return Faults.TryGetValue(node, out var fault) ? fault(Append) : Append();

        Task<DecidedSlots?> Append() => _appenders[node].AppendAsync(entries);
    }

    public void Dispose()
    {
        foreach (var node in _appenders.Values)
            node.Dispose();
    }
}
