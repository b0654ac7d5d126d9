using Actors.Operations;

namespace Actors.Tool;

/// <summary>What the cluster has of some grains.</summary>
internal sealed class ErasurePlan(ErasedGrains grains)
{
    public NearMatches Near { get; } = new(grains);

    public HashSet<GrainStateId> States { get; } = [];

    /// <summary>The states that the grains could have. Their clear blocks a failed first write, which no list shows.</summary>
    public HashSet<GrainStateId> Absent { get; } = [];

    public List<ReminderStatus> Reminders { get; } = [];

    public List<(string Grain, StreamList List)> Subscriptions { get; } = [];

    /// <summary>The lists of the streams that have a grain's key, and no other subscriber.</summary>
    public List<StreamList> Streams { get; } = [];

    /// <summary>What the erasure cannot find or decide, as sentences. It fails for these.</summary>
    public SortedSet<string> Left { get; } = new(StringComparer.Ordinal);

    /// <summary>What belongs to others, or is out of the cluster's reach, as sentences.</summary>
    public SortedSet<string> Stays { get; } = new(StringComparer.Ordinal);

    /// <summary>Ids and keys without any trace, each with the id that may be meant.</summary>
    public List<(string Typed, string? Meant)> Missing { get; } = [];

    /// <summary>Lines about ids that may name other grains than the operator means.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>The grain types that have numbers as keys, by their classes or by their stored grains.</summary>
    public SortedSet<string> NumberedTypes { get; } = new(grains.NumberedClasses, StringComparer.Ordinal);

    /// <summary>What it removes, in the order of the grains.</summary>
    public IReadOnlyList<ErasedItem> Items =>
        [
            .. States
                .Select(ErasedItem.Of)
                .Concat(Reminders.Select(reminder => new ErasedItem(reminder.Grain, "reminder", reminder.Name)))
                .Concat(Subscriptions.Select(each => new ErasedItem(each.Grain, "subscription", each.List.Stream)))
                .OrderBy(item => item.Grain, StringComparer.Ordinal),
        ];

    /// <summary>The grains with a trace.</summary>
    public IEnumerable<string> Grains => Items.Select(item => item.Grain).Distinct();

    /// <summary>For a dry run: moves the states that a node would refuse to clear to <see cref="Left"/>.</summary>
    public async Task LeaveRefusedAsync(ILiveData data, CancellationToken cancellationToken)
    {
        foreach (var id in States.ToList())
        {
            var result = await data.ChangeStateAsync(new(id, Bytes: null, ETag: null, IsDryRun: true), cancellationToken);
            if (result.Refusal is not { } refusal)
                continue;
            States.Remove(id);
            Left.Add(refusal);
        }
    }
}

/// <summary>A state, a reminder or the subscriptions to a stream.</summary>
/// <param name="Storage">That of a state; otherwise null.</param>
internal sealed record ErasedItem(string Grain, string Kind, string Name, string? Storage = null)
{
    public static ErasedItem Of(GrainStateId id) => new($"{id.Grain}", "state", id.State, id.Storage);
}
