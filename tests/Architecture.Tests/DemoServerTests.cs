using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Architecture.Tests;

/// <summary>The demo server needs internals to run several nodes in one process, and for TLS and logins. For its API it is an application
/// like any other.</summary>
public sealed class DemoServerTests
{
    private const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Microsoft.AspNetCore.Builder;
        global using Microsoft.AspNetCore.Http;
        global using Microsoft.AspNetCore.Routing;
        global using Microsoft.Extensions.DependencyInjection;
        """;

    private static readonly Lazy<List<(string File, ISymbol Symbol)>> Internals = new(() => [.. Find()]);

    [Fact]
    public void Its_endpoints_use_no_internals() =>
        Assert.Empty(
            from use in Internals.Value
            where use.File.Split('/') is ["Http", not ("Callers" or "Login"), ..]
            select $"{use.File}: {use.Symbol}"
        );

    [Fact]
    public void None_of_it_uses_the_handlers()
    {
        Assert.Contains(Internals.Value, use => use.File.StartsWith("Nodes/", StringComparison.Ordinal));
        Assert.Empty(
            from use in Internals.Value
            where use.Symbol.ContainingNamespace.ToString() == "Actors.Server.Http"
            select $"{use.File}: {use.Symbol}"
        );
    }

    /// <summary>Compiles the sources under the name that the packages trust.</summary>
    private static IEnumerable<(string File, ISymbol Symbol)> Find()
    {
        var folder = Path.Combine(Repository.Root, "Silo") + Path.DirectorySeparatorChar;
        var trees = (
            from file in Repository.Files("*.cs")
            where file.StartsWith(folder, StringComparison.Ordinal)
            select CSharpSyntaxTree.ParseText(File.ReadAllText(file), path: file[folder.Length..].Replace('\\', '/'))
        ).ToList();
        var code = CSharpCompilation.Create("Silo", [.. trees, CSharpSyntaxTree.ParseText(ImplicitUsings)], Repository.Assemblies);
        return from tree in trees
            let model = code.GetSemanticModel(tree)
            from name in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
            let found = model.GetSymbolInfo(name)
            let symbol = found.Symbol ?? found.CandidateSymbols.FirstOrDefault()
            where symbol?.ContainingAssembly?.Name.StartsWith("Actors.", StringComparison.Ordinal) == true && IsInternal(symbol)
            select (tree.FilePath, symbol!);
    }

    private static bool IsInternal(ISymbol? symbol) =>
        symbol is not null && (symbol.DeclaredAccessibility == Accessibility.Internal || IsInternal(symbol.ContainingType));
}
