using System.CommandLine;
using Actors.Log.KeyValues;

namespace Actors.Tool;

/// <summary>Runs a command whose body asks the map.</summary>
/// <param name="body">Gets what was typed, and opens the map when it needs it.</param>
internal delegate void MapHandler(Command command, Func<ParseResult, Func<Task<IMapAccess>>, CancellationToken, Task<Answer>> body);

internal static class MapCommand
{
    /// <summary>What to do after a change with an unknown outcome.</summary>
    public const string Advice = "The change may still take effect: check with 'kv get' before you retry.";

    /// <param name="handle">Gives them their bodies.</param>
    public static Command Create(Runner runner, MapHandler handle) =>
        new ToolCommand("kv", "A key-value map with compare-and-set.")
        {
            MapGetCommand.Create(handle),
            MapSetCommand.Create(runner, handle),
            MapDeleteCommand.Create(handle),
            MapListCommand.Create(handle),
            MapWatchCommand.Create(runner, handle),
            MapExportCommand.Create(handle),
            MapImportCommand.Create(runner, handle),
        };

    public static Argument<string> Key() =>
        new("KEY") { Description = "1 to 512 characters.", CustomParser = result => Parsers.Name(result, KeyValueMap.KeyMax)! };

    public static Argument<string> Prefix() =>
        new("PREFIX")
        {
            Description = "The key prefix. Default: all keys.",
            DefaultValueFactory = _ => "",
            CustomParser = result => Parsers.Name(result, KeyValueMap.KeyMax)!,
        };

    public static Option<long?> IfVersion() =>
        new("--if-version")
        {
            Description = "Only if the value has this version.",
            HelpName = "VERSION",
            CustomParser = result => Parsers.Number(result),
        };
}
