using System.Diagnostics;
using System.Globalization;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Pages;

/// <summary>
/// Measures sections of the page with one build, each in a process of its own, and then writes the page. The results of a run that
/// failed or was interrupted are kept: the same command with the same build measures only the missing sections.
/// </summary>
/// <param name="page">The page.</param>
/// <param name="sections">Which sections.</param>
/// <param name="silo">The build of our node.</param>
/// <param name="length">The arguments that set the number of rounds and their length; empty for those of each section.</param>
/// <param name="settings">Where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class PageRun(
    BenchmarkPage page,
    IReadOnlyList<Section> sections,
    string silo,
    IReadOnlyList<string> length,
    BenchSettings settings,
    Progress progress
)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var version = await new ActorsSystem(silo).VersionAsync(cancellationToken);
        var results = Directory.CreateDirectory(Path.Combine(settings.Directory, $"page-{version}{string.Concat(length)}")).FullName;
        var failed = new List<string>();
        foreach (var (index, section) in sections.Index())
        {
            var file = Path.Combine(results, section.FileName);
            progress.Say($"section {index + 1}/{sections.Count}, {section.Name}{(File.Exists(file) ? ": measured already" : "")}");
            if (!File.Exists(file) && !await TryMeasureAsync(section, version, file, cancellationToken))
                failed.Add(section.Name);
        }
        if (failed.Count > 0)
            throw new BenchException(
                $"The page is unchanged, because these runs failed: {string.Join(", ", failed)}. The same command repeats only them."
            );
        page.Write(sections, results);
        Directory.Delete(results, recursive: true);
    }

    private async Task<bool> TryMeasureAsync(Section section, string version, string file, CancellationToken cancellationToken)
    {
        // A run that ends early also writes what it has.
        var partial = $"{file}.partial";
        string[] places = ["--directory", settings.Directory, "--json", partial];
        using var run = Process.Start("dotnet", [typeof(PageRun).Assembly.Location, .. ArgumentsOf(section), .. places]);
        await using var end = cancellationToken.Register(() => run.Kill(entireProcessTree: true));
        await run.WaitForExitAsync(cancellationToken);
        if (run.ExitCode != 0)
            return false;
        File.WriteAllLines(file, [BenchmarkPage.FirstLine(OriginOf(section, version)), .. File.ReadLines(partial)]);
        return true;
    }

    private string[] ArgumentsOf(Section section) =>
        [.. section.Arguments.Split(' '), .. length.Count > 0 ? length : section.Length.Split(' ', StringSplitOptions.RemoveEmptyEntries)];

    private string OriginOf(Section section, string version)
    {
        var memory = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 30;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{ActorsSystem.Shorten(version)}, {Environment.ProcessorCount} cores, {memory} GiB, .NET {Environment.Version}: "
                + $"`{string.Join(' ', ["bench/run", .. ArgumentsOf(section)])}`"
        );
    }
}
