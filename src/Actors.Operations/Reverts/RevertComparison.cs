using Actors.GrainState.Versions;
using Actors.Protocol.Upgrades;

namespace Actors.Operations;

/// <summary>Decides what a revert or its undo does with each state.</summary>
internal sealed class RevertComparison(ILiveData data, RevertHeader header, RevertPlan plan, CancellationToken cancellationToken)
{
    /// <summary>As in a list, <c>box</c> selects the states of <c>BoxGrain&lt;T&gt;</c> if no state has the plain name.</summary>
    private StateQuery Generic =>
        header is { OneGrain: false, States.Prefix: [.. var type, '/'] } ? header.Query with { Prefix = $"{type}`" } : header.Query;

    /// <summary>Compares the cluster with a backup.</summary>
    /// <param name="to">Has the earlier values.</param>
    /// <param name="until">States that have changed since this backup are spared.</param>
    /// <param name="next">The backup after <paramref name="until"/>, if the requested time lies between the two.</param>
    /// <param name="uncertain">Counts the states of that interval; null if the requested time is that of <paramref name="until"/>.</param>
    public async Task WithAsync(BackupMoment to, BackupMoment? until, BackupMoment? next, UncertainStates? uncertain)
    {
        plan.Tally.Uncertain = uncertain;
        var hasLineages = EarlierFormats.HasLineages(to.Format);
        if (!hasLineages && !header.BringBack)
            Warn("The backup is from release 0.5 or earlier: a state that was created anew would get its erased value back.");
        foreach (var query in new[] { header.Query, Generic }.Distinct())
        {
            using var pages = await to.OpenAsync(cancellationToken);
            using var later = until is null ? null : await until.OpenAsync(cancellationToken);
            using var latest = next is null ? null : await next.OpenAsync(cancellationToken);
            var (then, now) = (Walk(new BackupData(pages), query), Walk(data, query));
            await MergeAsync(then, WalkIfAny(later, query), WalkIfAny(latest, query), now, hasLineages);
            plan.Tally.Nameless = now.Nameless;
            if (then.Count == 0 && now.Count > 0 && !header.OneGrain)
                Warn("The backup has none of these states, so all would be cleared. Was their type renamed since?");
            if (then.Count + now.Count > 0)
                return;
        }
    }

    /// <summary>Compares the cluster with what a revert has written. Not by ETags: an activation may write its state back.</summary>
    public async Task WithAsync(UndoFile revert)
    {
        OrderedStates? now = null;
        foreach (var made in revert.Batches().SelectMany(batch => batch.Made))
        {
            var id = made.Id;
            now ??= Walk(data, header.Query.Selects(id) ? header.Query : Generic);
            var step = RevertStep.Of(id, await now.TakeAsync(OrderedStates.KeyOf(id)), made.Before);
            RevertOutcome? left =
                step.Finds(made.Before) ? RevertOutcome.Unchanged
                : !step.Finds(made.After) ? RevertOutcome.Spared
                : !header.BringBack && MayBeErased(made, step) ? RevertOutcome.NotBroughtBack
                : null;
            if (!header.BringBack && made.After is null)
                step = step with { ClearedLineage = made.Lineage };
            await plan.AddAsync(step, left, made is { ETag: not null, Before: null } ? "The state was damaged before the revert." : null);
        }
    }

    private async Task MergeAsync(OrderedStates then, OrderedStates? until, OrderedStates? next, OrderedStates now, bool hasLineages)
    {
        while (First(await then.PeekAsync(), await now.PeekAsync()) is { } key)
        {
            var (old, present) = (await then.TakeAsync(key), await now.TakeAsync(key));
            var step = RevertStep.Of((old ?? present)!.Id, present, old?.Bytes?.ToArray());
            var refusal =
                old is { Bytes: null } ? "The state is damaged in the backup. Choose an earlier moment."
                : old is null && then.Nameless > 0 && GrainLogNames.NameLogOf(key.AsSpan(..^1)) is not null
                    ? "The backup may have the state without its long name. Name its grain, state and storage exactly."
                : old is null && present!.Lineage == StateLineage.Migrated
                    ? "The state was migrated from another storage after the backup, which lacks its value. Choose a later moment."
                : null;
            var atEnd = await ValueInAsync(until, key);
            RevertOutcome? left =
                refusal is null && step.Finds(step.After) ? RevertOutcome.Unchanged
                : until is not null && !step.Finds(atEnd) ? RevertOutcome.Spared
                : old is not null && !header.BringBack && (present is null || (hasLineages && IsCreatedAnew(old, present)))
                    ? RevertOutcome.NotBroughtBack
                : null;
            if (left is RevertOutcome.Spared)
                Classify(step, atEnd, await ValueInAsync(next, key), hasNext: next is not null);
            await plan.AddAsync(step, left, refusal);
        }
    }

    /// <summary>Counts a spared state that may have a bad write. Later writes keep the damage, unless they clear the state.</summary>
    /// <param name="atEnd">Its value in the last backup before the end.</param>
    /// <param name="atNext">Its value in the backup after that, if the end lies between the two.</param>
    private void Classify(RevertStep step, byte[]? atEnd, byte[]? atNext, bool hasNext)
    {
        var isWrittenAfterNext = hasNext && !step.Finds(atNext);
        if (plan.Tally.Uncertain is not null && !isWrittenAfterNext)
            plan.Tally.AddUncertain(step);
        if (step.ETag is not null && (Differs(atEnd) || (isWrittenAfterNext && Differs(atNext))))
            plan.Tally.AddDamaged(step);

        bool Differs(byte[]? value) =>
            value is null || step.After is null ? value != step.After : !value.AsSpan().SequenceEqual(step.After);
    }

    /// <summary>Null if there is no such backup or state.</summary>
    private static async ValueTask<byte[]?> ValueInAsync(OrderedStates? backup, string key) =>
        backup is null ? null : (await backup.TakeAsync(key))?.Bytes?.ToArray();

    /// <summary>One <c>--force</c> accepts all warnings, so none may hide another.</summary>
    private void Warn(string warning) => plan.Tally.Warning = $"{plan.Tally.Warning} {warning}".TrimStart();

    /// <summary>An erased state may look as the revert has left it. If it is absent, the cluster checks its tombstone.</summary>
    private static bool MayBeErased(RevertStep made, RevertStep undo) =>
        made.After is null ? made.Lineage is null : (made.Lineage, undo.Lineage) is ({ } then, { } now) && then != now;

    private static bool IsCreatedAnew(StoredState old, StoredState present) =>
        (old.Lineage, present.Lineage) is ({ } then, { } now) && then != now;

    private OrderedStates Walk(IStoredData states, StateQuery query) => new(states, query, cancellationToken);

    private OrderedStates? WalkIfAny(IBackupPages? backup, StateQuery query) => backup is null ? null : Walk(new BackupData(backup), query);

    private static string? First(string? one, string? other) =>
        one is null || (other is not null && string.CompareOrdinal(other, one) < 0) ? other : one;
}
