using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Architecture.Tests;

/// <summary>What the Markdown files say of the code: every block of C# compiles, as the Program.cs of an application that references the
/// packages, and every link leads somewhere.</summary>
public sealed partial class DocumentationTests
{
    /// <summary>The usings that every web application with Orleans has, and what the text around a block has introduced.</summary>
    private const string Given = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Microsoft.AspNetCore.Builder;
        global using Microsoft.AspNetCore.Hosting;
        global using Microsoft.AspNetCore.Http;
        global using Microsoft.Extensions.DependencyInjection;
        global using Microsoft.Extensions.Hosting;
        global using Orleans;
        global using Orleans.Hosting;
        global using Orleans.Runtime;
        global using static Given;

        public static class Given
        {
            public static WebApplicationBuilder builder = null!;
            public static WebApplication app = null!;
            public static ISiloBuilder silo = null!;
            public static IClientBuilder client = null!;
            public static IGrainFactory grains = null!;
            public static Actors.IRegisters registers = null!;
            public static Actors.Log.Locks.LockService locks = null!;
            public static CancellationToken cancellationToken;
            public static Task RunAsync(long token, CancellationToken lost) => Task.CompletedTask;
        }

        namespace Projects
        {
            public sealed class Shop : Aspire.Hosting.IProjectMetadata
            {
                public string ProjectPath => "";
            }
        }
        """;

    /// <summary>All blocks are compiled with the assemblies that it has read.</summary>
    private static readonly CSharpCompilation Application = CSharpCompilation.Create(
        "Block",
        [CSharpSyntaxTree.ParseText(Given)],
        Repository.Assemblies,
        new(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable)
    );

    public static TheoryData<string, int> Blocks => [.. Places];

    /// <summary>The blocks of the guide are files of one application, which <c>.ci/guide</c> builds and runs.</summary>
    private static IEnumerable<(string File, int Line)> Places =>
        from file in Repository.Files("*.md")
        where Path.GetDirectoryName(file) != Path.Combine(Repository.Root, "docs", "guide")
        let lines = File.ReadAllLines(file)
        from line in lines.Index()
        where line.Item == "```csharp"
        select (Path.GetRelativePath(Repository.Root, file), line.Index + 1);

    [Fact]
    public void The_map_of_the_tests_names_each_project()
    {
        var tests = Path.Combine(Repository.Root, "tests");
        var map = File.ReadAllText(Path.Combine(tests, "README.md"));
        Assert.All(Directory.GetDirectories(tests, "*.Tests"), project => Assert.Contains($"`{Path.GetFileName(project)}`", map));
    }

    [Fact]
    public void Each_type_of_problem_is_in_the_pages_of_HTTP()
    {
        var page =
            File.ReadAllText(Path.Combine(Repository.Root, "docs", "http.md"))
            + File.ReadAllText(Path.Combine(Repository.Root, "Silo", "README.md"));
        var types = string.Concat(
            new[] { "Silo/Http/Problems/DemoProblems.cs", "src/Actors.Server/Http/ProblemTypes.cs" }.Select(file =>
                File.ReadAllText(Path.Combine(Repository.Root, file))
            )
        );
        Assert.All(ProblemType().Matches(types), type => Assert.Contains($"`{type.Groups[1].Value}`", page, StringComparison.Ordinal));
    }

    [Fact]
    public void Each_alert_is_in_the_recovery_page()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "recovery.md"));
        var alerts = Alert().Matches(File.ReadAllText(Path.Combine(Repository.Root, "deploy", "monitoring", "alerts.yaml")));
        Assert.NotEmpty(alerts);
        Assert.All(alerts, alert => Assert.Contains($"| `{alert.Groups[1].Value}` |", page, StringComparison.Ordinal));
    }

    [Fact]
    public void The_recovery_page_has_a_row_for_each_name_of_a_problem_and_no_other()
    {
        var names = ProblemType().Matches(File.ReadAllText(Path.Combine(Repository.Root, "src/Actors.Abstractions/IProblemSource.cs")));
        var rows = File.ReadLines(Path.Combine(Repository.Root, "docs", "recovery.md"))
            .SkipWhile(line => line != "## Problems")
            .Skip(1)
            .TakeWhile(line => !line.StartsWith('#'))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal));
        Assert.NotEmpty(names);
        Assert.Equal(names.Select(name => name.Groups[1].Value).Order(), rows.Select(row => row.Split('`')[1]).Order());
    }

    [Theory]
    [MemberData(nameof(Blocks))]
    public void A_block_of_code_compiles(string file, int line)
    {
        var program = CSharpSyntaxTree.ParseText(BlockAt(file, line));
        var runs = program.GetCompilationUnitRoot().Members.OfType<GlobalStatementSyntax>().Any();
        var compilation = Application
            .AddSyntaxTrees(program)
            .WithOptions(Application.Options.WithOutputKind(runs ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary));
        Assert.Empty(compilation.GetDiagnostics().Where(found => found.Severity == DiagnosticSeverity.Error));
    }

    /// <summary>A grain that compiles need not work.</summary>
    [Theory]
    [InlineData("src/Actors.Journaling/README.md", "tests/Actors.Server.Tests/GrainState/Basket.cs", "public interface")]
    [InlineData("docs/streams.md", "tests/Actors.Streaming.Tests/Total.cs", "[ImplicitStreamSubscription")]
    public void The_grain_of_a_page_is_the_one_that_a_test_runs(string page, string file, string from)
    {
        var tested = File.ReadAllText(Path.Combine(Repository.Root, file));
        Assert.Contains(
            tested[tested.IndexOf(from, StringComparison.Ordinal)..],
            File.ReadAllText(Path.Combine(Repository.Root, page)),
            StringComparison.Ordinal
        );
    }

    public static TheoryData<string> Pages => [.. Repository.Files("*.md").Select(file => Path.GetRelativePath(Repository.Root, file))];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Links_lead_to_files_and_headings_that_exist(string page)
    {
        var path = Path.Combine(Repository.Root, page);
        foreach (Match link in Link().Matches(File.ReadAllText(path)))
        {
            var target = link.Groups["path"].Value is { Length: > 0 } other ? Path.Combine(Path.GetDirectoryName(path)!, other) : path;
            Assert.True(Path.Exists(target), $"{link.Value} leads to no file.");
            if (link.Groups["heading"] is { Success: true, Value: var heading })
                Assert.Contains(heading, File.ReadLines(target).Where(line => line.StartsWith('#')).Select(Anchor));
        }
    }

    private static string BlockAt(string file, int line) =>
        string.Join('\n', File.ReadLines(Path.Combine(Repository.Root, file)).Skip(line).TakeWhile(text => text != "```"));

    /// <summary>What a heading is called in links: without punctuation, with hyphens for spaces.</summary>
    private static string Anchor(string heading) =>
        string.Concat(
            heading
                .TrimStart('#')
                .Trim()
                .ToLowerInvariant()
                .Where(c => char.IsLetterOrDigit(c) || c is ' ' or '-' or '_')
                .Select(c => c == ' ' ? '-' : c)
        );

    [GeneratedRegex(@"\]\((?<path>[^)\s:#]*)(#(?<heading>[^)\s]+))?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"- alert: (\w+)")]
    private static partial Regex Alert();

    [GeneratedRegex(" = \"([a-z-]+)\"")]
    private static partial Regex ProblemType();
}
