using System.CommandLine;
using Actors.Torture.Registers;

namespace Actors.Client.Commands;

/// <summary>The options of a run.</summary>
internal sealed class TortureOptions
{
    private const int KeysMax = 10_000_000;
    private const int CallersMax = 10_000;

    public Option<TimeSpan?> Duration { get; } =
        new("--duration")
        {
            Description = "How long the run takes: 500ms, 60s, 5m, 2h. [default: 60s]",
            HelpName = "TIME",
            CustomParser = result => Parsers.Duration(result),
        };

    public Option<int> Keys { get; } =
        Count("--keys", "Number of registers in use at a time, about 1 KB of memory each. New ones replace old ones.", 1000, KeysMax);

    public Option<int> Callers { get; } =
        Count(
            "--callers",
            "Number of callers. Each makes one call at a time: some through a fixed node, some through any node that answers.",
            16,
            CallersMax
        );

    public Option<TimeSpan?> Pause { get; } =
        new("--pause")
        {
            Description = "How long each caller waits between two calls, for a light load. By default not at all.",
            HelpName = "TIME",
            CustomParser = result => Parsers.Duration(result),
        };

    public Option<TimeSpan?> KillEvery { get; } =
        new("--kill-every")
        {
            Description =
                "Kill one of --nodes (kill -9), start it again, wait until it answers, then wait for this time; then the next one.",
            HelpName = "TIME",
            CustomParser = result => Parsers.Duration(result),
        };

    public Option<VictimSpec[]> Nodes { get; } =
        new("--nodes")
        {
            Description =
                "The processes that may be killed, and the shell command that starts each again; without a command it is killed once. "
                + "The started processes stay after the run.",
            HelpName = "NAME=PID:COMMAND",
            AllowMultipleArgumentsPerToken = true,
            CustomParser = ClientParsers.Victims,
        };

    public Option<string?> History { get; } =
        new("--history") { Description = "Write all calls to a file, one JSON object a line.", HelpName = "FILE" };

    public Option<int?> Seed { get; } =
        new("--seed")
        {
            Description = "Seed for the callers' random choices. By default a new one for each run.",
            HelpName = "N",
            CustomParser = result => Parsers.Count(result, int.MaxValue),
        };

    public Option<Uri[]> Http { get; } =
        new("--http")
        {
            Description = "Call over HTTP instead: the addresses of the nodes, in the order of --cluster.",
            HelpName = "URL,...",
            CustomParser = ClientParsers.Addresses,
        };

    public Option<string?> Check { get; } =
        new("--check") { Description = "Make no calls; check a recorded history instead.", HelpName = "FILE" };

    public IReadOnlyList<Option> All => [Duration, Keys, Callers, Pause, KillEvery, Nodes, History, Seed, Http, Check];

    private static Option<int> Count(string name, string description, int value, int countMax) =>
        new(name)
        {
            Description = description,
            HelpName = "N",
            DefaultValueFactory = _ => value,
            CustomParser = result => Parsers.Count(result, countMax),
        };
}
