using System.Text.Json;
using Actors.Bench.Activations;
using Actors.Bench.Application;
using Actors.Bench.Background;
using Actors.Bench.Backups;
using Actors.Bench.Cold;
using Actors.Bench.Feeds;
using Actors.Bench.Growth;
using Actors.Bench.Heavy;
using Actors.Bench.Overload;
using Actors.Bench.Places;
using Actors.Bench.Reminders;
using Actors.Bench.Results;
using Actors.Bench.Scale;
using Actors.Bench.Starts;
using Actors.Bench.States;
using Actors.Bench.Storage;
using Actors.Bench.Streams;
using Actors.Bench.Tls;

namespace Actors.Bench.Pages;

/// <summary>A measured section of docs/benchmarks.md.</summary>
/// <param name="Name">Its name in the page, and that of the file with its results.</param>
/// <param name="Arguments">The arguments of the run that measures it.</param>
/// <param name="Figures">Turns the lines of JSON of that run into Markdown, without targets.</param>
/// <param name="Comparison">What it compares, if it has rounds.</param>
internal sealed record Section(string Name, string[] Arguments, Func<string[], string> Figures, Comparison? Comparison = null)
{
    public static IReadOnlyList<Section> All { get; } =
    [
        Compared(SystemComparison.Comparison),
        Compared(StorageComparison.Comparison, "--storage", "--layout", "nodes"),
        Compared(ApplicationRun.Storages, "--application"),
        Compared(HeavyComparison.Comparison, "--heavy"),
        Compared(ColdComparison.Comparison, "--cold", "10000000"),
        Compared(BackgroundComparison.Comparison, "--background", "100000"),
        Compared(GuestComparison.Comparison, "--storage", "--layout", "guests"),
        Compared(RestartComparison.Comparison, "--restart"),
        Compared(ActivationComparison.Comparison, "--activations"),
        Compared(ReminderComparison.Comparison, "--reminders"),
        Compared(StreamComparison.Comparison, "--streams"),
        Compared(TlsComparison.Comparison, "--tls"),
        Compared(PlaceComparison.Comparison, "--wan"),
        Compared(StartComparison.Comparison, "--start"),
        Sized<GrowthResult>("grow", 10_000_000, result => Table(["what", "measured"], GrowthTable.Rows(result))),
        Sized<ChainResult>("inherit", 400_000, result => Table(ChainResult.Columns, result.Rows())),
        Sized<BackupResult>("backup", 1_000_000, result => $"{result}"),
        Sized<ChainResult>("chains", 1_000_000, result => Table(ChainResult.Columns, result.Rows())),
        Sized<StatesResult>("states", 1_000_000, result => Table(StatesTable.Figures(result), StatesTable.Rows(result))),
        Sized<ScaleResult>("scale", 2_000, result => Table(result.Figures(), result.Rows())),
        Sized<FeedResult>("feed", 1_000_000, result => Table(result.Figures(), result.Rows())),
        Overload("bursts", "--on", OverloadResult.Nodes, OverloadResult.Guests, StoringGrains.Redis),
        Overload("processor") with
        {
            Picture = lines => (GoodputPlot.Title, $"{GoodputPlot.Draw(OverloadOf(lines))}"),
        },
    ];

    /// <summary>Draws a section without rounds from its lines of JSON; null if the section has no picture.</summary>
    public Func<string[], (string Title, string Svg)>? Picture { get; init; }

    public string FileName => $"{Name}.jsonl";

    private static Section Compared(Comparison comparison, params string[] arguments) =>
        new(
            comparison.Name,
            arguments,
            lines => string.Join("\n\n", Report.Numbers(comparison, [.. lines.Select(MeasurementJson.Read)]).Select(Tables.Markdown)),
            comparison
        );

    private static Section Sized<T>(string name, int size, Func<T, string> figures) =>
        new(name, [$"--{name}", $"{size}"], lines => figures(JsonSerializer.Deserialize<T>(lines.Single())!));

    private static Section Overload(string part, params string[] more) =>
        new($"overload-{part}", ["--overload", part, .. more], lines =>
            Table(OverloadResult.Columns, OverloadOf(lines).Rows.Select(row => row.Cells()))
        );

    private static OverloadResult OverloadOf(string[] lines) => JsonSerializer.Deserialize<OverloadResult>(lines.Single())!;

    /// <summary>The first columns of the rows, which come before those of the target.</summary>
    private static string Table(string[] columns, IEnumerable<string[]> rows) =>
        Tables.Markdown(Tables.Create(columns, rows.Select(row => row.Take(columns.Length))));
}
