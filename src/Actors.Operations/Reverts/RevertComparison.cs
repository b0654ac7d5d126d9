using System.Security.Cryptography;
using System.Text;
using Actors.GrainState.Versions;

namespace Actors.Operations;

/// <summary>Decides what a revert or its undo does with each state.</summary>
internal sealed class RevertComparison(ILiveData data, RevertHeader header, RevertPlan plan, CancellationToken cancellationToken)
{
    // Hashes keep it small. A collision leaves one more state alone.
    private readonly HashSet<long> _cleared = [];

    /// <summary>As in a list, <c>box</c> selects the states of <c>BoxGrain&lt;T&gt;</c> if no state has the plain name.</summary>
    private StateQuery Generic =>
        header is { OneGrain: false, States.Prefix: [.. var type, '/'] } ? header.Query with { Prefix = $"{type}`" } : header.Query;

    /// <summary>Notes the states that an increment shows as cleared. One that was created anew must not get its erased value.</summary>
    public async Task NoteClearedAsync(BackupMoment increment)
    {
        try
        {
            using var pages = await increment.OpenOwnAsync(cancellationToken);
            var (logs, plain, generic) = (new BackupData(pages), header.Query, Generic);
            while (await logs.NextLogAsync(cancellationToken) is { } log)
                if (log.Size is null && (logs.IdOf(log) is not { } id || plain.Selects(id) || generic.Selects(id)))
                    _cleared.Add(HashOf($"{log.Log}/"));
        }
        catch (BackupException exception)
        {
            plan.Tally.Warning ??= $"{exception.Message} Without it, a state that was erased and created anew may get its erased value.";
        }
    }

    /// <summary>Compares the cluster with a backup.</summary>
    public async Task WithAsync(BackupMoment to, BackupMoment? until)
    {
        foreach (var query in new[] { header.Query, Generic }.Distinct())
        {
            using var pages = await to.OpenAsync(cancellationToken);
            using var later = until is null ? null : await until.OpenAsync(cancellationToken);
            var (then, now) = (Walk(new BackupData(pages), query), Walk(data, query));
            await MergeAsync(then, later is null ? null : Walk(new BackupData(later), query), now);
            plan.Tally.Nameless = now.Nameless;
            if (then.Count == 0 && now.Count > 0 && !header.OneGrain)
                plan.Tally.Warning ??= "The backup has none of these states, so all would be cleared. Was their type renamed since?";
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
                : step.Finds(made.After) ? null
                : RevertOutcome.Spared;
            await plan.AddAsync(step, left, made is { ETag: not null, Before: null } ? "It was damaged before the revert." : null);
        }
    }

    private async Task MergeAsync(OrderedStates then, OrderedStates? until, OrderedStates now)
    {
        while (First(await then.PeekAsync(), await now.PeekAsync()) is { } key)
        {
            var (old, present) = (await then.TakeAsync(key), await now.TakeAsync(key));
            var step = RevertStep.Of((old ?? present)!.Id, present, old?.Bytes?.ToArray());
            var refusal =
                old is { Bytes: null } ? "It is damaged in the backup. Choose an earlier moment."
                : old is null && then.Nameless > 0 && GrainLogNames.NameLogOf(key.AsSpan(..^1)) is not null
                    ? "The backup may have it without its long name. Name its grain, state and storage exactly."
                : null;
            RevertOutcome? left =
                refusal is null && step.Finds(step.After) ? RevertOutcome.Unchanged
                : until is not null && !step.Finds((await until.TakeAsync(key))?.Bytes?.ToArray()) ? RevertOutcome.Spared
                : old is not null && !header.BringBack && (present is null || WasCleared(key)) ? RevertOutcome.NotBroughtBack
                : null;
            await plan.AddAsync(step, left, refusal);
        }
    }

    private bool WasCleared(string key) => _cleared.Count > 0 && _cleared.Contains(HashOf(key));

    private OrderedStates Walk(IStoredData states, StateQuery query) => new(states, query, cancellationToken);

    private static string? First(string? one, string? other) =>
        one is null || (other is not null && string.CompareOrdinal(other, one) < 0) ? other : one;

    private static long HashOf(string key) => BitConverter.ToInt64(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
}
