using System.CommandLine;

namespace Actors.Tool;

internal static class MapGetCommand
{
    public static Command Create(MapHandler handle)
    {
        var key = MapCommand.Key();
        var command = new ToolCommand(
            "get",
            "Show the value of a key. Exit code 1 if the key does not exist.",
            "kv get config",
            "kv get config --json"
        )
        {
            key,
        };
        handle(command, async (parsed, open, cancellationToken) =>
        {
            var name = parsed.GetRequiredValue(key);
            await using var map = await open();
            return await map.FindAsync(name, cancellationToken) is { } item
                ? Answer.Line(ExitCode.Done, item, MapAnswer.TextOf(item))
                : MapAnswer.Missing(name);
        });
        return command;
    }
}
