using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>Stores the <c>bytes</c> of protobuf in base 64. No library of JSON can read that type.</summary>
internal sealed class ProtobufBytes : JsonConverter
{
    /// <inheritdoc/>
    public override bool CanConvert(Type objectType) => objectType.FullName is "Google.Protobuf.ByteString";

    /// <inheritdoc/>
    public override void WriteJson(JsonWriter writer, object? value, JsonSerializer serializer) =>
        writer.WriteValue((string?)value!.GetType().GetMethod("ToBase64")!.Invoke(value, null));

    /// <inheritdoc/>
    public override object? ReadJson(JsonReader reader, Type objectType, object? existingValue, JsonSerializer serializer) =>
        objectType.GetMethod("FromBase64")!.Invoke(null, [serializer.Deserialize<string>(reader)]);
}
