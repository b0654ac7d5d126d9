using System.Reflection;
using Actors.GrainState.Json;
using Actors.GrainState.Storage;
using Actors.GrainState.Transactions;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Server.GrainState;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Server.Data;

/// <summary>Makes a <see cref="StateChange"/> with the classes and storages of this silo.</summary>
internal sealed class StateEditor(IServiceProvider services, StateClasses classes, ActiveGrains active)
{
    private static readonly MethodInfo ChangeAs = Generic(nameof(ChangeAsAsync)),
        ReadAs = Generic(nameof(ReadAsAsync));

    /// <summary>Whether this silo has a storage in the registers.</summary>
    public bool Has(string storage) => services.GetKeyedService<OwnStorage>(storage) is not null;

    /// <inheritdoc cref="ILiveData.ChangeStateAsync"/>
    /// <param name="read">See <see cref="StateReplacement.MakeAsync"/>. A storage with <c>MoveFrom</c> ignores it, because the state may
    /// move in first.</param>
    public async Task<StateChangeResult> ChangeAsync(StateChange change, StateVersion? read = null)
    {
        var id = change.Id with { Grain = classes.Identify(change.Id.Grain) };
        if (services.GetKeyedService<OwnStorage>(id.Storage)?.Storage is not { } own)
            return Refuse(
                change,
                $"The application has no grain storage '{id.Storage}' in the registers.{PaddedNames.CauseOf(id.Storage)} Check the name, "
                    + "and that a silo with it runs."
            );
        var move = own as MovingGrainStorage;
        var storage = move?.Here ?? (WriteOnceGrainStorage)own;
        if (change.Bytes?.Length > storage.BytesMax)
            return Refuse(
                change,
                $"The state has {change.Bytes.Length} bytes, and the storage takes at most {storage.BytesMax}: see StateBytesMax."
            );
        var declared = classes.Of(id);
        var (type, wrapper) = await StoredClassAsync(id, declared, own, storage);
        if (type is null && await FindPaddingAsync(change with { Id = id }, storage) is { } padding)
            return Refuse(change, padding);
        if (change.IsRevert && (classes.IsTransactional(id) || (type is not null && TransactionRecords.Is(type))))
            return Refuse(change, RevertRefusals.Transactional);
        if (change is { IsRevert: true, Bytes: null } && move is not null)
            return Refuse(
                change,
                "The state's storage has MoveFrom, so a state that seems new may only have moved in. Use 'actors state clear'."
            );
        if (type is null && move is not null)
            return Refuse(
                change,
                "The state's storage has MoveFrom, and no silo knows the class that the other storage needs. Call the grain first."
            );
        if (type is null && wrapper is not null && change.Bytes is not null)
            return Refuse(
                change,
                $"The application has put {wrapper.GetType()} in the place of the storage, and no silo knows what that stores in the "
                    + "registers. Call the grain first."
            );
        if (
            change is { MayHaveMore: false, IsRevert: false, Bytes: { } edited }
            && EditedJson.ProblemOf(edited, isTransactional: type is null && classes.IsTransactional(id)) is { } misread
        )
            return Refuse(change, misread);
        // Otherwise the grain's own class would pass for an envelope with further members.
        change = change with { Id = id, MayHaveMore = change.MayHaveMore && (wrapper is null || type == declared) };
        var result = await (
            type is null
                ? Passed(change) ?? storage.ChangeAsync(change, read)
                : (Task<StateChangeResult>)ChangeAs.MakeGenericMethod(type).Invoke(null, [change, storage, move, read])!
        );
        if (result.Outcome is StateChangeOutcome.Refused && wrapper is not null && type != declared)
            return result with { Refusal = $"{result.Refusal} This is the class that the application's {wrapper.GetType()} stores." };
        return await DeactivateAsync(change, type is null && change.Bytes is not null ? result with { Warning = SpellingOf(id) } : result);
    }

