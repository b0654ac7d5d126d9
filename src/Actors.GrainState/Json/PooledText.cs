using System.Buffers;
using System.Globalization;
using System.Text;

namespace Actors.GrainState.Json;

/// <summary>A text in a pooled buffer. A <see cref="StringWriter"/> would allocate twice the size of each state, and for a large one
/// on the heap that only full garbage collections free.</summary>
internal sealed class PooledText() : TextWriter(CultureInfo.InvariantCulture)
{
    private const int CharsMin = 1024;

    private char[] _chars = [];
    private int _length;

    public override Encoding Encoding => Encoding.Unicode;

    /// <summary>The text so far. It is valid until the next call.</summary>
    public ReadOnlySpan<char> Written => _chars.AsSpan(0, _length);

    public override void Write(char value) => Append(1)[0] = value;

    public override void Write(string? value) => Write(value.AsSpan());

    public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

    public override void Write(ReadOnlySpan<char> buffer) => buffer.CopyTo(Append(buffer.Length));

    /// <summary>Empties it, and returns its buffer. Disposing does not, because a converter may dispose the writer that it gets.</summary>
    public void Release()
    {
        Replace([]);
        _length = 0;
    }

    private Span<char> Append(int count)
    {
        if (count > _chars.Length - _length)
        {
            var larger = ArrayPool<char>.Shared.Rent(Math.Max(CharsMin, checked(_length + Math.Max(_length, count))));
            Written.CopyTo(larger);
            Replace(larger);
        }
        _length += count;
        return _chars.AsSpan(_length - count, count);
    }

    private void Replace(char[] chars)
    {
        ArrayPool<char>.Shared.Return(_chars);
        _chars = chars;
    }
}
