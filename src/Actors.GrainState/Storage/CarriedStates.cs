using System.Runtime.CompilerServices;
using Actors.GrainState.Json;

namespace Actors.GrainState.Storage;

/// <summary>Tells whether a running silo may have other classes for the states of a grain type. Doubt counts as a difference.</summary>
internal interface IRunningClasses
{
    /// <summary>By the membership that this silo has last heard of, which may lack a silo that has just joined.</summary>
    /// <param name="classes">The classes in question; null for any.</param>
    bool MayDiffer(GrainType grain, IEnumerable<Type>? classes);

    /// <summary>By a membership that is read after the call. It has every silo that wrote a state before.</summary>
    Task<bool> MayDifferAsync(GrainType grain, IEnumerable<Type> classes);
}

/// <summary>Carries the members that a class lacks from a read through the writes that follow, while running silos may differ in the
/// class. Otherwise old code would erase what new code has stored.</summary>
/// <param name="silos">Null outside a silo.</param>
internal sealed class CarriedStates(StateCodec codec, IRunningClasses? silos)
{
    /// <summary>The members of a version, for as long as a caller has its ETag: a <c>JournaledGrain</c> and wrappers pass the ETag on
    /// to another object. Null marks a version that is known to have none.</summary>
    private readonly ConditionalWeakTable<string, CarriedMembers?> _byETag = [];

    /// <param name="etag">The instance that the caller gets; null if the caller does not write.</param>
    /// <inheritdoc cref="StateCodec.Decode"/>
    public T Decode<T>(GrainStateId id, ReadOnlyMemory<byte> bytes, int? form, string? etag)
    {
        var (state, carried) = codec.Decode<T>(id, bytes, form);
        if (carried is not null && silos?.MayDiffer(id.Grain.Type, carried.Classes) is not true)
            carried.Warn();
        if (carried is not null && etag is not null)
            _byETag.AddOrUpdate(etag, carried);
        return state;
    }

    /// <summary>Encodes a state before its first await, because its grain may change it afterwards.</summary>
    /// <param name="etag">The version that it replaces.</param>
    /// <param name="load">Loads that version if the caller has not read it here, as after a migration; else null.</param>
    /// <inheritdoc cref="StateCodec.Encode" path="/exception"/>
    public ValueTask<EncodedState<T>> EncodeAsync<T>(GrainStateId id, T? state, string? etag, Func<Task<StoredBytes?>>? load)
    {
        if (etag is null || silos is null)
            return new(Encode(id, state, null));
        var isKnown = _byETag.TryGetValue(etag, out var carried);
        if (carried is not null)
            return silos.MayDiffer(id.Grain.Type, carried.Classes)
                ? new(Encode(id, state, carried.For(state)))
                : new(DecideAsync(Encode(id, state, null), carried.For(state)));
        var plain = Encode(id, state, null);
        plain.IsMarked = load is not null && (isKnown || silos.MayDiffer(id.Grain.Type, classes: null));
        return plain.IsMarked && !isKnown ? new(LoadAsync(plain, etag, load!)) : new(plain);
    }

    /// <summary>A state is stored under a new ETag.</summary>
    public void OnWritten<T>(EncodedState<T> state, string etag)
    {
        if (state.Carried?.Kept is not null || state.IsMarked)
            _byETag.AddOrUpdate(etag, state.Carried?.Kept);
    }

    private EncodedState<T> Encode<T>(GrainStateId id, T? state, CarriedMembers? carried) =>
        new(codec, id, state, carried is null ? null : new(carried));

    private async Task<EncodedState<T>> LoadAsync<T>(EncodedState<T> plain, string etag, Func<Task<StoredBytes?>> load)
    {
        var carried = await load().ConfigureAwait(true) is { } stored ? codec.FindCarried<T>(stored) : null;
        _byETag.AddOrUpdate(etag, carried);
        return carried is null ? plain : await DecideAsync(plain, carried.For(plain.State)).ConfigureAwait(true);
    }

    private async Task<EncodedState<T>> DecideAsync<T>(EncodedState<T> plain, CarriedMembers carried)
    {
        if (await silos!.MayDifferAsync(plain.Id.Grain.Type, carried.Classes).ConfigureAwait(true))
            return Encode(plain.Id, codec.Decode<T>(plain.Id, plain.Bytes, codec.Form).State, carried);
        carried.Warn();
        return plain;
    }
}

/// <summary>A version of a state.</summary>
/// <param name="Form">The <see cref="StateCodec.Form"/> that it records.</param>
internal readonly record struct StoredBytes(ReadOnlyMemory<byte> Bytes, int? Form);

/// <summary>A state that is about to be written.</summary>
/// <param name="carried">The members to add; null for none.</param>
internal sealed class EncodedState<T>(StateCodec codec, GrainStateId id, T? state, CarriedWrite? carried)
{
    public GrainStateId Id => id;

    public T? State => state;

    public CarriedWrite? Carried => carried;

    /// <summary>Empty while the write waits for memory.</summary>
    public ReadOnlyMemory<byte> Bytes { get; set; } = codec.Encode(id, state, carried);

    /// <summary>Whether to note that the version has no carried members, which saves the next write a read.</summary>
    public bool IsMarked { get; set; }

    /// <inheritdoc cref="StateCodec.EncodeAgain"/>
    public ReadOnlyMemory<byte> EncodeAgain() => codec.EncodeAgain(id, state, carried);
}
