using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;

namespace Actors.Operations;

/// <summary>Changes the layout of JSON. Numbers, escapes and the order of members stay as they are, at any depth.</summary>
internal static class JsonBytes
{
    /// <summary>jq reads no more than 128 levels of objects.</summary>
    private const int PortableDepth = 100;

    private static readonly SearchValues<byte> Begins = SearchValues.Create("{[\"-0123456789tfn \t\r\n"u8);

    /// <summary>A line break, and the deepest indentation.</summary>
    private static readonly byte[] Indentation = [(byte)'\n', .. Enumerable.Repeat((byte)' ', 2 * PortableDepth)];

    /// <summary>Reads JSON that people have edited.</summary>
    public static JsonReaderOptions Edited { get; } =
        new()
        {
            MaxDepth = int.MaxValue,
            AllowTrailingCommas = true,
            CommentHandling = JsonCommentHandling.Skip,
        };

    public static bool IsJson(ReadOnlySpan<byte> bytes) => Check(bytes, isPortable: false);

    /// <summary>Whether it is JSON that other programs read and keep. They end at great depth and at half a surrogate pair, and take
    /// <c>null</c> for a missing value.</summary>
    public static bool IsPortable(ReadOnlySpan<byte> bytes) => Check(bytes, isPortable: true);

    /// <summary>The JSON without white space and comments.</summary>
    /// <exception cref="JsonException">It is none.</exception>
    public static byte[] Compact(ReadOnlySpan<byte> json)
    {
        var output = new ArrayBufferWriter<byte>(json.Length + 1);
        Write(json, output, indents: false);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>Whether the bytes are this compact JSON, but for their white space, and the escapes of <see cref="ToAscii"/>.</summary>
    public static bool IsSame(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> compact) =>
        IsJson(bytes) && ToAscii(compact).SequenceEqual(ToAscii(Compact(bytes)));

    /// <summary>The same JSON with an escape for each character outside ASCII, so that every code page reads it alike.</summary>
    public static ReadOnlySpan<byte> ToAscii(ReadOnlySpan<byte> json)
    {
        if (Ascii.IsValid(json))
            return json;
        var escaped = new StringBuilder(json.Length);
        foreach (var c in Encoding.UTF8.GetString(json))
            _ = char.IsAscii(c) ? escaped.Append(c) : escaped.Append(CultureInfo.InvariantCulture, $"\\u{(int)c:x4}");
        return Encoding.ASCII.GetBytes(escaped.ToString());
    }

    /// <exception cref="JsonException">It is no JSON.</exception>
    public static void Write(ReadOnlySpan<byte> json, IBufferWriter<byte> output, bool indents, int indentsMax = PortableDepth)
    {
        var reader = new Utf8JsonReader(json, Edited);
        for (var before = JsonTokenType.None; reader.Read(); before = reader.TokenType)
        {
            var isFirst = before is JsonTokenType.StartObject or JsonTokenType.StartArray;
            var isEnd = reader.TokenType is JsonTokenType.EndObject or JsonTokenType.EndArray;
            if (before is JsonTokenType.PropertyName)
                output.Write(indents ? ": "u8 : ":"u8);
            else if (before is not JsonTokenType.None)
            {
                if (!isFirst && !isEnd)
                    output.Write(","u8);
                if (indents && !(isFirst && isEnd))
                    output.Write(Indentation.AsSpan(0, 1 + (2 * Math.Min(reader.CurrentDepth, indentsMax))));
            }
            var quotes = reader.TokenType is JsonTokenType.String or JsonTokenType.PropertyName ? 2 : 0;
            output.Write(json.Slice((int)reader.TokenStartIndex, reader.ValueSpan.Length + quotes));
        }
    }

    /// <summary>What is wrong, without the place, which counts from 0, and without advice for programmers.</summary>
    public static string ProblemOf(JsonException exception) =>
        exception.Message.Split([" LineNumber:", " Change the reader options"], StringSplitOptions.None)[0];

    private static bool Check(ReadOnlySpan<byte> bytes, bool isPortable)
    {
        // An exception for each binary state would make an export slow.
        if (bytes.IsEmpty || !Begins.Contains(bytes[0]) || bytes.ContainsAnyInRange((byte)0, (byte)8) || !Utf8.IsValid(bytes))
            return false;
        var reader = new Utf8JsonReader(bytes, new JsonReaderOptions { MaxDepth = isPortable ? PortableDepth : int.MaxValue });
        try
        {
            while (reader.Read())
                if (isPortable && reader.ValueIsEscaped)
                    _ = reader.GetString();
            return !isPortable || !bytes.Trim(" \t\r\n"u8).SequenceEqual("null"u8);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return false;
        }
    }
}
