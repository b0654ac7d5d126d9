using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Reads the JSON objects of a file one by one: each in a line, indented, or in an array, in any encoding of
/// <see cref="SavedText"/>. It holds little more than one of them in memory.</summary>
internal sealed class JsonEntries
{
    private byte[] _buffer = new byte[256 * 1024];
    private int _start,
        _end;
    private long _line = 1;
    private bool _isAtEnd,
        _isInArray;

    private JsonEntries() { }

    /// <returns>Each object as UTF-8, valid until the next one, and the line in which it begins.</returns>
    /// <exception cref="InvalidDataException">The file has something else. The message goes on from its name.</exception>
    public static async IAsyncEnumerable<(long Line, ReadOnlyMemory<byte> Json)> ReadAsync(
        Stream file,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var pipe = PipeReader.Create(file, new(bufferSize: 64 * 1024, leaveOpen: true));
        var begin = (await pipe.ReadAtLeastAsync(4, cancellationToken)).Buffer;
        var encoding = SavedText.EncodingOf(begin.Slice(0, Math.Min(4, begin.Length)).ToArray());
        pipe.AdvanceTo(begin.Start);
        await using var utf8 =
            encoding is UTF8Encoding ? pipe.AsStream() : Encoding.CreateTranscodingStream(pipe.AsStream(), encoding, Encoding.UTF8);
        var entries = new JsonEntries();
        do
        {
            await entries.FillAsync(utf8, encoding, cancellationToken);
            while (entries.Take() is { } entry)
                yield return entry;
        } while (!entries._isAtEnd);
        if (entries._isInArray)
            throw new InvalidDataException("ends before its array does: the file is truncated.");
    }

    private async Task FillAsync(Stream utf8, Encoding saved, CancellationToken cancellationToken)
    {
        var rest = _buffer.AsMemory(_start.._end);
        if (rest.Length >= StateInput.SavedBytesMax)
            throw new InvalidDataException($"has an object without end, or far larger than a state, in line {_line}.");
        if (rest.Length == _buffer.Length)
            _buffer = new byte[2 * _buffer.Length];
        rest.CopyTo(_buffer);
        var room = _buffer.AsMemory(rest.Length);
        try
        {
            var read = await utf8.ReadAtLeastAsync(room, room.Length, throwOnEndOfStream: false, cancellationToken);
            (_start, _end, _isAtEnd) = (0, rest.Length + read, read < room.Length);
        }
        catch (DecoderFallbackException exception)
        {
            throw SavedText.Refusal(saved, "throughout", exception);
        }
        if (_buffer.AsSpan(0, _end).IndexOf((byte)0) is >= 0 and var zero)
            throw SavedText.Refusal(saved, $"in line {_line + _buffer.AsSpan(0, zero).Count((byte)'\n')}");
    }

    /// <summary>The next object; null if the buffer does not have all of it.</summary>
    private (long Line, ReadOnlyMemory<byte> Json)? Take()
    {
        while (_end - _start >= (_isAtEnd ? 1 : 3))
        {
            var rest = _buffer.AsSpan(_start.._end);
            switch (rest)
            {
                case [(byte)'{', ..]:
                    return LengthOfObject(rest) is { } length ? (_line, Pass(length)) : null;
                // Files that were joined have several byte order marks, and DOS ends a file with Ctrl-Z.
                case [0xEF, 0xBB, 0xBF, ..]:
                    Pass(3);
                    break;
                case [(byte)' ' or (byte)'\t' or (byte)'\r' or (byte)'\n' or (byte)',' or 0x1A, ..]:
                    Pass(1);
                    break;
                case [(byte)'[' or (byte)']', ..] when _isInArray == (rest[0] == ']'):
                    _isInArray = !_isInArray;
                    Pass(1);
                    break;
                case [(byte)'/', (byte)'/', ..] or [(byte)'#', ..]:
                    var end = rest.IndexOf((byte)'\n');
                    if (end < 0 && !_isAtEnd)
                        return null;
                    Pass(end < 0 ? rest.Length : end);
                    break;
                default:
                    throw new InvalidDataException(
                        $"has something else than a JSON object in line {_line}: it must be as 'state export' writes it."
                    );
            }
        }
        return null;
    }

    private int? LengthOfObject(ReadOnlySpan<byte> rest)
    {
        var reader = new Utf8JsonReader(rest, isFinalBlock: false, new JsonReaderState(JsonBytes.Edited));
        try
        {
            if (!reader.Read() || !reader.TrySkip())
                return _isAtEnd
                    ? throw new InvalidDataException($"ends within the object that begins in line {_line}: the file is truncated.")
                    : null;
        }
        catch (JsonException exception)
        {
            var begin = exception.LineNumber > 0 ? $", in the object that begins in line {_line}" : "";
            throw new InvalidDataException(
                $"is not JSON in line {_line + exception.LineNumber}{begin}: {JsonBytes.ProblemOf(exception)}",
                exception
            );
        }
        return Utf8.IsValid(rest[..(int)reader.BytesConsumed])
            ? (int)reader.BytesConsumed
            : throw SavedText.Refusal(Encoding.UTF8, $"in the object that begins in line {_line}");
    }

    private ReadOnlyMemory<byte> Pass(int length)
    {
        var passed = _buffer.AsMemory(_start, length);
        (_start, _line) = (_start + length, _line + passed.Span.Count((byte)'\n'));
        return passed;
    }
}
