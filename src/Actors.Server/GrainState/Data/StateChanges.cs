using Actors.GrainState.Versions;
using Actors.Protocol.Declarations;
using Actors.Server.Census;
using Actors.Server.Declarations;

namespace Actors.Server.Data;

/// <summary>Has each <see cref="StateChange"/> made by a silo that can check and store it.</summary>
internal sealed class StateChanges(
    StateEditor here,
    StateClasses classes,
    DeclaredSilos silos,
    DataServices others,
    RosterStore roster,
    GrainLogs logs,
    ActiveGrains active
)
{
    private const string OpenTransaction =
        "The state had an unfinished transaction, which may now take effect in only some of its grains. Check the other participants.";

    private const string NeededByTransaction =
        "It has an unfinished transaction, which would take effect in only some of its grains. Call the grain, so that Orleans finishes "
        + "the transaction, and try again. If the grain cannot run, use 'actors state set' or 'clear' with --ignore-transactions.";

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <inheritdoc cref="Operations.ILiveData.ChangeStateAsync"/>
    public async Task<StateChangeResult> MakeGuardedAsync(StateChange change, CancellationToken cancellationToken)
    {
        if (change.IsDryRun)
            return await TryGuardedAsync(change, cancellationToken);
        if (change.ETag is null)
            return await MakeAsync(change, cancellationToken);
        var log = logs.StateOf(change.Id);
        var read = await log.FindAsync(0).WaitAsync(cancellationToken);
        var isOpen = await OpenTransactions.AreInAsync(log, mustShow: false, read).WaitAsync(cancellationToken);
        if (isOpen && !change.IgnoresTransactions && await WouldBreakTransactionAsync(change, cancellationToken))
        {
            var refusal = StateEditor.Refuse(change, NeededByTransaction);
            // The application's code tries again after a conflict.
            return change.IsStrict ? refusal with { Outcome = StateChangeOutcome.Conflict, ETag = change.ETag } : refusal;
        }
        var result = await MakeAsync(change, read, cancellationToken);
        return isOpen && result.Outcome == change.Effect ? result with { Warning = OpenTransaction } : result;
    }

    public Task<StateChangeResult> MakeAsync(StateChange change, CancellationToken cancellationToken) =>
        MakeAsync(change, read: null, cancellationToken);

    /// <inheritdoc cref="Operations.ILiveData.RevertAsync"/>
    public Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun) =>
        MakeAllAsync([.. changes.Select(change => change with { IsRevert = true, IsDryRun = isDryRun, MayHaveMore = true })], MakeAsync);

    /// <inheritdoc cref="Operations.ILiveData.ImportAsync"/>
    /// <remarks>If the log of the first new state is empty, the other new states probably have empty logs too. So they need no read.
    /// That one read tells the generation.</remarks>
    public async Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes)
    {
        if (changes.FirstOrDefault(CreatesHere) is not { } first || await logs.StateOf(first.Id).FindAsync(0) is not { End: 0 } empty)
            return await MakeAllAsync(changes, MakeGuardedAsync);
        return await MakeAllAsync(changes, async (change, token) =>
            await (
                CreatesHere(change)
                    ? MakeAsync(change, logs.StateOf(change.Id).EmptyIn(empty.Life.Generation), token)
                    : MakeGuardedAsync(change, token)
            )
        );

        bool CreatesHere(StateChange change) => change is { IsDryRun: false, Effect: StateChangeOutcome.Created } && IsMadeHere(change);
    }

    private bool IsMadeHere(StateChange change) => here.Has(change.Id.Storage) && classes.Has(change.Id.Grain);

    /// <param name="read">Saves this silo a read: see <see cref="StateEditor.ChangeAsync"/>. Another silo reads by itself.</param>
    private async Task<StateChangeResult> MakeAsync(StateChange change, StateVersion? read, CancellationToken cancellationToken)
    {
        if (IsMadeHere(change))
            return await here.ChangeAsync(change, read).WaitAsync(cancellationToken);
        if (await FindEditorAsync(change.Id, cancellationToken) is not { } silo)
            return await MakeWithoutClassAsync(change, cancellationToken).WaitAsync(cancellationToken);
        return await silo.AskAsync(() => others.Of(silo)!.ChangeAsync(change), cancellationToken);
    }

    /// <summary>An unfinished transaction is a conflict with the present ETag, so that an import can tell whether it would replace that
    /// version at all.</summary>
    private async Task<StateChangeResult> TryGuardedAsync(StateChange change, CancellationToken cancellationToken)
    {
        var log = change.IsBatched && IsMadeHere(change) ? logs.StateOf(change.Id) : null;
        var read = log is null ? null : await log.FindAsync(0).WaitAsync(cancellationToken);
        var tried = await MakeAsync(change, read, cancellationToken);
        // The dry run may have moved the state in from another storage.
        if (read?.ETag != tried.ETag)
            read = null;
        var wouldBreak =
            !change.IgnoresTransactions
            && tried.Outcome is StateChangeOutcome.Replaced or StateChangeOutcome.Cleared
            && await OpenTransactions.AreInAsync(log ?? logs.StateOf(change.Id), mustShow: true, read).WaitAsync(cancellationToken);
        return wouldBreak
            ? StateEditor.Refuse(change, NeededByTransaction) with
            {
                Outcome = StateChangeOutcome.Conflict,
                ETag = tried.ETag,
            }
            : tried;
    }

    /// <summary>A change that has nothing to do, or meets another version, keeps its own outcome.</summary>
    private async Task<bool> WouldBreakTransactionAsync(StateChange change, CancellationToken cancellationToken) =>
        await OpenTransactions.AreInAsync(logs.StateOf(change.Id), mustShow: true).WaitAsync(cancellationToken)
        && await MakeAsync(change with { IsDryRun = true }, cancellationToken) is var tried
        && (tried.Outcome, tried.ETag) == (change.Effect, change.ETag);

    private async Task<StateChangeResult[]> MakeAllAsync(
        IReadOnlyList<StateChange> changes,
        Func<StateChange, CancellationToken, Task<StateChangeResult>> make
    )
    {
        var all = changes.Select(change => make(change with { IsBatched = true }, CancellationToken.None)).ToList();
        var results = Task.WhenAll(all);
        await Task.WhenAny(results);
        // Also after an unknown outcome, and for a repeated change that finds its own version.
        var made = changes.Where(
            (change, at) => !change.IsDryRun && all[at] is not { IsCompletedSuccessfully: true, Result.Refusal: not null }
        );
        var ended = await active.DeactivateAsync(made.Select(change => change.Id.Grain));
        return
        [
            .. (await results).Zip(changes, (result, change) =>
                result.Refusal is null && ended.Contains(change.Id.Grain.ToString()) ? result with { WasActive = true } : result
            ),
        ];
    }

    /// <summary>If the application does not run, the roster tells what its silos have declared.</summary>
    private async Task<StateChangeResult> MakeWithoutClassAsync(StateChange change, CancellationToken cancellationToken)
    {
        var storage = change.Id.Storage;
        if (HasOwn(storage))
            return await here.ChangeAsync(change);
        var declared = await roster.ChangeAsync(Task.FromResult, cancellationToken);
        var types = declared.Types().Intersect(GrainTypes.ClassesOf(change.Id.Grain.ToString())).DefaultIfEmpty(Roster.Unknown).ToList();
        if (types.Exists(type => declared.IsMoving(storage, type)))
            return StateEditor.Refuse(
                change,
                "The state's storage has MoveFrom, and only the application can change the other storage too. Start a silo with the "
                    + "grain's class."
            );
        if (here.Has(storage) || types.TrueForAll(type => declared.RuleOf(storage, type) is null))
            return await here.ChangeAsync(change);
        return change.Bytes is null
            ? await here.ClearAsync(change)
            : StateEditor.Refuse(
                change,
                $"Only the application can write to the storage '{storage}', and no silo with it runs. Start one."
            );
    }

    /// <summary>The default storage of a server has none of the application's settings.</summary>
    private bool HasOwn(string storage) => here.Has(storage) && !silos.Own.IsServer();

    /// <summary>A silo with the class and the storage of a state, or else an application's with the storage; null for this silo.</summary>
    private async Task<RunningSilo?> FindEditorAsync(GrainStateId id, CancellationToken cancellationToken)
    {
        var hosts = await others.HostsOfAsync(id.Grain.ToString(), AnswerTimeout, cancellationToken);
        if (hosts.Find(HasStorage) is { } host)
            return host;
        // Only a silo with the class knows whether the storage has MoveFrom.
        if (hosts.Find(silo => !silo.HasAnswered) is { } silent)
            throw new NoQuorumException(
                $"The {id} was not changed. Silo '{silent.Name}' may have its class, and does not answer ({silent.SilentBecause})."
            );
        return HasOwn(id.Storage) ? null : Array.Find(await silos.AllAsync(AnswerTimeout, cancellationToken), HasStorage);

        bool HasStorage(RunningSilo silo) => !silo.IsServer && silo.Declaration?.FindStorage(id.Storage) is not null;
    }
}
