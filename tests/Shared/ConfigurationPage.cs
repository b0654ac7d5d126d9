using System.Reflection;
using System.Runtime.CompilerServices;

namespace Actors.Testing;

/// <summary><c>docs/configuration.md</c> and the demo's options: people write the text, and tests write the tables from the code.</summary>
internal static class ConfigurationPage
{
    private const string Switch = "WRITE_DOCS",
        End = "<!-- end -->";

    private static readonly string[] Pages = ["docs/configuration.md", "Silo/README.md"];

    public static string Text => string.Concat(Pages.Select(Read));

    /// <summary>Demands that a part of the page is as the code has it. With the environment variable WRITE_DOCS=1, writes it.</summary>
    /// <param name="part">The part between <c>&lt;!-- generated: PART --&gt;</c> and <c>&lt;!-- end --&gt;</c>.</param>
    /// <param name="columns">The titles of its table.</param>
    /// <param name="rows">The cells of its table.</param>
    public static void Require(string part, string[] columns, IEnumerable<string[]> rows)
    {
        var begin = $"<!-- generated: {part} -->\n";
        var name = Array.Find(Pages, each => Read(each).Contains(begin, StringComparison.Ordinal)) ?? Pages[0];
        var page = Read(name);
        var from = page.IndexOf(begin, StringComparison.Ordinal) + begin.Length;
        Assert.True(from >= begin.Length, $"{name} lacks a part. Add a title for it, and below:\n{begin}{End}");
        var to = page.IndexOf(End, from, StringComparison.Ordinal);
        var line = $"|{string.Concat(columns.Select(_ => "---|"))}\n";
        var table = Row(columns) + line + string.Concat(rows.Select(Row));
        if (page[from..to] == table)
            return;
        var tests = Assembly.GetExecutingAssembly().GetName().Name;
        Assert.True(
            Environment.GetEnvironmentVariable(Switch) == "1",
            $"{name} and the code differ in '{part}'. Run this, and read what has changed:\n"
                + $"{Switch}=1 dotnet test tests/{tests} --filter FullyQualifiedName~Configuration"
        );
        File.WriteAllText(PathOf(name), page[..from] + table + page[to..]);
    }

    private static string Read(string page) => File.ReadAllText(PathOf(page));

    private static string PathOf(string page) => Path.GetFullPath(Path.Combine(Here(), "..", "..", page));

    private static string Row(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal)))} |\n";

    private static string Here([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
}
