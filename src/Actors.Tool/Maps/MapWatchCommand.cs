using System.CommandLine;
using Actors.Log.KeyValues;

namespace Actors.Tool;

internal static class MapWatchCommand
{
    public static Command Create(Runner runner, MapHandler handle)
    {
        var prefix = MapCommand.Prefix();
        var after = new Option<long?>("--after")
        {
            Description = "Start after this version, the 'after' of an earlier JSON line. Default: start with the current items.",
            HelpName = "VERSION",
            CustomParser = result => Parsers.Number(result),
        };
        var command = new ToolCommand(
            "watch",
            "Show the items with a key prefix, and then each change until interrupted. Fails over if the node dies.",
            "kv watch config/",
            "kv watch --after 57 --json"
        )
        {
            prefix,
            after,
        };
        command.EndsWithReader = _ => true;
        handle(command, async (parsed, open, cancellationToken) =>
        {
            var (terminal, asJson) = (runner.Terminal, runner.AsJson(parsed));
            try
            {
                await using var map = await open();
                await map.WatchAsync(
                    parsed.GetRequiredValue(prefix),
                    parsed.GetValue(after),
                    change => terminal.Output.WriteLine(asJson ? terminal.JsonOf(change) : $"{WordOf(change.Kind)} {LineOf(change)}"),
                    cancellationToken
                );
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                // It was interrupted, which is how it ends.
            }
            return Answer.Printed;
        });
        return command;
    }

    private static string LineOf(Operations.MapChange change) =>
        change.Kind is KeyValueChangeKind.Present or KeyValueChangeKind.Set ? MapAnswer.LineOf(change) : change.Key;

    /// <summary>All are as long, so that the keys stand below each other.</summary>
    private static string WordOf(KeyValueChangeKind kind) =>
        $"{kind}".ToLowerInvariant().PadRight(nameof(KeyValueChangeKind.Present).Length);
}
