using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Problems;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using static Actors.Server.Tests.MadeUpSource;

namespace Actors.Server.Tests;

/// <summary>What a silo makes of its sources, and a node of its silos.</summary>
public sealed class SiloProblemsTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_command_is_not_cut()
    {
        var finding = new Finding(ProblemNames.StreamFailures, "s", "", $"Run: actors stream remove e --stream {new string('x', 1000)}");
        Assert.Equal("Run: (the command is too long for this list)", ProblemReport.ProblemOf(finding, default).Remedy);
    }

    [Fact]
    public async Task The_first_sight_counts_until_the_problem_ends()
    {
        var (source, first) = (new MadeUpSource(Delayed("a")), _time.GetUtcNow());
        var silo = SiloOf(source);
        Assert.Equal(first, Assert.Single(await LookAsync(silo)).Since);
        source.Before = () => throw new InvalidOperationException();
        await LookAsync(silo);
        source.Before = () => Task.CompletedTask;
        Assert.Equal(first, Assert.Single(await LookAsync(silo)).Since);
        source.Findings = [];
        Assert.Empty(await LookAsync(silo));
        (source.Findings, var again) = ([Delayed("a")], _time.GetUtcNow());
        Assert.Equal(again, Assert.Single(await LookAsync(silo)).Since);
    }

    [Fact]
    public async Task Sources_are_asked_only_for_a_caller_and_once_for_all_of_an_interval()
    {
        var source = new MadeUpSource();
        var silo = SiloOf(source);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(0, source.Calls);
        for (var i = 0; i < 20; i++)
            await silo.FindAsync();
        Assert.Equal(1, source.Calls);
    }

    [Fact]
    public async Task A_source_that_throws_is_a_problem_without_its_message()
    {
        var silo = SiloOf(new MadeUpSource { Before = () => throw new FormatException("hunter2") }, new MadeUpSource(Delayed("a")));
        var problems = await LookAsync(silo);
        Assert.Equal([ProblemNames.ProblemsUnknown, ProblemNames.StreamDelayed], problems.Select(problem => problem.Name));
        Assert.Contains(nameof(FormatException), problems[0].Detail, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", $"{problems[0]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_source_that_cannot_be_made_is_a_problem()
    {
        var silo = new SiloProblems(
            "n1",
            () => throw new FormatException(),
            TimeSpan.FromSeconds(1),
            _time,
            NullLogger<SiloProblems>.Instance
        );
        Assert.Contains(nameof(FormatException), Assert.Single(await LookAsync(silo)).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_source_that_hangs_is_a_problem_and_is_not_called_again()
    {
        var (called, end) = (new TaskCompletionSource(), new TaskCompletionSource());
        var source = new MadeUpSource { Before = () => called.TrySetResult() ? end.Task : Task.CompletedTask };
        var silo = SiloOf(source);
        for (var look = 0; look < 2; look++)
        {
            var asked = silo.FindAsync();
            await called.Task;
            while (!asked.IsCompleted)
            {
                _time.Advance(SiloProblems.Interval);
                await Task.Yield();
            }
            Assert.Equal(ProblemNames.ProblemsUnknown, Assert.Single((await asked).Listed).Name);
        }
        Assert.Equal(1, source.Calls);
        end.SetResult();
        Assert.Empty(await LookAsync(silo));
    }

    [Fact]
    public void Each_name_has_its_oldest_problems_and_the_number_of_the_others()
    {
        var now = _time.GetUtcNow();
        ProblemReport Of(string silo, int from, params Finding[] more) =>
            ProblemReport.Of(
                Enumerable
                    .Range(from, 300)
                    .Select(i => Delayed($"s{i}", now.AddSeconds(i)))
                    .Concat(more)
                    .Select(finding => ProblemReport.ProblemOf(finding, now.AddDays(1), silo))
            );
        ProblemReport[] silos = [Of("n1", 0), Of("n2", 5, new Finding(ProblemNames.StreamFailures, "s0", "", "")), Of("n3", 200)];
        var list = ProblemReport.Join(silos).ToList();
        Assert.Equal([.. Enumerable.Range(0, 10).Select(i => $"s{i}"), "s0"], list.Problems.Select(problem => problem.Subject));
        Assert.Equal(["n1", "n2"], list.Problems[9].Silos);
        Assert.Equal(new Dictionary<string, int> { [ProblemNames.StreamDelayed] = 490 }, list.MoreProblems);
        Assert.Equal("501 problems", list.Summary);
        Assert.Equivalent(list, ProblemReport.Join([silos[2], silos[1], silos[0]]).ToList(), strict: true);
    }

    [Fact]
    public void A_text_of_the_application_is_one_short_line()
    {
        string SubjectOf(string subject) => ProblemReport.ProblemOf(Delayed(subject), default).Subject;
        Assert.Equal("a\\u000a\\u001b[2J\ufffd", SubjectOf("a\n\u001b[2J\ud800"));
        var huge = new string('x', 100_000);
        Assert.InRange(SubjectOf(huge).Length, 1000, 1020);
        Assert.NotEqual(SubjectOf(huge + "a"), SubjectOf(huge + "b"));
    }

    private SiloProblems SiloOf(params IProblemSource[] sources) =>
        new("n1", () => sources, TimeSpan.FromSeconds(1), _time, NullLogger<SiloProblems>.Instance);

    private async Task<IReadOnlyList<ClusterProblem>> LookAsync(SiloProblems silo)
    {
        var report = await silo.FindAsync();
        _time.Advance(SiloProblems.Interval);
        return report.Listed;
    }
}
