using System.Globalization;
using Actors.Bench.Results;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.States;

/// <summary>Lists and an export as a table, with what they may cost.</summary>
internal static class StatesTable
{
    private const double FirstPageMsMax = 100,
        ExportPerSecondMin = 50_000,
        MiBMax = 200e6 / (1024 * 1024),
        P99OfQuiet = 2;

    public static void Write(StatesResult result, TextWriter output) =>
        Tables.Write(Tables.Create([.. Figures(result), "target", "reached"], Rows(result)), output);

    /// <summary>The headings of name and number.</summary>
    public static string[] Figures(StatesResult result) =>
        [string.Create(CultureInfo.InvariantCulture, $"{result.States:N0} states"), "measured"];

    /// <summary>Name, number, target, and whether it is reached.</summary>
    public static IReadOnlyList<string[]> Rows(StatesResult result) =>
        [
            Row("slowest first page, ms", result.FirstPageMs, 1, FirstPageMsMax, atLeast: false),
            ["first answer of `actors usage`, ms", Number(result.UsageMs, 0), "", ""],
            ["estimated number of states", Number(result.UsageStates, 0), "", ""],
            Row("export, states/s", result.ExportPerSecond, 0, ExportPerSecondMin, atLeast: true),
            Row("memory of the tool, MiB", result.ToolMiB, 0, MiBMax, atLeast: false),
            ["memory of a node before, MiB", Number(result.NodeBeforeMiB, 0), "", ""],
            Row("extra memory in an export, MiB", result.NodeMiB - result.NodeBeforeMiB, 0, MiBMax, atLeast: false),
            ["p99 of 16 callers, ms", Number(result.QuietP99Ms, 1), "", ""],
            Row("p99 during an export, ms", result.ExportP99Ms, 1, P99OfQuiet * result.QuietP99Ms, atLeast: false),
            ["list with a node down, states/s", Number(result.DownPerSecond, 0), "", ""],
            ["the same list again, states/s", Number(result.DownAgainPerSecond, 0), "", ""],
        ];
}
