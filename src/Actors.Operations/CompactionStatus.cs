using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>How far a compaction of the cluster is. First one node sweeps the cluster, then each node compacts its store.</summary>
/// <param name="Nodes">All nodes.</param>
/// <param name="Swept">How many states the sweep has passed; null if it is over.</param>
/// <param name="SweepProblem">Why the sweep has left something; null if it has not.</param>
internal sealed record CompactionStatus(IReadOnlyList<NodeCompaction> Nodes, long? Swept = null, string? SweepProblem = null)
{
    [JsonIgnore]
    public bool IsOver => Nodes.All(node => node.State != CompactionState.Running);
}

/// <summary>The part of one node in a compaction.</summary>
/// <param name="Name">The node.</param>
/// <param name="State">How far it is.</param>
/// <param name="Detail">What it does, or why it is not done.</param>
/// <param name="BytesBefore">The size of its store at the beginning; null if that is not known.</param>
/// <param name="BytesAfter">The same at the end.</param>
internal sealed record NodeCompaction(
    string Name,
    CompactionState State,
    string? Detail = null,
    long? BytesBefore = null,
    long? BytesAfter = null
);

[JsonConverter(typeof(JsonStringEnumConverter<CompactionState>))]
internal enum CompactionState
{
    Running,
    Done,
    Down,
    Failed,
}
