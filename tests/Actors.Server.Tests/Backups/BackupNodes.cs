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

    /// <summary>Opens the store of a node; null to use <see cref="Disks"/>.</summary>
    public Func<string, IRegisterStore>? Open { get; init; }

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
                    Open?.Invoke(name) ?? Disks[name].Open(),
                    NullLogger.Instance
                )
        );
        Parts = Nodes.ToDictionary(node => node.Key, node => new BackupNode(() => node.Value, time));
        _started.SetResult(Nodes);
        await Task.WhenAll(Nodes.Values.Select(node => node.RollCall));
    }

    /// <summary>Begins backups until all nodes are sources of one.</summary>
    public async Task<BackupState> BeginOnAllAsync(ClusterBackups backups)
    {
        BackupState? backup = null;
        await Eventually.IsAsync("all nodes pause together", async () =>
        {
            try
            {
                return (backup = await backups.BeginAsync(TestContext.Current.CancellationToken)).Sources.Count == Nodes.Count;
            }
            catch (Clustering.ClusteringException)
            {
                return false;
            }
        });
        return backup!;
    }

    async Task<AcceptorAnswer> IAcceptorTransport.SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
        await (await _started.Task)[node].ProcessAsync(request);

    public void Dispose()
    {
        foreach (var node in Nodes.Values)
            node.Dispose();
    }
}
