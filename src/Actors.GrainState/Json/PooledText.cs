using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Actors.GrainState.Json;

/// <summary>A text in pooled buffers. A <see cref="StringWriter"/> would allocate twice the size of each state, and for a large one
/// on the heap that only full garbage collections free. A large text is kept as pieces of UTF-8, because the pool keeps a buffer of
/// each size for each thread.</summary>
/// <param name="turn">Is taken when the text turns out to be large.</param>
internal sealed partial class PooledText(EncodingTurn? turn) : TextWriter(CultureInfo.InvariantCulture)
{
    private const int CharsMin = 1024,
        CharsMax = 512 * 1024;

    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private List<ArraySegment<byte>>? _pieces;
    private char[] _chars = [];
    private int _length;

    public override Encoding Encoding => Encoding.Unicode;

    public override void Write(char value)
    {
        if (_length == _chars.Length)
            MakeRoom(1);
        _chars[_length++] = value;
    }

    public override void Write(string? value) => Write(value.AsSpan());

    public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

    public override void Write(ReadOnlySpan<char> buffer)
    {
        while (_chars.Length - _length is var room && buffer.Length > room)
        {
            buffer[..room].CopyTo(_chars.AsSpan(_length));
            _length += room;
            buffer = buffer[room..];
            MakeRoom(buffer.Length);
        }
        buffer.CopyTo(_chars.AsSpan(_length));
        _length += buffer.Length;
    }

    /// <summary>Ends the text, and returns its buffers. Disposing does not, because a converter may dispose the writer that it
    /// gets.</summary>
    public byte[] ToUtf8()
    {
        var last = Encodable(_chars.AsSpan(0, _length), out var size);
        var bytes = GC.AllocateUninitializedArray<byte>(checked(size + (_pieces?.Sum(piece => piece.Count) ?? 0)));
        Strict.GetBytes(last, bytes.AsSpan(^size));
        for (var (index, at) = (0, 0); index < _pieces?.Count; at += _pieces[index++].Count)
        {
            _pieces[index].CopyTo(bytes, at);
            ArrayPool<byte>.Shared.Return(_pieces[index].Array!);
        }
        Replace([]);
        (_pieces, _length) = (null, 0);
        return bytes;
    }

    private void MakeRoom(int count)
    {
        if (_chars.Length < CharsMax)
        {
            var larger = ArrayPool<char>.Shared.Rent((int)Math.Clamp((long)_length + Math.Max(_length, count), CharsMin, CharsMax));
            _chars.AsSpan(0, _length).CopyTo(larger);
            Replace(larger);
            return;
        }
        turn?.Take();
        // A surrogate pair must not be split.
        var left = char.IsHighSurrogate(_chars[^1]) ? 1 : 0;
        var text = Encodable(_chars.AsSpan(..^left), out var size);
        var piece = ArrayPool<byte>.Shared.Rent(size);
        (_pieces ??= []).Add(new(piece, 0, Strict.GetBytes(text, piece)));
        (_chars[0], _length) = (_chars[^1], left);
    }

    /// <summary>Half a surrogate pair, as of a text that was cut inside an emoji, has no form in UTF-8 and is escaped.</summary>
    private static ReadOnlySpan<char> Encodable(ReadOnlySpan<char> text, out int bytes)
    {
        try
        {
            bytes = Strict.GetByteCount(text);
            return text;
        }
        catch (EncoderFallbackException)
        {
            var escaped = HalfPair().Replace(text.ToString(), half => $"\\u{(int)half.Value[0]:x4}");
            bytes = Strict.GetByteCount(escaped);
            return escaped;
        }
    }

    private void Replace(char[] chars)
    {
        ArrayPool<char>.Shared.Return(_chars);
        _chars = chars;
    }

    [GeneratedRegex(@"[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]")]
    private static partial Regex HalfPair();
}
