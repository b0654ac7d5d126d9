using Newtonsoft.Json;
using Orleans.Storage;

namespace Actors.GrainState.Json;

/// <summary>Json.NET alone, for an application that has chosen how it writes or reads. Only a state that it cannot read is
/// refused.</summary>
/// <param name="settings">The application's settings.</param>
internal sealed class ChosenJson(JsonSerializerSettings settings) : IGrainStorageSerializer
{
    /// <summary>Whether settings differ from Orleans' in more than converters, indentation and the classes that are allowed.</summary>
    public static bool IsChosen(JsonSerializerSettings settings) =>
        settings is not { ContractResolver: StateContracts, ReferenceResolverProvider: null, Error: null }
        || JsonSerializer.CreateDefault(settings) is var json
            && (
                json.DateFormatString != new JsonSerializer().DateFormatString
                || json
                    is not {
                        TypeNameHandling: TypeNameHandling.Auto,
                        TypeNameAssemblyFormatHandling: TypeNameAssemblyFormatHandling.Simple,
                        PreserveReferencesHandling: PreserveReferencesHandling.Objects,
                        MetadataPropertyHandling: MetadataPropertyHandling.Default,
                        NullValueHandling: NullValueHandling.Ignore,
                        DefaultValueHandling: DefaultValueHandling.Ignore,
                        MissingMemberHandling: MissingMemberHandling.Ignore,
                        ObjectCreationHandling: ObjectCreationHandling.Auto,
                        ConstructorHandling: ConstructorHandling.AllowNonPublicDefaultConstructor,
                        DateFormatHandling: DateFormatHandling.IsoDateFormat,
                        DateTimeZoneHandling: DateTimeZoneHandling.RoundtripKind,
                        DateParseHandling: DateParseHandling.DateTime,
                        FloatFormatHandling: FloatFormatHandling.String,
                        FloatParseHandling: FloatParseHandling.Double,
                    }
            );

    /// <inheritdoc/>
    public BinaryData Serialize<T>(T? input)
    {
        using var text = new StateText();
        var json = JsonSerializer.CreateDefault(settings);
        json.MaxDepth = settings.MaxDepth;
        text.Serialize(json, input, typeof(T));
        var state = new BinaryData(text.ToUtf8());
        Deserialize<T>(state);
        return state;
    }

    /// <inheritdoc/>
    public T? Deserialize<T>(BinaryData input) => JsonConvert.DeserializeObject<T>(input.ToString(), settings);
}
