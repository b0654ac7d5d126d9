using System.Text.Json;
using Actors.GrainState.Json;
using Actors.GrainState.Versions;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>A state of a file that is imported: see <see cref="StateLines"/>.</summary>
/// <param name="Line">Where it begins in the file.</param>
/// <param name="Id">Which state it is.</param>
/// <param name="ETag">The version that it may replace; null for none.</param>
/// <param name="Bytes">As it is to be stored.</param>
/// <param name="Step">What the import does with it, once that is known.</param>
internal sealed record ImportedState(long Line, GrainStateId Id, string? ETag, byte[] Bytes, ImportStep Step = default)
{
    private const string NoValue =
        "The line has neither 'value' nor 'valueBase64'. An import clears no state, and takes no export with --plain.";

    private static readonly string[] Texts = ["grain", "state", "storage", "etag", "valueBase64", "error", "message"];

    /// <summary>Whether it has got back digits that a program had rounded.</summary>
    public bool WasRounded { get; init; }

    /// <summary>Reads an object. It ignores unknown members, and null, which a table has for a missing one.</summary>
    /// <exception cref="InvalidDataException">It is no state.</exception>
    public static ImportedState Parse(long line, ReadOnlySpan<byte> json)
    {
        var (texts, value) = MembersOf(json);
        if (!texts.TryGetValue("grain", out var grain))
            throw new InvalidDataException(
                texts.ContainsKey("error")
                    ? $"The export has failed, so states are missing: {texts.GetValueOrDefault("message")}"
                    : "The line has no 'grain': it must be as 'state export' writes it. 'actors state set' takes a state alone."
            );
        if (grain.IndexOf('/') <= 0)
            throw new InvalidDataException($"'{grain}' is not a grain id: write TYPE/KEY, as in cart/ada.");
        if (!texts.TryGetValue("state", out var state))
            throw new InvalidDataException("The line has no 'state', the name of the state.");
        var id = new GrainStateId(GrainId.Parse(grain), state);
        if (texts.TryGetValue("storage", out var storage))
            id = id with { Storage = storage };
        var (bytes, wasRounded) = BytesOf(value, texts.GetValueOrDefault("valueBase64"));
        // In a line as an export has written it, such keys are data.
        if (!(json.StartsWith("{\"grain\":"u8) && json.IndexOf(",\"size\":"u8) > 0) && EditedJson.ProblemOf(bytes) is { } misread)
            throw new InvalidDataException(misread);
        return bytes.Length <= StateLog.StateBytesMax
            ? new(line, id, texts.GetValueOrDefault("etag"), bytes) { WasRounded = wasRounded }
            : throw new InvalidDataException("The value is too large: a state has at most 16 MiB.");
    }

    public static ImportedState Read(BinaryReader spool) =>
        new(
            spool.ReadInt64(),
            new(GrainId.Parse(spool.ReadString()), spool.ReadString(), spool.ReadString()),
            spool.ReadString() is { Length: > 0 } etag ? etag : null,
            spool.ReadBytes(spool.ReadInt32()),
            (ImportStep)spool.ReadByte()
        )
        {
            WasRounded = spool.ReadBoolean(),
        };

    public static void Write(BinaryWriter spool, ImportedState state)
    {
        spool.Write(state.Line);
        spool.Write(state.Id.Grain.ToString());
        spool.Write(state.Id.State);
        spool.Write(state.Id.Storage);
        spool.Write(state.ETag ?? "");
        spool.Write(state.Bytes.Length);
        spool.Write(state.Bytes);
        spool.Write((byte)state.Step);
        spool.Write(state.WasRounded);
    }

    /// <summary>If a line has both, the bytes have the white space and the digits that the value may lack. They count until the value is
    /// edited.</summary>
    private static (byte[] Bytes, bool WasRounded) BytesOf(byte[]? value, string? base64)
    {
        if (base64 is null)
            return (value ?? throw new InvalidDataException(NoValue), false);
        try
        {
            var bytes = Convert.FromBase64String(base64);
            return value is null || JsonBytes.IsSame(bytes, value) ? (bytes, false)
                : JsonBytes.IsJson(bytes) && RoundedNumbers.Restore(bytes, value) is { } exact ? (exact, true)
                : (value, false);
        }
        catch (FormatException exception)
        {
            throw new InvalidDataException("The line's 'valueBase64' is not base64.", exception);
        }
    }

    private static (Dictionary<string, string> Texts, byte[]? Value) MembersOf(ReadOnlySpan<byte> json)
    {
        var (texts, value) = (new Dictionary<string, string>(), (byte[]?)null);
        var reader = new Utf8JsonReader(json, JsonBytes.Edited);
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = TextOf(ref reader, "name of a member");
            reader.Read();
            var (kind, start) = (reader.TokenType, (int)reader.TokenStartIndex);
            reader.Skip();
            if (kind == JsonTokenType.Null)
                continue;
            if (name.Equals("value", StringComparison.OrdinalIgnoreCase))
                value = value is null ? JsonBytes.Compact(json[start..(int)reader.BytesConsumed]) : throw Twice(name);
            else if (Array.Find(Texts, text => text.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } known)
                if (!texts.TryAdd(known, TextOf(ref reader, $"'{name}'")))
                    throw Twice(name);
        }
        return (texts, value);

        static InvalidDataException Twice(string name) => new($"The line has '{name}' twice.");
    }

    private static string TextOf(ref Utf8JsonReader reader, string what)
    {
        try
        {
            return reader.GetString()!;
        }
        catch (InvalidOperationException exception)
        {
            throw new InvalidDataException($"The {what} must be text in quotes, without half a surrogate pair.", exception);
        }
    }
}

/// <summary>What an import does with a state that differs from the stored one.</summary>
internal enum ImportStep
{
    /// <summary>None is stored.</summary>
    Create,

    /// <summary>The stored version is the one that was exported.</summary>
    Replace,

    /// <summary>It replaces another version than the one that was exported.</summary>
    Overwrite,

    /// <summary>It leaves such a version, or leaves absent what may have been cleared since the export.</summary>
    Leave,
}
