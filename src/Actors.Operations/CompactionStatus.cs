using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>How far a compaction of the cluster is. First one node sweeps the cluster, then each node compacts its store.</summary>
/// <param name="Nodes">All nodes.</param>
/// <param name="Swept">How many states the sweep has passed; null if it is over.</param>
/// <param name="SweepProblem">Why the sweep has left something; null if it has not.</param>
internal sealed record CompactionStatus(IReadOnlyList<NodeCompaction> Nodes, long? Swept = null, string? SweepProblem = null)
{
    /// <summary>Null while the sweep runs, and if it has failed.</summary>
    public KeptGrains? Kept { get; init; }

    /// <summary>The feeds that have not passed on all erasures. Null in the same cases.</summary>
    public IReadOnlyList<FeedStatus>? Feeds { get; init; }

    /// <summary>What else may have traces of erased grains. Null in the same cases.</summary>
    public IReadOnlyList<KeptData>? Stays { get; init; }

    /// <summary>Whether the sweep waits for the queues of streams.</summary>
    public bool TrimsQueues { get; init; }

    [JsonIgnore]
    public bool IsOver => Nodes.All(node => node.State != CompactionState.Running);

    /// <summary>How far it is, for people.</summary>
    public string Progress() =>
        TrimsQueues ? "Trimming the delivered events of streams."
        : Swept is { } swept ? $"Sweeping old versions: {swept:N0} {(swept == 1 ? "state" : "states")} checked."
        : string.Join(
            "; ",
            Nodes.Select(node =>
                node.State == CompactionState.Running
                    ? $"{node.Name} {node.Detail ?? "begins"}"
                    : $"{node.Name}: {node.State.ToString().ToLowerInvariant()}"
            )
        );

    /// <summary>The result, once it is over.</summary>
    public CompactionSummary Summary()
    {
        List<NodeCompaction> left = [.. Nodes.Where(node => node.State != CompactionState.Done)];
        return new()
        {
            Problem =
                SweepProblem is not null ? $"Any node may still have cleared state, because the sweep is incomplete. {SweepProblem}"
                : left is [] ? FeedProblem()
                : $"{string.Join(", ", left.Select(node => node.Name))} may still have cleared state. "
                    + string.Concat(left.Select(node => $"{node.Name}: {node.Detail} "))
                    + (
                        left.Exists(node => node.State == CompactionState.Down)
                            ? "While a node is down, all nodes keep the ids of cleared states. "
                            : ""
                    )
                    + "Fix that, and compact again.",
            KeptIdCount = Kept?.Count ?? 0,
            KeptIds = Kept?.Ids ?? [],
            KeptData = Stays ?? [],
        };
    }

    private string? FeedProblem() =>
        Feeds is [_, ..]
            ? "The target of a feed may still have cleared state, and its checkpoint the ids. "
                + string.Concat(Feeds.Select(feed => $"{feed.Hindrance} "))
                + "See 'actors feed list', and compact again."
            : null;
}

/// <summary>The grains whose ids stay in the stores without a state.</summary>
/// <param name="Count">Their number.</param>
/// <param name="Ids">The first of them.</param>
internal sealed record KeptGrains(long Count, IReadOnlyList<string> Ids)
{
    public const int NamedMax = 1000;
}

/// <summary>The part of one node in a compaction.</summary>
/// <param name="Name">The node.</param>
/// <param name="State">How far it is.</param>
/// <param name="Detail">What it does, why it is not done, or for which readers it has waited in vain.</param>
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
