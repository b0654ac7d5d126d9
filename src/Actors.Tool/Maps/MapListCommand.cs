using System.CommandLine;

namespace Actors.Tool;

internal static class MapListCommand
{
    public static Command Create(MapHandler handle)
    {
        var prefix = MapCommand.Prefix();
        var command = new ToolCommand(
            "list",
            "List all items, or those with a key prefix, as a consistent snapshot.",
            "kv list",
            "kv list config/ --json"
        )
        {
            prefix,
        };
        command.EndsWithReader = _ => true;
        handle(command, async (parsed, open, cancellationToken) =>
        {
            await using var map = await open();
            var list = await map.ListAsync(parsed.GetRequiredValue(prefix), cancellationToken);
            return new Answer(ExitCode.Done, list, terminal =>
            {
                foreach (var item in list.Items)
                    terminal.Output.WriteLine(MapAnswer.LineOf(item));
                if (!list.Items.Any())
                    terminal.Error.WriteLine("empty: There is no such key. 'kv set' sets one.");
            });
        });
        return command;
    }
}
