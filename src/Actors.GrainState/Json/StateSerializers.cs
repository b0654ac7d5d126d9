using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;
using Orleans.Storage;

namespace Actors.GrainState.Json;

/// <summary>Puts together the serializer of a storage.</summary>
/// <param name="setup">The options of the storage.</param>
/// <param name="orleans">Orleans' settings, with the changes of the application.</param>
/// <param name="logger">Hears what cannot be stored.</param>
/// <param name="notices">Lists what is lost.</param>
internal sealed class StateSerializers(StateSetup setup, JsonSerializerSettings orleans, ILogger logger, StateLosses? notices = null)
{
    private static readonly Action<ILogger, string, Type, Exception?> StaleResolver = LoggerMessage.Define<string, Type>(
        LogLevel.Warning,
        new(0, nameof(StaleResolver)),
        "Grain storage '{Storage}' uses the application's {Resolver}, which remembers classes as they were before the hot reload. A "
            + "member that was added to a state is not stored. Restart the application."
    );

    /// <summary>Compares the states of a storage that has another serializer.</summary>
    public static StateJson Comparer =>
        field ??= new StateSerializers(new("", new Dictionary<string, Type>(), [], 0), new(), NullLogger.Instance)
            .Create(new() { SerializationBinder = new DefaultSerializationBinder() }, isReload: false)
            .Own;

    /// <summary>The serializer in the place of Orleans' JSON.</summary>
    public IGrainStorageSerializer Json() =>
        new ReloadedJson(isReload =>
        {
            var (json, _, warnings) = Create(orleans, isReload);
            return new(json, isCustom: orleans.ContractResolver is { } resolver && !StateContracts.OnlyNames(resolver), warnings);
        });

    /// <summary>The application's serializer, guarded against losses. Orleans' binary serializer stores each <c>[Id]</c> member and reads
    /// no JSON, so it needs no guard.</summary>
    public IGrainStorageSerializer Around(IGrainStorageSerializer chosen) =>
        chosen is ReloadedJson or OrleansGrainStorageSerializer
            ? chosen
            : new ReloadedJson(isReload =>
            {
                // Unlike Json(), Orleans' serializer takes the default resolver of the process, and has stored states by its names.
                var resolver = orleans.ContractResolver ?? JsonConvert.DefaultSettings?.Invoke()?.ContractResolver;
                var (json, own, warnings) = Create(new(orleans) { ContractResolver = resolver }, isReload);
                var inner = json == own ? new LenientJson(own, warnings) : json;
                return new(new DecoratedJson(new(chosen, own), JsonDetour.In(orleans), inner), isCustom: true, warnings);
            });

    private (IInspectedSerializer Json, StateJson Own, StateWarnings Warnings) Create(JsonSerializerSettings given, bool isReload)
    {
        if (isReload && given.ContractResolver is { } resolver)
            StaleResolver(logger, setup.Storage, resolver.GetType(), null);
        var names = new StateTypeNames(setup.Storage, given.SerializationBinder!, setup.FormerNames);
        var settings = new JsonSerializerSettings(given)
        {
            TypeNameHandling = given.TypeNameHandling == TypeNameHandling.All ? TypeNameHandling.Auto : given.TypeNameHandling,
            ContractResolver = given.ContractResolver ?? new StateContracts(names),
            SerializationBinder = names,
            Converters = [.. given.Converters.Where(converter => converter is not JsonDetour)],
        };
        var warnings = new StateWarnings(setup.Storage, logger, notices);
        var own = new StateJson(settings, names, warnings, setup);
        IInspectedSerializer json =
            ChosenJson.IsChosen(settings) ? new ChosenJson(settings, own, new(own, warnings), setup)
            : LenientJson.IsNeeded(settings) ? new LenientJson(own, warnings)
            : own;
        return (json, own, warnings);
    }
}

/// <summary>What the JSON of a storage depends on, beside the settings of Json.NET.</summary>
/// <param name="Storage">The name of the storage.</param>
/// <param name="FormerNames">The former names of classes.</param>
/// <param name="SystemTextJsonTypes">The types that System.Text.Json writes.</param>
/// <param name="BytesMax">The greatest size of a state.</param>
internal sealed record StateSetup(
    string Storage,
    IDictionary<string, Type> FormerNames,
    ICollection<Type> SystemTextJsonTypes,
    int BytesMax
);
