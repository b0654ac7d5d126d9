using Actors.Bench.Pages;
using Actors.Bench.Results;

namespace Actors.Bench.Tests;

public sealed class BenchmarkPageTests : IDisposable
{
    private const string Places =
        "<!-- measured: build -->\n<!-- end -->\nBefore.\n<!-- measured: systems -->\nold\n<!-- end -->\nAfter.\n";

    private readonly string _docs = Directory.CreateTempSubdirectory("actors-bench-").FullName;

    public BenchmarkPageTests() =>
        File.WriteAllLines(PathOf("systems.jsonl"), [MeasurementJson.Line(new(1, "actors", "decide", 64, 9000, 6, 22, 0.2))]);

    public void Dispose() => Directory.Delete(_docs, recursive: true);

    [Fact]
    public void A_run_replaces_all_figures_plots_and_measurements()
    {
        File.WriteAllText(PathOf("benchmarks.md"), Places);
        Directory.CreateDirectory(PathOf("benchmarks"));
        File.WriteAllText(PathOf("benchmarks/appends.svg"), "of another build");
        new BenchmarkPage(_docs).Write("Version 7.", [Section.All[0]], _docs);
        var page = File.ReadAllText(PathOf("benchmarks.md"));
        Assert.StartsWith("<!-- measured: build -->\n\nVersion 7.\n\n<!-- end -->\nBefore.\n<!-- measured: systems -->\n\n![", page);
        Assert.EndsWith("|\n\n<!-- end -->\nAfter.\n", page);
        Assert.DoesNotContain("old", page);
        Assert.Contains("(benchmarks/decisions.svg)", page);
        Assert.DoesNotContain("appends.svg", page);
        Assert.Matches(@"\| decisions/s, 64 callers +\| 9,000 +\|", page);
        Assert.Equal(
            ["decisions.svg", "systems.jsonl"],
            Directory.GetFiles(PathOf("benchmarks")).Select(file => Path.GetFileName(file)).Order()
        );
    }

    [Fact]
    public void A_page_without_a_section_is_refused_and_stays_as_it_is()
    {
        File.WriteAllText(PathOf("benchmarks.md"), Places);
        File.Copy(PathOf("systems.jsonl"), PathOf("storage.jsonl"));
        var refusal = Assert.Throws<BenchException>(() => new BenchmarkPage(_docs).Write("Version 7.", [.. Section.All.Take(2)], _docs));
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
        var build = page.Split('\n').Single(line => line.StartsWith("Version ", StringComparison.Ordinal));
        new BenchmarkPage(_docs).Write(build, Section.All, Path.Combine(docs, "benchmarks"));
        Assert.Equal(page, File.ReadAllText(PathOf("benchmarks.md")));
    }

    private string PathOf(string file) => Path.Combine(_docs, file);
}
