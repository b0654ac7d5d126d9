using System.Buffers;
using System.CommandLine;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Actors.GrainState.Json;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>
/// Writes states as JSON Lines. JSON is in <c>value</c>, without white space. The stored bytes are in <c>valueBase64</c> if they are
/// anything else than that, or have numbers that programs round.
/// </summary>
/// <param name="write">Gets whole lines.</param>
/// <param name="isPlain">Whether a state that has a plain form gets <c>plain</c> instead, which no import takes.</param>
/// <param name="isEscaped">Whether <paramref name="write"/> escapes what is not ASCII, which changes the bytes of a value.</param>
internal sealed class StateLines(Action<ReadOnlySpan<byte>> write, bool isPlain = false, bool isEscaped = false)
{
    private const int PartBytes = 64 * 1024;

    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly ArrayBufferWriter<byte> _lines = new(),
        _value = new();

    public static Option<bool> PlainOption() =>
        new("--plain")
        {
            Description = "Plain JSON for queries, without $id, $ref and $values. A line has it in 'plain', and cannot be imported.",
        };

    /// <summary>Writes to the standard output: the bytes if it is redirected, and else text that cannot control the terminal.</summary>
    public static Action<ReadOnlySpan<byte>> OutputOf(Terminal terminal)
    {
        if (terminal.IsOutputTerminal)
            return lines => terminal.Output.Write(Encoding.UTF8.GetString(lines));
        var output = terminal.OpenRawOutput();
        return lines => output.Write(terminal.ForOutput(lines));
    }

    /// <summary>What to say of a state whose bytes are missing.</summary>
    public static string DamageOf(StoredState state) =>
        $"The {state.Id} is damaged: its bytes cannot be read. 'actors state set' replaces it, for example from a backup.";

    /// <summary>Writes the states that are not damaged.</summary>
    public void Write(IEnumerable<StoredState> states)
    {
        using var json = new Utf8JsonWriter(_lines, Options);
        foreach (var state in states)
        {
            if (state.Bytes is not { } bytes)
                continue;
            Write(json, state, bytes.Span);
            json.Flush();
            json.Reset();
            _lines.Write("\n"u8);
            if (_lines.WrittenCount >= PartBytes)
                Flush();
        }
        Flush();
    }

    private void Write(Utf8JsonWriter json, StoredState state, ReadOnlySpan<byte> bytes)
    {
        json.WriteStartObject();
        json.WriteString("grain"u8, state.Id.Grain.ToString());
        json.WriteString("state"u8, state.Id.State);
        json.WriteString("storage"u8, state.Id.Storage);
        json.WriteString("etag"u8, state.ETag);
        json.WriteNumber("size"u8, state.Size);
        _value.ResetWrittenCount();
        if (isPlain && PlainJson.Of(state.Bytes!.Value) is { } plain)
        {
            JsonBytes.Write(plain, _value, indents: false);
            json.WritePropertyName("plain"u8);
            json.WriteRawValue(_value.WrittenSpan, skipInputValidation: true);
        }
        else
            WriteStored(json, bytes);
        json.WriteEndObject();
    }

    private void WriteStored(Utf8JsonWriter json, ReadOnlySpan<byte> bytes)
    {
        if (JsonBytes.IsPortable(bytes))
        {
            JsonBytes.Write(bytes, _value, indents: false);
            json.WritePropertyName("value"u8);
            json.WriteRawValue(_value.WrittenSpan, skipInputValidation: true);
        }
        var isChanged = _value.WrittenCount != bytes.Length || (isEscaped && !Ascii.IsValid(bytes));
        if (bytes.IsEmpty || isChanged || RoundedNumbers.WouldRound(bytes))
            json.WriteBase64String("valueBase64"u8, bytes);
    }

    private void Flush()
    {
        write(_lines.WrittenSpan);
        _lines.ResetWrittenCount();
    }
}
