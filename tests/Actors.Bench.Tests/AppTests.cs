using System.CommandLine;

namespace Actors.Bench.Tests;

public sealed class AppTests
{
    [Theory]
    [InlineData("--only", "redis")]
    [InlineData("--workload", "write")]
    [InlineData("--callers", "0")]
    [InlineData("--seconds", "soon")]
    [InlineData("--faster")]
    [InlineData("--silos", "guests", "--guests", "3", "0")]
    [InlineData("--page", "--storage")]
    [InlineData("--page", "storage", "nothing")]
    public async Task Bad_arguments_are_refused_with_a_word_of_help(params string[] arguments)
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        Assert.Equal(2, await new App(output, error).RunAsync(arguments));
        Assert.Contains(arguments[^1], error.ToString());
        Assert.Contains("See --help.", error.ToString());
        Assert.Empty(output.ToString());
    }

    [Theory]
    [InlineData("--only", "actors")]
    [InlineData("--grow", "5")]
    public async Task A_build_that_is_not_there_is_named_with_what_makes_it(string option, string value)
    {
        var error = new StringWriter();
        Assert.Equal(1, await new App(new StringWriter(), error).RunAsync([option, value, "--silo", "/nowhere/Silo.dll"]));
        Assert.Contains($"There is no '{Path.GetFullPath("/nowhere/Silo.dll")}'. Build it:", error.ToString());
    }

    [Fact]
    public async Task Help_is_as_recorded()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The benchmarks need Linux, and their help names its paths.");
        var output = new StringWriter();
        Assert.Equal(0, await new App(output, new StringWriter()).RunAsync(["--help"]));
        Assert.Equal(
            await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Golden", "help.txt")),
            output
                .ToString()
                .Replace(BenchOptions.Repository, ".", StringComparison.Ordinal)
                .Replace(RootCommand.ExecutableName, "bench/run", StringComparison.Ordinal)
                .Replace("/bin/Release/", "/bin/Debug/", StringComparison.Ordinal)
        );
    }
}
