using System.Text;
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

    private readonly JsonSerializerSettings _settings;
    private readonly JsonSerializer _json;
    private readonly Shapes _shapes;
    private readonly StateTypeNames _names;
    private readonly StateWarnings _warnings;
    private readonly int _bytesMax;

    private StateJson(JsonSerializerSettings settings, StateTypeNames names, StateWarnings warnings, int bytesMax)
    {
        (_settings, _json, _shapes) = (settings, JsonSerializer.CreateDefault(settings), new(settings));
        (_names, _warnings, _bytesMax) = (names, warnings, bytesMax);
    }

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
        var draft = Choose(input, Omitted.Nothing);
        if (draft.Json.Length > _bytesMax && Choose(input, Omitted.Defaults) is { Refusal: null } shorter)
            draft = shorter;
        if (draft.Refusal is not null)
            throw draft.Refusal;
        if (draft.Losses is { Count: > 0 })
            _warnings.Say(draft.Losses);
        return new(draft.Json);
    }

    /// <inheritdoc/>
    /// <exception cref="JsonSerializationException">The state does not fit its class.</exception>
    public T? Deserialize<T>(BinaryData input) => Read<T>(input.ToMemory(), out _);

    private Draft Choose<T>(T? state, Omitted omitted)
    {
        var draft = Write(state, omitted, out var hasPrivateMembers);
        return draft.IsChanged && hasPrivateMembers && Write(state, omitted | Omitted.PrivateMembers, out _) is { IsChanged: false } derived
            ? derived
            : draft;
    }

    private Draft Write<T>(T? state, Omitted omitted, out bool hasPrivateMembers)
    {
        using var text = new StateText { Formatting = _json.Formatting, StringEscapeHandling = _json.StringEscapeHandling };
        var writer = new StateWriter(_shapes, _names, text, omitted);
        try
        {
            writer.Write(state, new(typeof(T)));
        }
        catch (Exception exception)
        {
            throw Failure(writer.Path, "cannot be written", exception);
        }
        hasPrivateMembers = writer.HasPrivateMembers;
        var json = text.ToUtf8();
        return writer.IsCertain || json.Length > _bytesMax ? new(json) : Check(state, json, writer);
    }

    private Draft Check<T>(T? state, byte[] json, StateWriter writer)
    {
        try
        {
            var read = Read<T>(json, out var reader);
            var comparer = new StateDifference(_shapes, Comparison.Refused, value =>
                writer.IdOf(value) is { } id ? reader?.ObjectOf(id) : null
            );
            return comparer.Find(state, read, new(typeof(T))) is { } difference
                ? new(json, new(difference))
                : new(json, null, comparer.Losses);
        }
        catch (JsonSerializationException refusal)
        {
            return new(json, refusal);
        }
    }

    private T? Read<T>(ReadOnlyMemory<byte> json, out StateReader? reader)
    {
        using var document = Parse(json);
        reader = null;
        // A converter may write what only Json.NET takes for JSON, such as "new Date(0)".
        if (document is null)
            return JsonConvert.DeserializeObject<T>(Encoding.UTF8.GetString(json.Span), _settings);
        reader = new(_shapes, _names, _warnings, document.RootElement);
        try
        {
            return (T?)reader.ReadState(document.RootElement, new(typeof(T)));
        }
        catch (Exception exception)
        {
            throw Failure(reader.Path, "cannot be read", exception);
        }
    }

    private static JsonDocument? Parse(ReadOnlyMemory<byte> json)
    {
        try
        {
            return JsonDocument.Parse(json, Parsing);
        }
        catch (System.Text.Json.JsonException) when (!json.IsEmpty)
        {
            return null;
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

    /// <summary>The JSON of a state, and what reading it back has shown.</summary>
    private readonly record struct Draft(byte[] Json, JsonSerializationException? Refusal = null, HashSet<Loss>? Losses = null)
    {
        public bool IsChanged => Refusal is not null || Losses?.Any(loss => loss.Kind is LossKind.Changed) is true;
    }
}
