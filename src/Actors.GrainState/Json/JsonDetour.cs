using System.Reflection;
using Actors.Values;
using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>
/// Leads one call of Orleans' JSON serializer to the JSON of a storage. A decorator may hold that serializer in any way, so the shared
/// settings are the only place to reach it. Outside <see cref="Run"/>, as for other providers, this converter takes no type.
/// </summary>
/// <param name="orleans">The settings that have this converter.</param>
internal sealed class JsonDetour(JsonSerializerSettings orleans) : JsonConverter
{
    // The tokens of a reader round either decimals or doubles, and Json.NET does not show its text.
    private static readonly FieldInfo? SourceField = typeof(JsonTextReader).GetField("_reader", ClassFields.Declared),
        TextField = typeof(StringReader).GetField("_s", ClassFields.Declared);

    [ThreadStatic]
    private static Call? Current;

    /// <summary>The detour in some settings, which get one if they have none.</summary>
    public static JsonDetour In(JsonSerializerSettings orleans)
    {
        lock (orleans)
        {
            // Other threads may be reading the present list.
            if (!orleans.Converters.OfType<JsonDetour>().Any())
                orleans.Converters = [new JsonDetour(orleans), .. orleans.Converters];
            return orleans.Converters.OfType<JsonDetour>().First();
        }
    }

    /// <summary>Runs a serializer. If the first value that it gives to Json.NET, or asks of it, is the state, then
    /// <paramref name="write"/> or <paramref name="read"/> does the work.</summary>
    public (TResult Result, bool IsTaken) Run<TState, TResult>(
        Func<TState?, BinaryData> write,
        Func<BinaryData, TState?> read,
        Func<TResult> serializer
    )
    {
        var outer = Current;
        var call = Current = new(this, typeof(TState), state => write((TState?)state), bytes => read(bytes));
        try
        {
            return (serializer(), call.IsTaken);
        }
        finally
        {
            Current = outer;
        }
    }

    /// <inheritdoc/>
    public override bool CanConvert(Type objectType)
    {
        if (Current?.Detour != this || !Current.State.IsAssignableFrom(objectType))
            Current = null;
        return Current is not null;
    }

    /// <inheritdoc/>
    public override void WriteJson(JsonWriter writer, object? value, JsonSerializer serializer)
    {
        if (writer.WriteState is WriteState.Start && HasSettingsOfOrleans(serializer))
        {
            writer.WriteRawValue(Take(call => call.Write(value).ToString()));
            return;
        }
        var declared = Current!.State;
        Current = null;
        serializer.Serialize(writer, value, declared);
    }

    /// <inheritdoc/>
    public override object? ReadJson(JsonReader reader, Type objectType, object? existingValue, JsonSerializer serializer)
    {
        if (objectType != Current!.State || TextOf(reader) is not { } text || !HasSettingsOfOrleans(serializer))
        {
            Current = null;
            return serializer.Deserialize(reader, objectType);
        }
        (reader.MaxDepth, reader.DateParseHandling, reader.FloatParseHandling) = (null, DateParseHandling.None, FloatParseHandling.Double);
        reader.Skip();
        return Take(call => call.Read(new(text)));
    }

    /// <summary>A converter may use Orleans' settings for a part of the state, and must not meet the detour again.</summary>
    private static TResult Take<TResult>(Func<Call, TResult> work)
    {
        var call = Current!;
        (Current, call.IsTaken) = (null, true);
        try
        {
            return work(call);
        }
        finally
        {
            Current = call;
        }
    }

    private static string? TextOf(JsonReader reader) =>
        reader is JsonTextReader { Depth: 0 } && SourceField?.GetValue(reader) is StringReader source
            ? TextField?.GetValue(source) as string
            : null;

    /// <summary>A copy of the settings may have a converter or a resolver of its own, such as one that encrypts members.</summary>
    private bool HasSettingsOfOrleans(JsonSerializer serializer) =>
        JsonSerializer.CreateDefault(orleans) is var usual
        && usual.Converters.Count == serializer.Converters.Count
        && usual.ContractResolver.GetType() == serializer.ContractResolver.GetType();

    private sealed record Call(JsonDetour Detour, Type State, Func<object?, BinaryData> Write, Func<BinaryData, object?> Read)
    {
        public bool IsTaken { get; set; }
    }
}
