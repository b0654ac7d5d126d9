using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors;

/// <summary>JSON that preserves all text. The serializer replaces an unpaired surrogate with U+FFFD, so two different texts would become
/// one. Here, such text anywhere in a value causes an <see cref="ArgumentException"/>.</summary>
internal static class StrictJson
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonSerializerOptions> Known = [];

    /// <summary>The same options, but strict. Null means camelCase.</summary>
    public static JsonSerializerOptions Of(JsonSerializerOptions? options) =>
        Known.GetValue(options ?? ReflectedJson.Web, static given =>
            new(given) { Encoder = given.Encoder as StrictEncoder ?? new StrictEncoder(given.Encoder ?? JavaScriptEncoder.Default) }
        );
}

/// <summary>Encodes like another encoder, but throws for text that that encoder would have to change. A JSON writer passes all its text
/// through here, names included.</summary>
internal sealed unsafe class StrictEncoder(JavaScriptEncoder inner) : JavaScriptEncoder
{
    public override int MaxOutputCharactersPerInputCharacter => inner.MaxOutputCharactersPerInputCharacter;

    public override int FindFirstCharacterToEncode(char* text, int textLength)
    {
        if (WellFormed.Problem("Text in a value", new ReadOnlySpan<char>(text, textLength)) is { } problem)
            throw new ArgumentException(problem);
        return inner.FindFirstCharacterToEncode(text, textLength);
    }

    public override int FindFirstCharacterToEncodeUtf8(ReadOnlySpan<byte> utf8Text) => inner.FindFirstCharacterToEncodeUtf8(utf8Text);

    public override bool TryEncodeUnicodeScalar(int unicodeScalar, char* buffer, int bufferLength, out int numberOfCharactersWritten) =>
        inner.TryEncodeUnicodeScalar(unicodeScalar, buffer, bufferLength, out numberOfCharactersWritten);

    public override bool WillEncode(int unicodeScalar) => inner.WillEncode(unicodeScalar);

    public override OperationStatus Encode(
        ReadOnlySpan<char> source,
        Span<char> destination,
        out int charsConsumed,
        out int charsWritten,
        bool isFinalBlock = true
    ) => inner.Encode(source, destination, out charsConsumed, out charsWritten, isFinalBlock);

    public override OperationStatus EncodeUtf8(
        ReadOnlySpan<byte> utf8Source,
        Span<byte> utf8Destination,
        out int bytesConsumed,
        out int bytesWritten,
        bool isFinalBlock = true
    ) => inner.EncodeUtf8(utf8Source, utf8Destination, out bytesConsumed, out bytesWritten, isFinalBlock);
}
