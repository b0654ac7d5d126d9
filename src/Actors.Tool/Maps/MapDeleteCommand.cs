using System.CommandLine;

namespace Actors.Tool;

internal static class MapDeleteCommand
{
    public static Command Create(MapHandler handle)
    {
        var key = MapCommand.Key();
        var ifVersion = MapCommand.IfVersion();
        var command = new ToolCommand(
            "delete",
            "Delete a key. Exit code 1 if the key does not exist or the condition fails.",
            "kv delete config",
            "kv delete config --if-version 2"
        )
        {
            key,
            ifVersion,
        };
        command.Advice = MapCommand.Advice;
        handle(command, async (parsed, open, cancellationToken) =>
        {
            var name = parsed.GetRequiredValue(key);
            await using var map = await open();
            var result = await map.RemoveAsync(name, parsed.GetValue(ifVersion), cancellationToken);
            return result is { Done: true, Existed: false } ? MapAnswer.Missing(name) : MapAnswer.Of(name, result, "deleted");
        });
        return command;
    }
}
