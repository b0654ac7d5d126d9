using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Problems;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>The list for scrapes and probes, which cannot wait.</summary>
public sealed class WatchedProblemsTests
{
    [Fact]
    public async Task Only_a_recent_list_stands_for_one_that_is_late()
    {
        var (time, late) = (new FakeTimeProvider(), new TaskCompletionSource<ProblemList?>());
        var watched = new WatchedProblems("n1", async before => before is null ? ProblemReport.Of().ToList() : await late.Task, time);
        Assert.Empty((await watched.GetAsync(Timeout.InfiniteTimeSpan)).Problems);
        time.Advance(WatchedProblems.Interval);
        Assert.Empty((await watched.GetAsync(TimeSpan.Zero)).Problems);
        time.Advance(WatchedProblems.CountsFor);
        Assert.Equal(ProblemNames.ProblemsUnknown, Assert.Single((await watched.GetAsync(TimeSpan.Zero)).Problems).Name);
    }
}
