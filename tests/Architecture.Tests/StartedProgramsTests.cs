using System.Text.RegularExpressions;

namespace Architecture.Tests;

public sealed class StartedProgramsTests
{
    /// <summary>They run no test, or start what their callers have prepared.</summary>
    private static readonly string[] Exempt = ["Keeper.cs", "Signals.cs"];

    /// <summary>A process of tests reports its results on its standard output, and the runner drops a line that another program has
    /// written into. That result is lost without a word, also if it is a failure.</summary>
    [Fact]
    public void No_program_that_a_test_starts_shares_its_standard_output()
    {
        var sharing =
            from file in Repository.Files("*.cs")
            where file.StartsWith(Path.Combine(Repository.Root, "tests"), StringComparison.Ordinal)
            where !Exempt.Contains(Path.GetFileName(file))
            let code = File.ReadAllText(file)
            where Regex.IsMatch(code, @"\b(Process|Signals)\.Start\(") && !code.Contains("RedirectStandardOutput", StringComparison.Ordinal)
            select Path.GetRelativePath(Repository.Root, file);
        Assert.Empty(sharing);
    }
}
