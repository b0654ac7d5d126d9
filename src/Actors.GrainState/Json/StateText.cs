using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Json;

/// <summary>The JSON of a state that is being written.</summary>
internal sealed class StateText : JsonTextWriter
{
    private readonly PooledText _text;
    private int? _topMax;

    public StateText(EncodingTurn? turn = null)
        : this(new PooledText(turn)) { }

    private StateText(PooledText text)
        : base(text) => _text = text;

    /// <summary>Lets Json.NET write a value, as deep as it reads one. Its recursion could overflow the stack, which ends the
    /// process.</summary>
    public void Serialize(JsonSerializer serializer, object? value, Type declared, JsonConverter? converter = null)
    {
        _topMax = Top + (value is JToken ? serializer.TokenDepthMax() : serializer.MaxDepth);
        if (converter is null)
            serializer.Serialize(this, value, declared);
        else
            converter.WriteJson(this, value, serializer);
        _topMax = null;
    }

    /// <inheritdoc cref="PooledText.ToUtf8"/>
    public byte[] ToUtf8() => _text.ToUtf8();

    public override void WriteStartObject()
    {
        RequireRoom();
        base.WriteStartObject();
    }

    public override void WriteStartArray()
    {
        RequireRoom();
        base.WriteStartArray();
    }

    private void RequireRoom()
    {
        if (Top >= _topMax)
            throw new JsonSerializationException("The state has more levels than Json.NET reads. Keep a chain in a list.");
    }
}
