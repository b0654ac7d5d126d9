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

    private string PathOf(string file) => Path.Combine(_docs, file);
}
