using System.Collections.Concurrent;
using System.Reflection;
using Actors.GrainState.Transactions;

namespace Actors.GrainState.Storage;

/// <summary>Who keeps a state: the application, or a protocol of Orleans.</summary>
internal enum StateKind
{
    Plain,

    /// <summary>Orleans' two-phase commit: see <see cref="TransactionRecords"/>.</summary>
    Transactional,

    /// <summary>A <c>JournaledGrain</c>.</summary>
    Journaled,

    /// <summary>The grain that knows the subscribers of a stream: see <see cref="SubscriptionLists"/>.</summary>
    Subscriptions,
}

/// <summary>Tells the kind of a state by its class. A wrapper of the storage, as for encryption, may pass another class. Then the class of
/// the grain tells it.</summary>
internal sealed class StateKinds
{
    private const string TransactionalAttribute = "Orleans.Transactions.Abstractions.TransactionalStateAttribute",
        Journals = "Orleans.EventSourcing",
        JournaledGrain = Journals + ".JournaledGrain`2";

    private readonly ConcurrentDictionary<(GrainType, string State), StateKind> _declared = new();

    /// <param name="caller">The activation that calls, if any. A wrapper may have left its scheduler.</param>
    public StateKind Of<T>(string stateName, GrainId grainId, IGrainContext? caller) =>
        OfClass<T>.Kind is not StateKind.Plain ? OfClass<T>.Kind
        : stateName == SubscriptionLists.StateName ? StateKind.Subscriptions
        : _declared.TryGetValue((grainId.Type, stateName), out var kind) ? kind
        : caller?.GrainId == grainId && caller.GrainInstance is { } grain
            ? _declared[(grainId.Type, stateName)] = Declared(grain.GetType(), stateName)
        : StateKind.Plain;

    /// <summary>The kind of a state, as the class of its grain declares it.</summary>
    public static StateKind Declared(Type grain, string stateName)
    {
        if (stateName == grain.FullName && IsJournaled(grain))
            return StateKind.Journaled;
        return TransactionalParameter(grain, stateName) is null ? StateKind.Plain : StateKind.Transactional;
    }

    /// <summary>Whether a class is a <c>JournaledGrain</c>.</summary>
    public static bool IsJournaled(Type? grain) =>
        grain is not null && ($"{grain.Namespace}.{grain.Name}" == JournaledGrain || IsJournaled(grain.BaseType));

    /// <summary>The parameter by which a grain class declares a transactional state; null if it has none of that name.</summary>
    public static ParameterInfo? TransactionalParameter(Type grain, string stateName)
    {
        return grain.GetConstructors().SelectMany(each => each.GetParameters()).FirstOrDefault(each => each.CustomAttributes.Any(Names));

        bool Names(CustomAttributeData attribute) =>
            attribute.AttributeType.FullName == TransactionalAttribute && stateName.Equals(attribute.ConstructorArguments[0].Value);
    }

    private static class OfClass<T>
    {
        public static readonly StateKind Kind =
            TransactionRecords.Is(typeof(T)) ? StateKind.Transactional
            : typeof(T).Namespace?.StartsWith(Journals, StringComparison.Ordinal) == true ? StateKind.Journaled
            : StateKind.Plain;
    }
}