    /// <summary>The class that the registers have for a state, if this silo can tell, and the application's wrapper, if any.</summary>
    public async Task<(Type? Class, IGrainStorage? Wrapper)> StoredClassAsync(
        GrainStateId id,
        Type? declared,
        IGrainStorage own,
        WriteOnceGrainStorage storage
    )
    {
        var wrapper = services.GetKeyedService<IGrainStorage>(id.Storage) is { } given && given != own ? given : null;
        // A wrapper may store another class than the grain's, such as an encrypted envelope. A read through it shows which.
        if (wrapper is not null && declared is not null && storage.ClassOf(id) is null)
            await Task.Run(() => (Task)ReadAs.MakeGenericMethod(declared).Invoke(null, [wrapper, id])!)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return ((wrapper is null ? declared : null) ?? storage.ClassOf(id), wrapper);
    }

    /// <summary>Clears a state in a storage that this silo lacks.</summary>
    public async Task<StateChangeResult> ClearAsync(StateChange change) =>
        await DeactivateAsync(
            change,
            await StateReplacement.MakeAsync(services.GetRequiredService<GrainLogs>().StateOf(change.Id), change)
        );

    /// <summary>The answer to a change that is not made.</summary>
    public static StateChangeResult Refuse(StateChange change, string reason) =>
        new(StateChangeOutcome.Refused, null, $"The {change.Id} was not changed. {reason}");

    /// <summary>The warning for a name with padding, or one that the grain declares in another letter case; null for any other.</summary>
    private string? SpellingOf(GrainStateId id) =>
        classes.Of(id.Grain.Type).FirstOrDefault(each => PaddedNames.IsTypoOf(id.State, each.State)) is { } meant
            ? $"The grain {id.Grain} declares no state '{id.State}'.{PaddedNames.CauseOf(id)} Do you mean '{meant.State}'?"
        : PaddedNames.CauseOf(id) is [_, .. var cause] ? cause
        : null;

    /// <summary>The refusal to create a state whose name is a declared one with padding; null for any other change. Reverts, copies and
    /// the application's code are exempt, because no operator has typed their names.</summary>
    private async Task<string?> FindPaddingAsync(StateChange change, WriteOnceGrainStorage storage)
    {
        if (
            change is not { Bytes: not null, IsRevert: false, IsCopy: false, IsStrict: false }
            || PaddedNames.CauseOf(change.Id) is not [_, ..] cause
        )
            return null;
        var id = PaddedNames.Trim(change.Id);
        return
            classes.Of(id.Grain.Type).FirstOrDefault(each => ClassMembers.AreAlike(each.State, id.State)) is { } meant
            && await storage.ChangeAsync(change with { IsDryRun = true }) is { Outcome: StateChangeOutcome.Created }
            ? $"No grain declares it.{cause} Do you mean the {new GrainStateId(id.Grain, meant.State, meant.Storage)}? If the grain uses "
                + "both names, call the grain first."
            : null;
    }

    /// <summary>Also if the state is unchanged: the activation may hold the value of a failed write, and would store it with its next
    /// one.</summary>
    private async Task<StateChangeResult> DeactivateAsync(StateChange change, StateChangeResult result) =>
        change.IsDryRun || change.IsRevert || change.IsBatched || result.Refusal is not null
            ? result
            : result with
            {
                WasActive = await active.DeactivateAsync(change.Id.Grain),
            };

    /// <summary>The answer to the dry run of a revert; null for any other change.</summary>
    private static Task<StateChangeResult>? Passed(StateChange change) =>
        change is { IsRevert: true, IsDryRun: true, ClearedLineage: null }
            ? Task.FromResult(new StateChangeResult(change.Effect, change.ETag))
            : null;

    private static MethodInfo Generic(string name) => typeof(StateEditor).GetMethod(name, BindingFlags.Static | BindingFlags.NonPublic)!;

    private static Task ReadAsAsync<T>(IGrainStorage storage, GrainStateId id) =>
        storage.ReadStateAsync(id.State, id.Grain, new GrainState<T>());

    private static async Task<StateChangeResult> ChangeAsAsync<T>(
        StateChange change,
        WriteOnceGrainStorage storage,
        MovingGrainStorage? move,
        StateVersion? read
    )
    {
        if (change.Bytes is not null && storage.ProblemOf<T>(change) is { } problem)
            return Refuse(change, $"The class {typeof(T)} cannot read the value. {problem}");
        var result = await (Passed(change) ?? move?.ChangeAsync<T>(change) ?? storage.ChangeAsync(change, read));
        return result with { CheckedAs = typeof(T).ToString() };
    }
}
