using System.CommandLine;

namespace Actors.Tool;

internal static class MapExportCommand
{
    public static Command Create(MapHandler handle)
    {
        var prefix = MapCommand.Prefix();
        var command = new ToolCommand(
            "export",
            "Export all items, or those with a key prefix, as JSON for 'kv import'.",
            "kv export --output map.json",
            "kv export config/ > config.json"
        )
        {
            prefix,
        };
        command.AddOutput();
        command.EndsWithReader = _ => true;
        handle(command, async (parsed, open, cancellationToken) =>
        {
            await using var map = await open();
            // A version has no meaning elsewhere.
            var items = (await map.ListAsync(parsed.GetRequiredValue(prefix), cancellationToken)).Items.Select(item =>
                item with
                {
                    Version = null,
                }
            );
            return new Answer(ExitCode.Done, new { Items = items }, terminal =>
            {
                terminal.Output.Write("{\"items\":[");
                var before = "\n";
                // An item is a line, so that a comparison of two files shows what has changed.
                foreach (var item in items)
                {
                    terminal.Output.Write($"{before}  {terminal.JsonOf(item)}");
                    before = ",\n";
                }
                terminal.Output.Write("\n]}\n");
                // The name of a file may have been typed in its place.
                if (!items.Any() && parsed.GetRequiredValue(prefix) is { Length: > 0 } begin)
                    terminal.Error.WriteLine($"empty: No key begins with '{begin}'. To export to a file, write --output FILE.");
            });
        });
        return command;
    }
}
