using System.Text;
using System.Text.Json;
using Actors.GrainState.Versions;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>What a person gives as the new version of a state.</summary>
/// <param name="name">Where it comes from, for the begin of a message.</param>
/// <param name="bytes">As they were given.</param>
internal sealed class StateInput(string name, byte[] bytes)
{
    /// <summary>Indented and in UTF-16, a state is much larger than as it is stored.</summary>
    public const int SavedBytesMax = 8 * StateLog.StateBytesMax;

    /// <param name="value">JSON, a file or <c>-</c>; null if none is given.</param>
    /// <param name="terminal">Has the standard input.</param>
    /// <exception cref="UsageException">It cannot be read.</exception>
    public static async Task<StateInput> ReadAsync(string? value, Terminal terminal, CancellationToken cancellationToken)
    {
        if (value is not null && Encoding.UTF8.GetBytes(value) is var typed && (JsonBytes.IsJson(typed) || IsBrokenJson(value)))
            return new("The value", typed);
        var name = FileArguments.NameOf(value);
        await using var file = FileArguments.OpenOrPiped(terminal, value, "Give the new state: JSON, a file, or a pipe.");
        using var read = new MemoryStream();
        var part = new byte[64 * 1024];
        try
        {
            while (read.Length <= SavedBytesMax && await file.ReadAsync(part, cancellationToken) is > 0 and var length)
                read.Write(part, 0, length);
        }
        catch (IOException exception)
        {
            throw new UsageException($"{name} cannot be read: {exception.Message}");
        }
        var input = new StateInput(name, read.ToArray());
        return read.Length <= SavedBytesMax ? input : throw input.TooLarge();

        static bool IsBrokenJson(string text) => text.TrimStart() is [] or ['{' or '[' or '"', ..] && !File.Exists(text);
    }

    /// <summary>The bytes to store: JSON as compact UTF-8, and anything else as it is.</summary>
    /// <param name="present">The present version; null if there is none.</param>
    /// <param name="isRaw">Whether to take the bytes as they are in any case.</param>
    /// <exception cref="UsageException">It is empty, too large, or would replace JSON by something else.</exception>
    public byte[] ToStored(ReadOnlyMemory<byte>? present, bool isRaw)
    {
        var stored =
            bytes.Length == 0 ? throw Empty()
            : isRaw ? bytes
            : Interpret(present);
        return stored.Length <= StateLog.StateBytesMax ? stored : throw TooLarge();
    }

    private byte[] Interpret(ReadOnlyMemory<byte>? present)
    {
        var wasJson = present is { } old && JsonBytes.IsJson(old.Span);
        var wasBytes = present is not null && !wasJson;
        // JSON in an encoding that cannot be read must not become a binary state.
        var hasMembers =
            bytes.AsSpan().TrimStart((ReadOnlySpan<byte>)[0, 9, 10, 13, 32, 0xEF, 0xBB, 0xBF, 0xFE, 0xFF]) is [(byte)'{' or (byte)'[', ..];
        try
        {
            var text = SavedText.Decode(bytes);
            if (string.IsNullOrWhiteSpace(text))
                throw Empty();
            var json = JsonBytes.Compact(Encoding.UTF8.GetBytes(text));
            // A few bytes of a binary state may read as a number.
            if (wasBytes && json is not [(byte)'{' or (byte)'[', ..])
                return bytes;
            if (json.AsSpan().StartsWith("{\"grain\":"u8) && IsExported(json))
                throw Refusal("is a line of an export, not the state alone. 'actors state import' takes such lines.");
            return wasJson && JsonBytes.IsSame(present!.Value.Span, json) ? present.Value.ToArray() : json;
        }
        catch (Exception exception) when (exception is JsonException or InvalidDataException)
        {
            if (!wasJson && (wasBytes || !hasMembers))
                return bytes;
            throw Refusal(
                exception is JsonException at
                    ? $"is not JSON: line {at.LineNumber + 1}, column {at.BytePositionInLine + 1}: {JsonBytes.ProblemOf(at)} Correct it, "
                        + "or store these bytes with --raw."
                    : $"{exception.Message} To store these bytes, add --raw."
            );
        }
    }

    private static bool IsExported(ReadOnlySpan<byte> json) => json.IndexOf(",\"storage\":"u8) > 0 && json.IndexOf(",\"etag\":"u8) > 0;

    private UsageException Empty() =>
        Refusal("is empty: what should have written it may have failed. 'actors state clear' clears a state.");

    private UsageException TooLarge() => Refusal("is too large: a state has at most 16 MiB.");

    private UsageException Refusal(string problem) => new($"{name} {problem} Nothing was changed.");
}
