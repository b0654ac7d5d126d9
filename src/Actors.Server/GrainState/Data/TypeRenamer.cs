using System.Collections.Concurrent;
using Actors.GrainState.Fences;
using Actors.GrainState.Listing;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Declarations;
using Actors.Server.Node;

namespace Actors.Server.Data;

/// <inheritdoc cref="RenameStep" path="/param[@name='Feeds']"/>
internal delegate Task<IReadOnlyList<string>> RenameEffects(TypeRename rename, CancellationToken cancellationToken);

/// <summary>
/// Makes one step of a <see cref="TypeRename"/>: first the fences, so that no activation with a moved state has a low token; then the
/// states; and last the reminders, whose ticks activate grains. Each thing is copied before it is removed, and a copy that exists counts as
/// made. So a step may end anywhere, and be repeated on any node.
/// </summary>
internal sealed class TypeRenamer(
    SiloRegisters silo,
    StateListing states,
    GrainLogs logs,
    StateChanges changes,
    StoredReminders reminders,
    StoredJournals journals,
    ActiveGrains active,
    DeclaredSilos silos,
    RenameEffects? feeds = null
)
{
    private const int StepMax = 128,
        AtOnce = 32,
        Kinds = 3;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <inheritdoc cref="ILiveData.RenameAsync"/>
    public async Task<RenameStep> StepAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken cancellationToken)
    {
        if (rename.Problem() is { } problem)
            throw new ArgumentException(problem);
        var prefixes = rename.Prefixes();
        if ((after ?? "0:").Split(':', 2) is not [[>= '0' and <= '9' and var digit], var inner] || digit - '0' >= Kinds * prefixes.Length)
            throw new ArgumentException("The continuation token does not belong to a rename.");
        var (part, from) = (digit - '0', inner is "" ? null : inner);
        var (running, prefix) = (await RequireUnusedAsync(rename, cancellationToken), prefixes[part % prefixes.Length]);
        var step = await (
            (part / prefixes.Length) switch
            {
                0 => RaiseFencesAsync(rename, prefix, from, isDryRun),
                1 => MoveStatesAsync(rename, prefix, from, running, isDryRun),
                _ => MoveRemindersAsync(rename, prefix, from, isDryRun),
            }
        ).WaitAsync(cancellationToken);
        return step with
        {
            Feeds = isDryRun && after is null && feeds is not null ? await feeds(rename, cancellationToken) : null,
            Journals = isDryRun && after is null ? await journals.CountAsync(prefixes, cancellationToken) : 0,
            Next =
                step.Next is not null ? $"{part}:{step.Next}"
                : part + 1 < Kinds * prefixes.Length ? $"{part + 1}:"
                : null,
        };
    }

    /// <summary>A grain of the old class would find its state gone, and begin anew.</summary>
    private async Task<RunningSilo[]> RequireUnusedAsync(TypeRename rename, CancellationToken cancellationToken)
    {
        var running = await silos.AllAsync(AnswerTimeout, cancellationToken);
        var users = (
            from each in running
            from type in each.Manifest?.Grains.Keys ?? []
            where rename.Concerns($"{type}")
            select (each.Name, Type: type)
        ).ToList();
        if (users is [var (_, used), ..])
            throw new RefusedException(
                $"The grain class '{used}' still runs on {string.Join(", ", users.Select(user => user.Name).Distinct())}. "
                    + "Deploy the new class there, or stop these silos. Then run the command again."
            );
        return Array.Find(running, each => !each.HasAnswered) is { } silent
            ? throw new NoQuorumException(
                $"Silo '{silent.Name}' may have the old grain class, and does not answer ({silent.SilentBecause})."
            )
            : running;
    }

    private async Task<RenameStep> RaiseFencesAsync(TypeRename rename, string prefix, string? after, bool isDryRun)
    {
        var range = KeySpace.Log + GrainLogNames.Fences + GrainLogNames.Escape(prefix);
        if (range.Length > KeySpace.Log.Length + GrainLogNames.LengthMax)
            return new(null);
        var request = new RangeRequest(RangeKind.Heads, range, after is null ? null : new(Paging.PositionOf(after, range)), StepMax);
        var page = await silo.Registers.ReadRangeAsync(request, CancellationToken.None);
        List<string> grains = [.. page.Registers.Select(row => GrainLogNames.GrainOfFence(row.Key)).OfType<string>()];
        if (!isDryRun)
            await ForEachAsync(grains, grain => RaiseFenceAsync(rename, grain));
        return new(page.Upto is { } upto ? Paging.TokenOf(upto.Value) : null, Fences: grains.Count);
    }

    private async Task RaiseFenceAsync(TypeRename rename, string grain)
    {
        var target = GrainId.Parse(rename.Of(grain));
        if (await new FenceLog(logs.FenceOf(target)).PassAsync(new(logs.FenceOf(GrainId.Parse(grain)))))
            await active.DeactivateAsync(target);
    }

    /// <summary>The fence of a long id has only a hash for its name, so no list finds it.</summary>
    private Task RaiseHashedFenceAsync(TypeRename rename, string grain) =>
        GrainLogNames.HasHashedFence(GrainId.Parse(grain)) ? RaiseFenceAsync(rename, grain) : Task.CompletedTask;

    private async Task<RenameStep> MoveStatesAsync(TypeRename rename, string prefix, string? after, RunningSilo[] running, bool isDryRun)
    {
        var page = await states.ReadAsync(new() { Prefix = prefix }, after, StepMax, withBytes: false, CancellationToken.None);
        foreach (var storage in page.States.Select(state => state.Id.Storage).Distinct())
            if (
                Array.Find(running, each => each.Declaration?.FindStorage(storage)?.ValueOf(SettingNames.MoveFrom) is not null) is
                { } moving
            )
                throw new RefusedException(
                    $"The storage '{storage}' has MoveFrom on {moving.Name}, so some states may be only in the other storage. Finish that "
                        + "move with the old class, and remove MoveFrom. Then run the command again."
                );
        var results = new ConcurrentBag<StateChangeResult>();
        await ForEachAsync(page.States, async state =>
        {
            if (await MoveAsync(rename, state.Id, isDryRun) is { } result)
                results.Add(result);
        });
        return new(
            page.Next,
            States: results.Count(result => result.Refusal is null),
            Overwritten: results.Count(result => result.Outcome is StateChangeOutcome.Replaced),
            Unchecked: results.Count(result => result is { Refusal: null, CheckedAs: null }),
            Nameless: page.Nameless,
            Taken: SentencesOf(StateChangeOutcome.Conflict),
            Refused: SentencesOf(StateChangeOutcome.Refused)
        );

        string[] SentencesOf(StateChangeOutcome outcome) =>
            [.. results.Where(result => result.Outcome == outcome).Select(result => result.Refusal!).Order(StringComparer.Ordinal)];
    }

    /// <returns>What has happened at the new place; null if the state is gone.</returns>
    private async Task<StateChangeResult?> MoveAsync(TypeRename rename, GrainStateId id, bool isDryRun)
    {
        // Not that of the list: an earlier attempt at this step may have moved it since, and the application may have gone on.
        if (await states.FindAsync(id, withBytes: true) is not { } old)
            return null;
        if (await FindObstacleAsync(rename, old) is { } obstacle)
            return new(StateChangeOutcome.Refused, null, $"The {id} {obstacle}");
        var copy = new StateChange(rename.Of(id), old.Bytes!.Value.ToArray(), ETag: null, isDryRun) { MayHaveMore = true, IsCopy = true };
        if (!isDryRun)
            await RaiseHashedFenceAsync(rename, id.Grain.ToString());
        var copied = await changes.MakeAsync(copy, CancellationToken.None);
        if (copied.Outcome is StateChangeOutcome.Conflict && rename.Overwrites)
            copied = await changes.MakeAsync(copy with { ETag = copied.ETag }, CancellationToken.None);
        if (copied.Outcome is StateChangeOutcome.Conflict || (copied.Outcome is StateChangeOutcome.Replaced && !rename.Overwrites))
            return new(StateChangeOutcome.Conflict, null, $"The {copy.Id} exists, and differs from that of {id.Grain}.");
        if (isDryRun || copied.Refusal is not null)
            return copied;
        var cleared = await changes.MakeAsync(new(id, Bytes: null, old.ETag), CancellationToken.None);
        return cleared.Refusal is null ? copied : cleared with { Outcome = StateChangeOutcome.Refused };
    }

    private async Task<string?> FindObstacleAsync(TypeRename rename, StoredState old) =>
        old.Bytes is null ? "is damaged. Replace it from a backup, or clear it."
        : rename.Strands(old.Id.State)
            ? "is named after the old class, as that of a JournaledGrain is. With the full name of the new class as NEW, or the same name "
                + $"to keep it, add: --state {ShellText.Quote($"{old.Id.State}=NEW")}"
        : !rename.IgnoresTransactions && await OpenTransactions.AreInAsync(logs.StateOf(old.Id))
            ? "has an unfinished transaction, whose participants know only the old id. Run the old class, call the grain, and stop its "
                + "silos in order. --ignore-transactions moves it anyway, and the transaction may never end."
        : null;

    private async Task<RenameStep> MoveRemindersAsync(TypeRename rename, string prefix, string? after, bool isDryRun)
    {
        if (await reminders.FindKeeperAsync(serviceId: null, CancellationToken.None) is not { } keeper)
            return await reminders.ListAsync(prefix, null, 1, CancellationToken.None) is { Total: > 0 }
                ? throw new RefusedException(
                    $"'{rename.From}' has reminders, and no silo with reminders runs. Start one, and repeat the command."
                )
                : new(null);
        var page = await reminders.ListAsync(keeper.Declaration!.ServiceId, prefix, after, isDryRun ? 1 : StepMax, CancellationToken.None);
        if (isDryRun)
            return new(null, Reminders: page.Total);
        await ForEachAsync(page.Reminders, async reminder =>
        {
            await RaiseHashedFenceAsync(rename, reminder.Grain);
            await reminders.MoveAsync(keeper, reminder, rename.Of(reminder.Grain), rename.Overwrites);
        });
        return new(page.Next, Reminders: page.Reminders.Count);
    }

    private static Task ForEachAsync<T>(IEnumerable<T> items, Func<T, Task> work) =>
        Parallel.ForEachAsync(items, new ParallelOptions { MaxDegreeOfParallelism = AtOnce }, (item, _) => new(work(item)));
}
