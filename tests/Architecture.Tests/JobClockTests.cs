using System.Text.RegularExpressions;

namespace Architecture.Tests;

/// <summary>A delay of its own would take a job out of the budget, and the system's clock out of virtual time. A BannedSymbols.txt
/// cannot say so, because it applies to a whole project.</summary>
public sealed partial class JobClockTests
{
    [Fact]
    public void Background_jobs_use_no_banned_symbols()
    {
        var found =
            from file in Repository.Files("*.cs")
            where file.StartsWith(Path.Combine(Repository.Root, "src"), StringComparison.Ordinal)
            where Path.GetFileName(file) is not ("Scheduler.cs" or "BackgroundJob.cs")
            let code = File.ReadAllText(file)
            where Job().IsMatch(code)
            from symbol in Banned().Matches(code)
            select $"{Path.GetFileName(file)} uses {symbol.Value}. Use RestAsync, WaitAsync or Elapsed of its BackgroundJob.";
        Assert.Empty(found);
    }

    [GeneratedRegex(@"\b(JobPriority|BackgroundJob|[sS]cheduler\.Until)\b")]
    private static partial Regex Job();

    [GeneratedRegex(
        @"\b(Task\.Delay|Thread\.Sleep|WaitOne|PeriodicTimer|Stopwatch|TimeProvider\.System|TickCount\d*|DateTime\w*\.\w*Now)\b"
    )]
    private static partial Regex Banned();
}
