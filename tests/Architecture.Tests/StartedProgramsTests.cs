using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Architecture.Tests;

public sealed class StartedProgramsTests
{
    /// <summary>The one starter, and a program that runs no test.</summary>
    private static readonly string[] Exempt = ["Programs.cs", "Keeper.cs"];

    /// <summary>A process of tests reports its results on its standard output, and the runner drops a line that another program has
    /// written into. That result is lost without a word, also if it is a failure.</summary>
    [Fact]
    public void Tests_start_programs_only_by_the_starter_that_keeps_them_from_their_output()
    {
        var starting =
            from file in Repository.Files("*.cs")
            where file.StartsWith(Path.Combine(Repository.Root, "tests"), StringComparison.Ordinal)
            where !Exempt.Contains(Path.GetFileName(file)) && Starts(File.ReadAllText(file))
            select $"{Path.GetRelativePath(Repository.Root, file)} must call Programs.Start.";
        Assert.Empty(starting);
    }

    [Theory]
    [InlineData("Process.Start(start);", true)]
    [InlineData("System.Diagnostics.Process\n.Start(new(name) { RedirectStandardOutput = true });", true)]
    [InlineData("new Process { StartInfo = start }.Start();", true)]
    [InlineData("Programs.Start(start); // not Process.Start(start)", false)]
    public void Each_way_to_start_one_is_found(string code, bool starts) => Assert.Equal(starts, Starts(code));

    private static bool Starts(string code) =>
        code.Contains("Process", StringComparison.Ordinal)
        && CSharpSyntaxTree
            .ParseText(code)
            .GetRoot()
            .DescendantNodes()
            .Select(node =>
                node switch
                {
                    MemberAccessExpressionSyntax { Name.Identifier.Text: "Start" } call => call.Expression,
                    ObjectCreationExpressionSyntax made => made.Type,
                    _ => null,
                }
            )
            .Any(type => type?.ToString() is "Process" or "System.Diagnostics.Process");
}
