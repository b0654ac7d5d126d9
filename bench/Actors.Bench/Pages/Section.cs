using System.Text.Json;
using Actors.Bench.Activations;
using Actors.Bench.Application;
using Actors.Bench.Background;
using Actors.Bench.Cold;
using Actors.Bench.Feeds;
using Actors.Bench.Heavy;
using Actors.Bench.ManySilos;
using Actors.Bench.Overload;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Scale;
using Actors.Bench.Storage;
using Actors.Bench.Streams;
using Actors.Bench.Tls;

namespace Actors.Bench.Pages;

/// <summary>A measured section of docs/benchmarks.md.</summary>
/// <param name="Name">Its name in the page, and that of the file with its results.</param>
/// <param name="Arguments">The arguments of the run that measures it.</param>
/// <param name="Length">The rounds and their length, unless the command line sets any. All sections take about 160 minutes.</param>
/// <param name="Figures">Turns the lines of JSON of that run into Markdown, without targets.</param>
/// <param name="Comparison">What it compares, if it has rounds.</param>
internal sealed record Section(string Name, string Arguments, string Length, Func<string[], string> Figures, Comparison? Comparison = null)
{
    private const string ThreeRounds = "--rounds 3 --seconds 2 --warm-up 40",
        ThreeQuickRounds = "--rounds 3 --seconds 2 --warm-up 30",
        TooFewRounds = "This run has too few rounds for a ratio.";

    public static IReadOnlyList<Section> All { get; } =
    [
        Compared(SystemComparison.Comparison, "--workload decide race read firstread append failover", ThreeRounds),
        Compared(StorageComparison.Comparison, "--storage --layout nodes", ThreeRounds),
        Compared(ApplicationComparison.Comparison, "--application", "--rounds 3 --seconds 30 --warm-up 240"),
        Compared(HeavyComparison.Comparison, "--heavy", ThreeRounds),
        Compared(ColdComparison.Comparison, "--cold 10000000", ThreeRounds),
        Compared(BackgroundComparison.Comparison, "--background 100000", "--rounds 3 --seconds 3 --warm-up 40"),
        Compared(GuestComparison.Comparison, "--storage --layout guests", "--rounds 3 --seconds 2"),
        Silos("silos", "guests", "--rounds 3 --seconds 1 --warm-up 24"),
        Silos("silos-nodes", "nodes", "--rounds 3 --seconds 1 --warm-up 24"),
        Silos("silos-reminders", "reminders", "--rounds 3"),
        Silos("silos-streams", "streams", ""),
        Compared(ActivationComparison.Comparison, "--activations", ThreeQuickRounds),
        Compared(StreamComparison.Comparison, "--streams", ThreeQuickRounds),
        Compared(TlsComparison.Comparison, "--tls", ThreeQuickRounds),
        Compared(PlaceComparison.Comparison, "--wan", "--rounds 1 --seconds 3 --warm-up 15"),
        Single<Ratios>("inherit", "400000"),
        Single<Ratios>("chains", "200000 --part writes revert", "--rounds 3"),
        Single<ScaleResult>("scale", "2000"),
        Single<FeedResult>("feed", "100000", "--rounds 5 --seconds 4 --warm-up 80"),
        new("overload-processor", "--overload processor --on nodes redis", "--warm-up 15", lines =>
            Table(OverloadResult.Columns, Read<OverloadResult>(lines).Rows.Select(row => row.Cells(withShare: false)))
        )
        {
            Picture = lines => (GoodputPlot.Title, $"{GoodputPlot.Draw(Read<OverloadResult>(lines))}"),
        },
    ];

    /// <summary>Draws a section without rounds from its lines of JSON; null if the section has no picture.</summary>
    public Func<string[], (string Title, string Svg)>? Picture { get; init; }

    public string FileName => $"{Name}.jsonl";

    private static Section Compared(Comparison comparison, string arguments, string length) =>
        new(comparison.Name, arguments, length, lines => TablesOf(comparison, lines), comparison);

    private static string TablesOf(Comparison comparison, string[] lines) =>
        string.Join(
            "\n\n",
            Report
                .Numbers(comparison, [.. lines.Select(MeasurementJson.Read)], Rounds.OfPage)
                .Select(Tables.Markdown)
                .DefaultIfEmpty(TooFewRounds)
        );

    private static Section Silos(string name, string part, string length) =>
        Compared(SilosComparison.Of(SilosPlan.Whole) with { Name = name }, $"--silos {part}", length);

    private static Section Single<T>(string name, string arguments, string length = "")
        where T : IFigures => new(name, $"--{name} {arguments}", length, lines => Table(Read<T>(lines)));

    private static T Read<T>(string[] lines) => JsonSerializer.Deserialize<T>(lines.Single())!;

    private static string Table(IFigures result) => Table(result.Figures(), result.PageRows());

    /// <summary>The first columns of the rows, which come before those of the target.</summary>
    private static string Table(string[] columns, IEnumerable<string[]> rows) =>
        Tables.Markdown(Tables.WithoutEmptyColumns(columns, [.. rows]));
}
