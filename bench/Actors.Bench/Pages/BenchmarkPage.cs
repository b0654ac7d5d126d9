using System.Text.Json;
using Actors.Bench.Plots;
using Actors.Bench.Results;

namespace Actors.Bench.Pages;

/// <summary>docs/benchmarks.md, with its plots and all measurements in a folder beside it.</summary>
/// <param name="docs">The directory of the page.</param>
internal sealed class BenchmarkPage(string docs)
{
    private const string End = "<!-- end -->",
        Folder = "benchmarks";

    /// <summary>The first line of the file of a section. The measurements follow.</summary>
    /// <param name="origin">The version, the machine and the command.</param>
    public static string FirstLine(string origin) => JsonSerializer.Serialize(origin);

    /// <summary>Replaces the figures, plots and measurements of some sections.</summary>
    /// <param name="sections">The sections.</param>
    /// <param name="results">A directory with the file of each section.</param>
    /// <exception cref="BenchException">The page has no place for a section. Nothing has changed then.</exception>
    public void Write(IReadOnlyList<Section> sections, string results)
    {
        var path = Path.Combine(docs, $"{Folder}.md");
        var page = File.ReadAllText(path);
        var files = new Dictionary<string, string>();
        foreach (var section in sections)
        {
            var file = File.ReadAllLines(Path.Combine(results, section.FileName));
            files[section.FileName] = string.Join('\n', file);
            var (origin, lines) = (JsonSerializer.Deserialize<string>(file[0])!, file[1..]);
            var parts = new List<string>();
            foreach (var (plot, picture) in Plots(section.Comparison, lines))
            {
                files[$"{plot.Name}.svg"] = picture;
                parts.Add($"![{plot.Title}: latency and throughput of each system]({Folder}/{plot.Name}.svg)");
            }
            if (section.Picture?.Invoke(lines) is var (title, svg))
            {
                files[$"{section.Name}.svg"] = svg;
                parts.Add($"![{title}]({Folder}/{section.Name}.svg)");
            }
            page = Replace(page, section.Name, string.Join("\n\n", [.. parts, section.Figures(lines), origin]));
        }
        var folder = Directory.CreateDirectory(Path.Combine(docs, Folder));
        foreach (var old in sections.SelectMany(section => section.Comparison?.Plots ?? []))
            File.Delete(Path.Combine(folder.FullName, $"{old.Name}.svg"));
        foreach (var (name, text) in files)
            File.WriteAllText(Path.Combine(folder.FullName, name), $"{text}\n");
        File.WriteAllText(path, page);
    }

    /// <summary>The page with another text in one of its sections, which begins with <c>measured: NAME</c> in a comment.</summary>
    private static string Replace(string page, string section, string text)
    {
        var begin = $"<!-- measured: {section} -->";
        var from = page.IndexOf(begin, StringComparison.Ordinal);
        if (from < 0 || page.IndexOf(End, from, StringComparison.Ordinal) is not (> 0 and var to))
            throw new BenchException($"The page of benchmarks has no section '{begin}' that ends with '{End}'.");
        return $"{page[..from]}{begin}\n\n{text.ReplaceLineEndings("\n")}\n\n{page[to..]}";
    }

    private static IEnumerable<(Plot Plot, string Picture)> Plots(Comparison? comparison, string[] lines) =>
        comparison is null
            ? []
            : from plot in comparison.Plots
            let picture = LatencyPlot.Draw(plot, [comparison.Own, .. comparison.Others], [.. lines.Select(MeasurementJson.Read)])
            where picture is not null
            select (plot, $"{picture}");
}
