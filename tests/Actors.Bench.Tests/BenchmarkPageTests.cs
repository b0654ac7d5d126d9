using System.Globalization;
using System.Text.Json;
using Actors.Bench.Feeds;
using Actors.Bench.Pages;
using Actors.Bench.Results;

namespace Actors.Bench.Tests;

public sealed class BenchmarkPageTests : IDisposable
{
    private const string Places = "Before.\n<!-- measured: systems -->\nold\n<!-- end -->\nAfter.\n";

    private readonly string _docs = Directory.CreateTempSubdirectory("actors-bench-").FullName;

    public BenchmarkPageTests() =>
        File.WriteAllLines(
            PathOf("systems.jsonl"),
            [BenchmarkPage.FirstLine("Version 7."), MeasurementJson.Line(new(1, "actors", "decide", 64, 9000, 6, 22, 0.2))]
        );

    public void Dispose() => Directory.Delete(_docs, recursive: true);

    [Fact]
    public void A_run_replaces_the_figures_plots_and_measurements_of_its_sections_and_names_its_build()
    {
        File.WriteAllText(PathOf("benchmarks.md"), Places);
        Directory.CreateDirectory(PathOf("benchmarks"));
        File.WriteAllText(PathOf("benchmarks/appends.svg"), "of another build");
        File.WriteAllText(PathOf("benchmarks/tls.jsonl"), "of another section");
        new BenchmarkPage(_docs).Write([Section.All[0]], _docs);
        var page = File.ReadAllText(PathOf("benchmarks.md"));
        Assert.StartsWith("Before.\n<!-- measured: systems -->\n\n![", page);
        Assert.EndsWith("|\n\nVersion 7.\n\n<!-- end -->\nAfter.\n", page);
        Assert.DoesNotContain("old", page);
        Assert.Contains("(benchmarks/decisions.svg)", page);
        Assert.DoesNotContain("appends.svg", page);
        Assert.Matches(@"\| decisions/s, 64 callers +\| 9,000 +\|", page);
        Assert.Equal(
            ["decisions.svg", "systems.jsonl", "tls.jsonl"],
            Directory.GetFiles(PathOf("benchmarks")).Select(file => Path.GetFileName(file)).Order()
        );
    }

    [Fact]
    public void A_page_without_a_section_is_refused_and_stays_as_it_is()
    {
        File.WriteAllText(PathOf("benchmarks.md"), Places);
        File.Copy(PathOf("systems.jsonl"), PathOf("storage.jsonl"));
        var refusal = Assert.Throws<BenchException>(() => new BenchmarkPage(_docs).Write([.. Section.All.Take(2)], _docs));
        Assert.Contains("has no section '<!-- measured: storage -->'", refusal.Message);
        Assert.Equal(Places, File.ReadAllText(PathOf("benchmarks.md")));
        Assert.False(Directory.Exists(PathOf("benchmarks")));
    }

    [Fact]
    public void The_page_of_this_repository_shows_its_measurements_and_nothing_else()
    {
        var docs = Path.Combine(BenchOptions.Repository, "docs");
        var page = File.ReadAllText(Path.Combine(docs, "benchmarks.md"));
        File.WriteAllText(PathOf("benchmarks.md"), page);
        new BenchmarkPage(_docs).Write(Section.All, Path.Combine(docs, "benchmarks"));
        Assert.Equal(page, File.ReadAllText(PathOf("benchmarks.md")));
    }

    [Theory]
    [InlineData("systems")]
    [InlineData("tls")]
    [InlineData("chains")]
    [InlineData("feed")]
    public void A_ratio_needs_three_rounds_and_has_its_range(string name)
    {
        var section = Section.All.Single(section => section.Name == name);
        Assert.Contains("0.50 (0.25–0.75)", section.Figures(LinesOf(name, [0.25, 0.75, 0.5])));
        Assert.DoesNotContain("0.50", section.Figures(LinesOf(name, [0.25, 0.75])));
        Assert.DoesNotContain("0.50", section.Figures(LinesOf(name, [0.5])));
    }

    [Fact]
    public void Each_section_has_at_least_three_rounds_unless_it_is_meant_to_have_no_ratio_of_times_or_rates() =>
        Assert.Equal(
            ["silos-streams", "wan", "inherit", "scale", "overload-processor"],
            Section.All.Where(section => RoundsOf(section) < Rounds.OfPage).Select(section => section.Name)
        );

    private static int RoundsOf(Section section) =>
        section.Length.Split(' ') is ["--rounds", var rounds, ..] ? int.Parse(rounds, CultureInfo.InvariantCulture) : 1;

    /// <summary>The results of a section whose rounds have these ratios.</summary>
    private static string[] LinesOf(string section, double[] ratios)
    {
        if (section == "chains")
            return [JsonSerializer.Serialize(new Ratios([new("writes/s", 500, "no follower", 1000) { EachRound = ratios }]))];
        if (section == "feed")
        {
            FeedRound[] rounds = [.. ratios.Select(ratio => new FeedRound(new(1, 1), new(ratio, ratio)))];
            return [JsonSerializer.Serialize(new FeedResult(rounds, 1, 1, 1, new(1, 1, 1, 1, 1)))];
        }
        var comparison = Section.All.Single(one => one.Name == section).Comparison!;
        return
        [
            .. from round in ratios.Index()
            from side in ((string Name, double Rate)[])[(comparison.Own, 1000 * round.Item), (comparison.Others[0], 1000)]
            select MeasurementJson.Line(new(round.Index + 1, side.Name, "decide", 64, side.Rate)),
        ];
    }

    private string PathOf(string file) => Path.Combine(_docs, file);
}
