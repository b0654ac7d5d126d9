using System.Globalization;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Newtonsoft.Json;
using Orleans.Storage;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.Log.GrainStorage.Json;

/// <summary>
/// States as JSON that reads back equal. Json.NET knows the members, attributes and converters; <see cref="StateWriter"/> and
/// <see cref="StateReader"/> walk the objects and collections, where Json.NET with Orleans' settings loses or changes data. A state whose
/// types do not prove that it reads back is read back and compared before it is stored.
/// </summary>
/// <remarks>The JSON names a class only if it is not the declared one. So a state needs no class that Orleans allows by name, and stays
/// readable when its class is renamed.</remarks>
internal sealed class StateJson : IGrainStorageSerializer
{
    private static readonly JsonDocumentOptions Parsing = new()
    {
        MaxDepth = 4 * StatePath.DepthMax,
        CommentHandling = JsonCommentHandling.Skip,
    };

    private readonly JsonSerializer _json;
    private readonly Shapes _shapes;
    private readonly StateTypeNames _names;
    private readonly StateWarnings _warnings;
    private readonly int _bytesMax;

    private StateJson(JsonSerializerSettings settings, StateTypeNames names, StateWarnings warnings, int bytesMax) =>
        (_json, _shapes, _names, _warnings, _bytesMax) = (JsonSerializer.CreateDefault(settings), new(settings), names, warnings, bytesMax);

    /// <summary>The serializer of a storage.</summary>
    /// <param name="storage">The name of the storage.</param>
    /// <param name="orleans">Orleans' settings, with the changes of the application.</param>
    /// <param name="formerNames">The former names of classes.</param>
    /// <param name="bytesMax">The greatest size of a state.</param>
    /// <param name="logger">Hears what cannot be stored.</param>
    public static IGrainStorageSerializer For(
        string storage,
        JsonSerializerSettings orleans,
        IDictionary<string, Type> formerNames,
        int bytesMax,
        ILogger<StateJson> logger
    )
    {
        var names = new StateTypeNames(storage, orleans.SerializationBinder!, formerNames);
        var settings = new JsonSerializerSettings(orleans)
        {
            TypeNameHandling = orleans.TypeNameHandling == TypeNameHandling.All ? TypeNameHandling.Auto : orleans.TypeNameHandling,
            ContractResolver = orleans.ContractResolver ?? new StateContracts(names),
            SerializationBinder = names,
        };
        return ChosenJson.IsChosen(settings) ? new ChosenJson(settings) : new StateJson(settings, names, new(storage, logger), bytesMax);
    }

    /// <inheritdoc/>
    /// <exception cref="JsonSerializationException">The state would not read back equal.</exception>
    public BinaryData Serialize<T>(T? input)
    {
        var json = Write(input, isShort: false);
        if (json.Length <= _bytesMax)
            return new(json);
        try
        {
            // Release 0.4 stored no defaults, and a state that fitted then still does.
            return new(Write(input, isShort: true));
        }
        catch (JsonSerializationException)
        {
            return new(json);
        }
    }

    /// <inheritdoc/>
    /// <exception cref="JsonSerializationException">The state does not fit its class.</exception>
    public T? Deserialize<T>(BinaryData input) => Read<T>(input.ToMemory());

    private byte[] Write<T>(T? state, bool isShort)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        using var json = new JsonTextWriter(text) { Formatting = _json.Formatting, StringEscapeHandling = _json.StringEscapeHandling };
        var writer = new StateWriter(_shapes, _names, json, isShort);
        try
        {
            writer.Write(state, new(typeof(T)));
        }
        catch (Exception exception)
        {
            throw Failure(writer.Path, "cannot be written", exception);
        }
        var bytes = JsonNodes.Encode(text.ToString());
        if (!writer.IsCertain && bytes.Length <= _bytesMax)
            if (new StateDifference(_shapes, _warnings).Find(state, Read<T>(bytes), new(typeof(T))) is { } difference)
                throw new JsonSerializationException(difference);
        return bytes;
    }

    private T? Read<T>(ReadOnlyMemory<byte> json)
    {
        using var document = JsonDocument.Parse(json, Parsing);
        var reader = new StateReader(_shapes, _names, _warnings, document.RootElement);
        try
        {
            return (T?)reader.Read(document.RootElement, new(typeof(T)));
        }
        catch (Exception exception)
        {
            throw Failure(reader.Path, "cannot be read", exception);
        }
    }

    /// <summary>Json.NET and reflection wrap what the application's code throws.</summary>
    private static JsonSerializationException Failure(StatePath path, string what, Exception exception) =>
        new(
            $"{path} {what}. "
                + (
                    exception.GetBaseException() is var cause && cause is Newtonsoft.Json.JsonException
                        ? cause.Message
                        : $"{cause.GetType().Name}: {cause.Message.TrimEnd('.')}. Correct the code that throws this, or mark the member "
                            + "with [JsonIgnore]."
                ),
            exception
        );
}
