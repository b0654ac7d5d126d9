using Actors.Operations;

namespace Actors.Tool;

/// <summary>Carries out an <see cref="ErasurePlan"/>. An activation may store something before it ends, so it searches again if a grain was
/// active. Each step may be repeated.</summary>
/// <param name="wait">How long a round waits for the end of activations.</param>
/// <param name="tell">Gets the progress.</param>
internal sealed class Erasure(
    ILiveData data,
    IClusterAccess cluster,
    TimeSpan wait,
    TimeProvider time,
    Action<string> tell,
    CancellationToken cancellationToken
)
{
    private const int RoundsMax = 3,
        ConflictsMax = 8;

    private readonly HashSet<GrainStateId> _refused = [];

    /// <summary>The grains for which it has stopped waiting.</summary>
    private readonly HashSet<string> _busy = [];

    /// <summary>What it has removed.</summary>
    public HashSet<ErasedItem> Erased { get; } = [];

    /// <inheritdoc cref="ErasurePlan.Left"/>
    public SortedSet<string> Left { get; } = new(StringComparer.Ordinal);

    /// <inheritdoc cref="ErasurePlan.Stays"/>
    public SortedSet<string> Stays { get; } = new(StringComparer.Ordinal);

    public async Task RunAsync(ErasedGrains grains, ErasurePlan plan)
    {
        var streams = plan.Streams;
        grains = grains.Around([.. plan.Grains]);
        plan.Absent.RemoveWhere(id => !grains.Ids.Contains($"{id.Grain}"));
        for (var round = 1; await RemoveAsync(grains, plan); round++)
        {
            plan = await new ErasureSearch(data, cluster, grains, tell, cancellationToken).RunAsync();
            // A refused state is found again, and is named already.
            plan.States.ExceptWith(_refused);
            if (round == RoundsMax)
                Left.UnionWith(
                    plan.Grains.Select(grain => $"{grain} stores data again. Stop its callers and the producers of its streams.")
                );
            if (round == RoundsMax || plan.Items.Count == 0)
                break;
        }
        await ReleaseAsync(streams.Concat(plan.Streams).DistinctBy(list => list.Stream));
    }

    /// <returns>Whether a grain was active.</returns>
    private async Task<bool> RemoveAsync(ErasedGrains grains, ErasurePlan plan)
    {
        var (wasActive, done) = (false, 0);
        Left.UnionWith(plan.Left);
        Stays.UnionWith(plan.Stays);
        // These first, because a tick or an event activates the grain.
        foreach (var reminder in plan.Reminders)
        {
            await data.RemoveReminderAsync(reminder.Grain, reminder.Name, cancellationToken);
            tell($"Removing the reminders: {Count(plan.Reminders.Count)}.");
        }
        done = 0;
        foreach (var (grain, list) in plan.Subscriptions)
        {
            await cluster.CallAsync(ErasureOperations.Unsubscribe, new(list.Stream, list.Storage, grain), cancellationToken);
            tell($"Removing the subscriptions: {Count(plan.Subscriptions.Count)}.");
        }
        done = 0;
        foreach (var id in plan.States.Concat(plan.Absent))
        {
            wasActive |= await ClearAsync(id);
            tell($"Clearing the states: {Count(plan.States.Count + plan.Absent.Count)}.");
        }
        wasActive |= await EndAsync([.. grains.Ids.Except(_busy)]);
        Erased.UnionWith(plan.Items.Where(item => item.Storage is null));
        return wasActive;

        string Count(int all) => $"{++done:N0} of {all:N0}";
    }

    /// <summary>Waits until the grains have deactivated. A node waits only for some seconds, and a longer call may still write.</summary>
    /// <returns>Whether a grain was active.</returns>
    private async Task<bool> EndAsync(List<string> grains)
    {
        var active = await DeactivateAsync(grains, at => $"Deactivating the grains: {at + 1:N0} of {grains.Count:N0}.");
        var (wasActive, began) = (active.Count > 0, time.GetTimestamp());
        for (var isLate = false; active.Count > 0 && !isLate; isLate = time.GetElapsedTime(began) >= wait)
            active = await DeactivateAsync(active, at => VisibleText.InLine($"Waiting for the calls of {active[at]} to end."));
        _busy.UnionWith(active);
        Left.UnionWith(
            active.Select(grain =>
                $"{grain} is still active, or its silo does not answer, so it may store data again. Stop its callers, and run the command "
                + "again. For long calls, raise --wait."
            )
        );
        return wasActive;
    }

    /// <returns>The grains that were active.</returns>
    private async Task<List<string>> DeactivateAsync(List<string> grains, Func<int, string> progress)
    {
        var active = new List<string>();
        foreach (var (at, grain) in grains.Index())
        {
            tell(progress(at));
            if (await cluster.CallAsync(ErasureOperations.Deactivate, new(grain), cancellationToken))
                active.Add(grain);
        }
        return active;
    }

    /// <summary>Clears whichever version the state has.</summary>
    /// <returns>Whether the grain was active.</returns>
    private async Task<bool> ClearAsync(GrainStateId id)
    {
        var result = await data.ChangeStateAsync(new(id, Bytes: null, ETag: null, IsDryRun: true), cancellationToken);
        for (var attempt = 1; attempt == 1 || (attempt <= ConflictsMax && result.Outcome is StateChangeOutcome.Conflict); attempt++)
            result = await data.ChangeStateAsync(new(id, Bytes: null, result.ETag), cancellationToken);
        if (result.Refusal is { } refusal)
        {
            _refused.Add(id);
            Left.Add(refusal);
        }
        else if (result.Outcome is StateChangeOutcome.Cleared)
            Erased.Add(ErasedItem.Of(id));
        if (result.Warning is { } warning)
            Stays.Add($"{id.Grain}: {warning}");
        return result.WasActive;
    }

    /// <summary>Last, because an agent stays in the list of a stream while it delivers an event.</summary>
    private async Task ReleaseAsync(IEnumerable<StreamList> streams)
    {
        foreach (var list in streams)
            if (!await cluster.CallAsync(ErasureOperations.Unsubscribe, new(list.Stream, list.Storage), cancellationToken))
                Stays.Add($"The stream {list.Stream} keeps its key until about 35 minutes after the delivery of its last event.");
    }
}
