using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Backups;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>Nodes on disks in memory, each with its part in backups, and nothing else of a silo.</summary>
internal sealed class BackupNodes(ClusterLayout layout, TimeProvider time) : IAcceptorTransport, IDisposable
{
    private TaskCompletionSource<Dictionary<string, PaxosNode>> _started = new();

    public Dictionary<string, MemoryDisk> Disks { get; } = layout.Nodes.ToDictionary(node => node, _ => new MemoryDisk());

    public Dictionary<string, PaxosNode> Nodes { get; private set; } = [];

    public Dictionary<string, BackupNode> Parts { get; private set; } = [];

    /// <summary>Starts all nodes, again if they run: then they lose what was not synced.</summary>
    public async Task StartAsync()
    {
        Dispose();
        _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var patience = TimeSpan.FromSeconds(60);
        Nodes = layout.Nodes.ToDictionary(
            name => name,
            name =>
                PaxosNode.Start(
                    new PaxosNodeSettings(name, layout, this, new ProposerOptions(), patience, patience, TimeProvider.System),
                    Disks[name].Open(),
                    NullLogger.Instance
                )
        );
        Parts = Nodes.ToDictionary(node => node.Key, node => new BackupNode(() => node.Value, time));
        _started.SetResult(Nodes);
        await Task.WhenAll(Nodes.Values.Select(node => node.RollCall));
    }

    async Task<AcceptorAnswer> IAcceptorTransport.SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
        await (await _started.Task)[node].ProcessAsync(request);

    public void Dispose()
    {
        foreach (var node in Nodes.Values)
            node.Dispose();
    }
}
