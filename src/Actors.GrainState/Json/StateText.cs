using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Json;

/// <summary>The JSON of a state that is being written.</summary>
internal sealed partial class StateText : JsonTextWriter
{
    private const int SpareCharsMax = 16 * 1024;

    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>The text of this thread's last small state. Null while it is in use, because a converter may write another state.</summary>
    [ThreadStatic]
    private static StringBuilder? _spare;

    private readonly StringBuilder _text;
    private int? _topMax;

    public StateText()
        : this(Interlocked.Exchange(ref _spare, null)?.Clear() ?? new()) { }

    private StateText(StringBuilder text)
        : base(new StringWriter(text, CultureInfo.InvariantCulture)) => _text = text;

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
        var buffer = ArrayPool<char>.Shared.Rent(_text.Length);
        try
        {
            _text.CopyTo(0, buffer, _text.Length);
            return Strict.GetBytes(buffer, 0, _text.Length);
        }
        catch (EncoderFallbackException)
        {
            return Strict.GetBytes(HalfPair().Replace(_text.ToString(), half => $"\\u{(int)half.Value[0]:x4}"));
        }
        finally
        {
            ArrayPool<char>.Shared.Return(buffer);
            _spare = _text.Capacity <= SpareCharsMax ? _text : null;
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
            throw new JsonSerializationException("It has more levels than Json.NET reads. Keep a chain in a list.");
    }

    [GeneratedRegex(@"[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]")]
    private static partial Regex HalfPair();
}
