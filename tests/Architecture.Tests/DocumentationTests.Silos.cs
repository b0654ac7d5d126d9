using System.Diagnostics;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using Actors.Testing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Architecture.Tests;

// Orleans checks grains only when a silo starts.
public sealed partial class DocumentationTests
{
    private const string Builds = "WebApplication.CreateBuilder(";

    /// <summary>The blocks that are a whole program, or have a grain.</summary>
    public static TheoryData<string, int> SiloBlocks => [.. Places.Where(place => HasSilo().IsMatch(BlockAt(place.File, place.Line)))];

    [Theory(Timeout = Actors.Hang.AfterMs)]
    [MemberData(nameof(SiloBlocks))]
    public async Task A_silo_starts_with_a_block_of_code(string file, int line)
    {
        using var directory = new TempDirectory();
        // Beside the tests, it finds their assemblies.
        var (tests, name) = (typeof(DocumentationTests).Assembly.Location, $"Block{Guid.NewGuid():N}");
        var program = Path.Combine(AppContext.BaseDirectory, $"{name}.dll");
        try
        {
            var compilation = Application
                .WithAssemblyName(name)
                .AddSyntaxTrees(AsProgram(BlockAt(file, line)))
                .WithOptions(Application.Options.WithOutputKind(OutputKind.ConsoleApplication));
            OrleansGenerator().RunGeneratorsAndUpdateCompilation(compilation, out var generated, out var found);
            Assert.DoesNotContain(found.Concat(generated.Emit(program).Diagnostics), each => each.Severity == DiagnosticSeverity.Error);

            Assert.SkipWhen(Programs.Find("dotnet") is null, "Needs the command dotnet.");
            string[] clustering =
            [
                "ProviderType=WriteOnce",
                "Node=n1",
                $"Nodes:{FreePorts.Cluster(1)}",
                "Acceptors=1",
                "DataDirectory=data",
            ];
            string[] arguments =
            [
                "exec",
                .. new[] { "--runtimeconfig", Path.ChangeExtension(tests, "runtimeconfig.json") },
                .. new[] { "--depsfile", Path.ChangeExtension(tests, "deps.json") },
                program,
                "--urls=http://127.0.0.1:0",
                .. clustering.Select(setting => $"--Orleans:Clustering:{setting}"),
            ];
            await RequireStartAsync(new("dotnet", arguments) { WorkingDirectory = directory.Path, RedirectStandardError = true });
        }
        finally
        {
            File.Delete(program);
        }
    }

    private static async Task RequireStartAsync(ProcessStartInfo start)
    {
        using var silo = Programs.Start(start);
        var (said, errors) = (new StringBuilder(), silo.StandardError.ReadToEndAsync());
        try
        {
            while (await silo.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
                if (line.Contains("Application started", StringComparison.Ordinal))
                    return;
                else
                    said.AppendLine(line);
            Assert.Fail($"{await errors}{said}");
        }
        finally
        {
            silo.Kill();
            await silo.WaitForExitAsync();
        }
    }

    /// <summary>Puts a host around the statements of a block that has none.</summary>
    private static SyntaxTree AsProgram(string block)
    {
        if (block.Contains(Builds, StringComparison.Ordinal))
            return CSharpSyntaxTree.ParseText(block);
        var root = CSharpSyntaxTree.ParseText(block).GetCompilationUnitRoot();
        var types = root.Members.First(member => member is not GlobalStatementSyntax).FullSpan.Start;
        return CSharpSyntaxTree.ParseText(
            block
                .Insert(types, "builder.Build().Run();\n")
                .Insert(root.Members[0].FullSpan.Start, $"builder = {Builds}args); builder.UseOrleans(built => silo = built);\n")
        );
    }

    private static CSharpGeneratorDriver OrleansGenerator() =>
        CSharpGeneratorDriver.Create(
            from type in Assembly.LoadFrom((string)AppContext.GetData("OrleansGenerator")!).GetExportedTypes()
            where type.IsDefined(typeof(GeneratorAttribute))
            let generator = Activator.CreateInstance(type)
            select generator as ISourceGenerator ?? ((IIncrementalGenerator)generator).AsSourceGenerator()
        );

    [GeneratedRegex(@"WebApplication\.CreateBuilder\(|:\s*(Durable)?Grain\b")]
    private static partial Regex HasSilo();
}
