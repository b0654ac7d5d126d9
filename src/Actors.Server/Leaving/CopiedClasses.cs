using System.Collections.Concurrent;
using Actors.GrainState.Storage;
using Actors.GrainState.Transactions;
using Actors.Server.Data;
using Newtonsoft.Json.Linq;

namespace Actors.Server.Leaving;

/// <summary>Finds the class of a stored state without its activation, because a grain storage takes objects.</summary>
/// <param name="here">The storage that has the states.</param>
/// <param name="given">What the application says.</param>
/// <param name="classes">What the grains declare.</param>
/// <param name="editor">Looks behind a wrapper of the storage.</param>
internal sealed class CopiedClasses(
    WriteOnceGrainStorage here,
    Func<GrainStateId, Type?> given,
    StateClasses classes,
    StateEditor editor,
    IClusterManifestProvider manifests
)
{
    private readonly ConcurrentDictionary<(GrainType, string State), Type?> _ofOrleans = new();

    /// <exception cref="InvalidOperationException">This silo cannot tell.</exception>
    public async Task<Type> OfAsync(GrainStateId id) =>
        await FindAsync(id)
        ?? throw new InvalidOperationException(
            $"No grain class of this silo declares the state '{id.State}' of the type '{id.Grain.Type}'. Name its class in the "
                + "argument classOf of AddGrainStorageStateFeed, or clear the state."
        );

    /// <summary>The classes that may read a copy. After a rename, the grain's class is gone: then Orleans' JSON reads the copy as text, and
    /// another serializer needs the state's class from the renamed grain.</summary>
    public async Task<IEnumerable<Type>> ReadersOfAsync(GrainStateId id) =>
        await FindAsync(id) is { } known
            ? [known]
            : manifests
                .LocalGrainManifest.Grains.Keys.SelectMany(classes.Of)
                .OrderBy(state => state.State != id.State)
                .Select(state => state.Class)
                .Prepend(typeof(JRaw))
                .Distinct();

    private async Task<Type?> FindAsync(GrainStateId id)
    {
        var declared = given(id) ?? classes.Of(id) ?? _ofOrleans.GetOrAdd((id.Grain.Type, id.State), _ => OfOrleans(id));
        return (await editor.StoredClassAsync(id, declared, here, here)).Class;
    }

    /// <summary>What Orleans stores for the subscriptions of a stream, and for a transactional state.</summary>
    private Type? OfOrleans(GrainStateId id)
    {
        var grain = classes.ClassOf(id.Grain.Type);
        if (id.State == SubscriptionLists.StateName)
            return grain?.Assembly.GetType("Orleans.Streams.PubSubGrainState");
        return grain is not null && StateKinds.TransactionalParameter(grain, id.State)?.ParameterType is { } state
            ? state.Assembly.GetType(TransactionRecords.Class)?.MakeGenericType(state.GenericTypeArguments)
            : null;
    }
}
