using System.CommandLine;
using System.Text;
using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Tool;

internal static class StateExportCommand
{
    public static Command Create(DataAccess access)
    {
        var command = new ToolCommand(
            "export",
            "Export states as JSON Lines, for jq, DuckDB and 'state import'. JSON is in 'value', other bytes are in 'valueBase64'. An "
                + "export of the cluster is not a snapshot; one of a backup is. Exit code 1, after all other states, if one is damaged.",
            "state export --output states.jsonl",
            "state export cart --plain | jq .plain",
            "state export cart/ada --exact --backup /backups/monday | actors state import --overwrite --bring-back"
        );
        var selection = StateSelection.OfManyGrains(command);
        var output = ToolCommand.NewOutput();
        var plain = StateLines.PlainOption();
        command.Add(plain);
        command.Add(output);
        command.EndsWithReader = parsed => parsed.GetValue(output) is null or FileArguments.Standard;
        return access.Stored(command, async (parsed, data, cancellationToken) =>
        {
            var (terminal, isShown) = (access.Runner.Terminal, !access.Runner.AsJson(parsed));
            var query = await new NumberKeys(data, cancellationToken).ResolveAsync(selection.QueryOf(parsed));
            var file = command.EndsWithReader(parsed) ? null : parsed.GetValue(output);
            var isEscaped = file is null && terminal.EscapesJson;
            var export = new Export(data.Of(query, withBytes: true), terminal.Error, parsed.GetValue(plain), isEscaped);
            if (file is null)
                await export.PipeAsync(
                    StateLines.OutputOf(terminal),
                    ProgressLine.NowAndThen(terminal.ErrorConsole, isShown),
                    cancellationToken
                );
            else
                await ProgressLine.ShowAsync(terminal.ErrorConsole, isShown, "Exporting.", tell =>
                    FileArguments.WriteAsync(terminal, file, stream => export.WriteAsync(stream.Write, tell, cancellationToken))
                );
            if (export.Nameless > 0)
                terminal.Error.WriteLine(Pages.NamelessLine(export.Nameless));
            if (export is { States: 0, Damaged: 0 } && isShown)
                terminal.Error.WriteLine($"empty: {await WhyEmptyAsync(data, query, file, cancellationToken)}");
            var (exitCode, line) = (export.Damaged == 0 ? ExitCode.Done : ExitCode.Lost, $"exported: {export}");
            // The standard output has only states.
            return file is null
                ? new Answer(exitCode, null, shown => shown.Error.WriteLine(line))
                : Answer.Line(
                    exitCode,
                    new
                    {
                        File = file,
                        export.States,
                        export.Bytes,
                        export.Damaged,
                        export.Nameless,
                    },
                    line
                );
        });
    }

    /// <summary>The name of a file may have been typed in the place of the grains.</summary>
    private static async Task<string> WhyEmptyAsync(IStoredData data, StateQuery query, string? file, CancellationToken token) =>
        await new StateSearch(data, token).WhyEmptyAsync(query)
        + (file is null && query.Prefix.Contains('.') ? " To export to a file, write --output FILE." : "");

    /// <param name="source">The states.</param>
    /// <param name="error">Gets the names of damaged ones.</param>
    private sealed class Export(PageSource<StoredState> source, TextWriter error, bool isPlain, bool isEscaped)
    {
        public long States { get; private set; }

        public long Bytes { get; private set; }

        public long Damaged { get; private set; }

        public long Nameless { get; private set; }

        /// <returns>The number of states.</returns>
        public async Task<long> WriteAsync(Action<ReadOnlySpan<byte>> write, Action<string> tell, CancellationToken cancellationToken)
        {
            var lines = new StateLines(
                bytes =>
                {
                    write(bytes);
                    Bytes += bytes.Length;
                },
                isPlain,
                isEscaped
            );
            await foreach (var page in source.ReadAsync(null, long.MaxValue, Paging.LimitMax, cancellationToken))
            {
                lines.Write(page.Items);
                var damaged = page.Items.Where(state => state.Bytes is null).ToList();
                damaged.ForEach(state => error.WriteLine($"damaged: {StateLines.DamageOf(state)}"));
                (States, Damaged, Nameless) = (
                    States + page.Items.Count - damaged.Count,
                    Damaged + damaged.Count,
                    Nameless + page.Nameless
                );
                tell($"Exported {this} so far.");
            }
            return States;
        }

        /// <summary>A reader cannot see that an export has failed on its way. So a last line says it, which an import refuses.</summary>
        public async Task PipeAsync(Action<ReadOnlySpan<byte>> write, Action<string> tell, CancellationToken cancellationToken)
        {
            try
            {
                await WriteAsync(write, tell, cancellationToken);
            }
            catch (Exception exception) when (States > 0 && exception is not UnwritableException)
            {
                write(Encoding.UTF8.GetBytes($"{JsonText.Of(new { Error = "incomplete", exception.Message })}\n"));
                throw;
            }
        }

        public override string ToString() =>
            $"{Amounts.Of(States, "state")}, {Amounts.OfBytes(Bytes)}"
            + (Damaged > 0 ? $", without {Amounts.Of(Damaged, "damaged state")}" : "");
    }
}
