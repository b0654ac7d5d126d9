using System.Collections;
using System.Reflection;
using Actors.GrainState.Storage;
using Actors.Protocol.Declarations;
using Actors.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Server.Data;

/// <summary>Reads and changes the lists of subscriptions on a silo with streams of any provider. It finds Orleans' classes by name, because
/// this package does not bring Orleans' streams. A stream is named as <c>provider/namespace/key</c>.</summary>
internal sealed class SubscriptionEditor(IServiceProvider services, StateClasses classes, FeatureSilos silos, IGrainFactory grains)
{
    private MethodInfo ReadList =>
        field ??= typeof(SubscriptionEditor)
            .GetMethod(nameof(ReadAsAsync), BindingFlags.Static | BindingFlags.NonPublic)!
            .MakeGenericMethod(TypeOf("PubSubGrainState"));

    /// <summary>The grain or client of each subscription of a stream.</summary>
    public async Task<string[]> ReadSubscribersAsync(string stream, string storage) =>
        [.. ItemsOf(await ReadAsync(stream, storage), "Consumers").Select(each => $"{FieldOf(each, "Consumer")}")];

    /// <summary>Ends the subscriptions of a grain to a stream. If none is left, the stream's agent leaves the list, which has the stream's
    /// key in its name.</summary>
    /// <returns>Whether the list is gone.</returns>
    public async Task<bool> RemoveAsync(string stream, string storage, string? grain)
    {
        // Through the list's grain, which also tells the agent.
        var pubSub = Activator.CreateInstance(TypeOf("GrainBasedPubSubRuntime"), grains);
        var unregister = TypeOf("IStreamPubSub")
            .GetMethods()
            .Single(each => each.Name == "UnregisterConsumer" && each.GetParameters().Length == 2);
        foreach (var each in ItemsOf(await ReadAsync(stream, storage), "Consumers").Where(each => $"{FieldOf(each, "Consumer")}" == grain))
            await (Task)unregister.Invoke(pubSub, [FieldOf(each, "SubscriptionId"), FieldOf(each, "Stream")])!;
        if (await ReadAsync(stream, storage) is var list && ItemsOf(list, "Consumers") is [])
            await Task.WhenAll(ItemsOf(list, "Producers").Select(ReleaseAsync));
        return await ReadAsync(stream, storage) is null;
    }

    private static List<object> ItemsOf(object? list, string name) =>
        list is null ? [] : [.. ((IEnumerable)list.GetType().GetProperty(name)!.GetValue(list)!).Cast<object>()];

    private static object FieldOf(object item, string name) => item.GetType().GetField(name)!.GetValue(item)!;

    private static async Task<object?> ReadAsAsync<T>(IGrainStorage storage, string stream)
        where T : new()
    {
        var list = new GrainState<T>(new());
        await storage.ReadStateAsync(SubscriptionLists.StateName, GrainId.Create(SubscriptionLists.ListType, stream), list);
        return list.RecordExists ? list.State : null;
    }

    /// <summary>Through any wrapper of the application. Null if there is no list.</summary>
    private Task<object?> ReadAsync(string stream, string storage) =>
        (Task<object?>)ReadList.Invoke(null, [services.GetRequiredKeyedService<IGrainStorage>(storage), stream])!;

    /// <summary>An agent that cannot be asked leaves by itself, or is removed once its silo is dead.</summary>
    private async Task ReleaseAsync(object producer)
    {
        var running = await silos.RunningAsync(FeatureKinds.Streams, serviceId: null, CancellationToken.None);
        if (
            SystemTargetGrainId.TryParse((GrainId)FieldOf(producer, "Producer"), out var agent)
            && running.SelectMany(each => each).FirstOrDefault(each => each.Address.Equals(agent.GetSiloAddress())) is { } silo
        )
            await silos.TryAsync(silo, service => service.ReleaseStreamAsync(FieldOf(producer, "Stream")));
    }

    private Type TypeOf(string name) =>
        classes.ClassOf(GrainType.Create(SubscriptionLists.ListType))!.Assembly.GetType($"Orleans.Streams.{name}", throwOnError: true)!;
}
