using System.Text;
using System.Text.RegularExpressions;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Json;

/// <summary>The JSON of a state that is being written.</summary>
internal sealed partial class StateText : JsonTextWriter
{
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private readonly PooledText _text;
    private int? _topMax;

    public StateText()
        : this(new PooledText()) { }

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

    /// <summary>Ends the text. Half a surrogate pair, as of a text that was cut inside an emoji, has no form in UTF-8 and is
    /// escaped.</summary>
    public byte[] ToUtf8()
    {
        try
        {
            var bytes = GC.AllocateUninitializedArray<byte>(Strict.GetByteCount(_text.Written));
            Strict.GetBytes(_text.Written, bytes);
            return bytes;
        }
        catch (EncoderFallbackException)
        {
            return Strict.GetBytes(HalfPair().Replace(_text.Written.ToString(), half => $"\\u{(int)half.Value[0]:x4}"));
        }
        finally
        {
            _text.Release();
        }
    }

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

    [GeneratedRegex(@"[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]")]
    private static partial Regex HalfPair();
}
