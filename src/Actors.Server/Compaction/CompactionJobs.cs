using System.Text.Json;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Compaction;

/// <summary>The part of one node in the compactions that operators ask for. The first question about one begins it, so a node that was
/// restarted begins again.</summary>
internal sealed class CompactionJobs(RegisterHost node, Compactor compactor)
{
    /// <summary>An older job is forgotten, and would begin again.</summary>
    private const int KeptMax = 32;

    private readonly OrderedDictionary<Guid, Task<NodeCompaction>> _jobs = [];

    /// <summary>Answers <see cref="Wire.Compact"/>.</summary>
    public byte[] Answer(byte[] asked) =>
        JsonSerializer.SerializeToUtf8Bytes(
            Ask(JsonSerializer.Deserialize(asked, WireJson.Default.Guid)),
            OperatorJson.Default.NodeCompaction
        );

    /// <summary>How far this node is with a compaction.</summary>
    public NodeCompaction Ask(Guid id)
    {
        lock (_jobs)
        {
            if (!_jobs.TryGetValue(id, out var job))
                _jobs.Add(id, job = Task.Run(RunAsync));
            if (_jobs.Count > KeptMax)
                _jobs.RemoveAt(0);
            return job.IsCompleted ? job.Result : new(node.Name, CompactionState.Running, compactor.Doing);
        }
    }

    private async Task<NodeCompaction> RunAsync()
    {
        await Detached.FromCaller();
        var before = compactor.SizeBytes;
        var problem = await compactor.CompactAsync();
        var state = problem is null ? CompactionState.Done : CompactionState.Failed;
        return new(node.Name, state, problem ?? compactor.Overtaken, before, compactor.SizeBytes);
    }
}
