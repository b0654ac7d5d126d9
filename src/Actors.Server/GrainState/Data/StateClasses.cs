using System.Collections.Concurrent;
using System.Reflection;
using Actors.GrainState.Storage;
using Actors.Server.Declarations;
using Orleans.Metadata;
using Orleans.Providers;

namespace Actors.Server.Data;

/// <summary>The states that the grain classes of this silo declare, and their classes.</summary>
internal sealed class StateClasses(GrainClassMap grains)
{
    private const string Default = ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME;

    private readonly ConcurrentDictionary<Type, DeclaredState[]> _states = new();
    private readonly ConcurrentDictionary<(Type Grain, string State), StateKind> _kinds = new();

    /// <summary>Whether this silo has the class of a grain.</summary>
    public bool Has(GrainId grain) => ClassOf(Identify(grain).Type) is not null;

    /// <summary>The id of a grain as Orleans has it. One that was parsed has only the first part of a type with a slash.</summary>
    public GrainId Identify(GrainId grain) =>
        grain.Key.AsSpan().Contains((byte)'/')
            ? GrainTypes.ReadingsOf(grain.ToString()).LastOrDefault(id => ClassOf(id.Type) is not null, grain)
            : grain;

    /// <summary>The states of a grain type; none if this silo lacks its class.</summary>
    public IReadOnlyList<DeclaredState> Of(GrainType type) => ClassOf(type) is { } grain ? _states.GetOrAdd(grain, Declared) : [];

    /// <summary>The class of a state; null if its grain does not declare it.</summary>
    public Type? Of(GrainStateId id) =>
        Of(id.Grain.Type).FirstOrDefault(each => each.State == id.State && each.Storage == id.Storage)?.Class;

    /// <summary>Whether the class of a state depends on the type arguments of its grain.</summary>
    public bool IsGeneric(GrainStateId id) =>
        ClassOf(id.Grain.Type) is { IsGenericType: true } grain
        && Array.Exists(_states.GetOrAdd(grain.GetGenericTypeDefinition(), Declared), each =>
            each.State == id.State && each.Class.ContainsGenericParameters
        );

    /// <summary>Whether the grain declares a state with <c>[TransactionalState]</c>.</summary>
    public bool IsTransactional(GrainStateId id) =>
        ClassOf(id.Grain.Type) is { } grain
        && _kinds.GetOrAdd((grain, id.State), static key => StateKinds.Declared(key.Grain, key.State)) is StateKind.Transactional;

    /// <summary>The class of a grain type; null if this silo lacks it.</summary>
    public Type? ClassOf(GrainType type)
    {
        try
        {
            return grains.TryGetGrainClass(type, out var grain) && !grain.ContainsGenericParameters ? grain : null;
        }
        catch (Exception)
        {
            // The type arguments of a generic grain are text that a caller has typed.
            return null;
        }
    }

    /// <summary>The states of a grain class, which may be a generic definition.</summary>
    public static DeclaredState[] Declared(Type grain)
    {
        var states = new List<DeclaredState>();
        foreach (var parameter in grain.GetConstructors().SelectMany(constructor => constructor.GetParameters()))
            if (
                parameter.GetCustomAttribute<PersistentStateAttribute>() is { } named
                && parameter.ParameterType.GenericTypeArguments is [var state]
            )
                states.Add(new(Or(named.StateName, parameter.Name!), Or(named.StorageName, Default), state));
        for (var type = grain; type is not null; type = type.BaseType)
            if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Grain<>))
                states.Add(
                    new(
                        "state",
                        Or(grain.GetCustomAttribute<StorageProviderAttribute>()?.ProviderName, Default),
                        type.GenericTypeArguments[0]
                    )
                );
        return [.. states.Distinct()];
    }

    private static string Or(string? given, string otherwise) => string.IsNullOrWhiteSpace(given) ? otherwise : given;
}

/// <summary>A state that a grain class declares.</summary>
internal sealed record DeclaredState(string State, string Storage, Type Class)
{
    public override string ToString() => $"'{State}' ({Class})";
}
