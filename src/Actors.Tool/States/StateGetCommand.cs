using System.Buffers;
using System.CommandLine;
using System.Text;
using Actors.GrainState.Json;
using Actors.Operations;

namespace Actors.Tool;

internal static class StateGetCommand
{
    private const int BytesInLine = 16;

    public static Command Create(DataAccess access)
    {
        var command = new ToolCommand(
            "get",
            "Show the state of a grain, without activating it. A redirected output gets exactly the stored bytes of one state; --json "
                + "prints each state with its ETag, as 'state export' does. Exit code 1 if there is none.",
            "state get cart/ada",
            "state get cart/ada --state items --output cart.json",
            "state get cart/ada --backup /backups/monday"
        );
        var selection = StateSelection.OfOneGrain(command);
        var plain = StateLines.PlainOption();
        command.Add(plain);
        command.AddOutput();
        return access.Stored(command, async (parsed, data, cancellationToken) =>
        {
            var (terminal, typed, search) = (access.Runner.Terminal, selection.QueryOf(parsed), new StateSearch(data, cancellationToken));
            var query = await new NumberKeys(data, cancellationToken).ResolveAsync(typed);
            var (states, asJson) = (await search.FindAsync(query, withBytes: true), access.Runner.AsJson(parsed));
            if (states.Count == 0)
                return await search.MissingAsync(query);
            if (states.Count > 1 && !asJson && !terminal.IsOutputTerminal)
                throw StateSearch.Several(query.Prefix, StateSearch.NamesOf(states));
            if (!asJson && await search.FindNumberWarningAsync(typed.Prefix) is { } warning)
                terminal.Error.WriteLine(warning);
            if (asJson)
                new StateLines(StateLines.OutputOf(terminal), parsed.GetValue(plain), terminal.EscapesJson).Write(states);
            else
                foreach (var state in states)
                    Print(
                        parsed.GetValue(plain) ? AsPlain(state, terminal) : state,
                        terminal,
                        isNamed: terminal.IsOutputTerminal || parsed.GetValue(command.Output!) is not null
                    );
            return states.FirstOrDefault(state => state.Bytes is null) is { } damaged
                ? Answer.Failure(ExitCode.Lost, "damaged", StateLines.DamageOf(damaged))
                : Answer.Printed;
        });
    }

    private static StoredState AsPlain(StoredState state, Terminal terminal)
    {
        if (state.Bytes is { } bytes && PlainJson.Of(bytes) is { } plain)
            return state with { Bytes = plain };
        terminal.Error.WriteLine(VisibleText.InLine($"stored: The {state.Id} is not JSON of up to 1,000 levels, so it has no plain form."));
        return state;
    }

    private static void Print(StoredState state, Terminal terminal, bool isNamed)
    {
        if (state.Bytes is not { } bytes)
            return;
        if (isNamed)
            terminal.Error.WriteLine(VisibleText.InLine($"{state.Id}: {Amounts.Of(state.Size, "byte")}, ETag {state.ETag}"));
        if (!terminal.IsOutputTerminal)
            terminal.OpenRawOutput().Write(JsonBytes.IsJson(bytes.Span) ? terminal.ForOutput(bytes.Span) : bytes.Span);
        else if (JsonBytes.IsJson(bytes.Span))
        {
            var indented = new ArrayBufferWriter<byte>();
            JsonBytes.Write(bytes.Span, indented, indents: true);
            terminal.Output.WriteLine(Encoding.UTF8.GetString(indented.WrittenSpan));
        }
        else
            foreach (var (line, part) in bytes.ToArray().Chunk(BytesInLine).Index())
            {
                var letters = string.Concat(part.Select(each => each is >= 0x20 and < 0x7F ? (char)each : '.'));
                var digits = BitConverter.ToString(part).Replace('-', ' ').ToLowerInvariant();
                terminal.Output.WriteLine($"{line * BytesInLine:x8}  {digits, -3 * BytesInLine} {letters}");
            }
    }
}
