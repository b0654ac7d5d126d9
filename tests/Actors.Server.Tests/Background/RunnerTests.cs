using Actors.Server.Background;
using Microsoft.Extensions.Time.Testing;
using static Actors.Server.Background.PassResult;

namespace Actors.Server.Tests;

/// <summary>The routine here waits 3 s at first, 10 s after a pass, and 2 s more for each failure in a row than the 2 s of an
/// interruption.</summary>
public sealed class RunnerTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Failure> _logged = [];
    private readonly Failures _failures;
    private readonly Runner _runner;

    public RunnerTests() => (_failures, _runner) = (new(_time, _logged.Add), new(_time, _stopping.Token));

    private int Now => (int)(_time.GetUtcNow() - _time.Start).TotalSeconds;

    public void Dispose() => _stopping.Dispose();

    /// <param name="script">What becomes of each pass that is due.</param>
    /// <param name="seconds">When they are due, and the one after them.</param>
    /// <param name="logged">The failures that are reported, each with its count.</param>
    /// <param name="isFailing">Whether the routine fails after them.</param>
    [Theory]
    [InlineData("done done", "3 13 23", "", false)]
    [InlineData("rests done", "3 33 43", "", false)]
    [InlineData("restless done", "3 4 14", "", false)]
    [InlineData("elsewhere done", "3 13 23", "", false)]
    [InlineData("fails throws fails", "3 7 13 21", "fails:1 throws:2 fails:3", true)]
    [InlineData("fails done fails", "3 7 17 21", "fails:1 fails:1", true)]
    [InlineData("fails elsewhere", "3 7 17", "fails:1", false)]
    [InlineData("turn-throws check-throws", "3 7 13", "turn-throws:1 check-throws:2", true)]
    [InlineData("cancels", "3 7", "cancels:1", true)]
    [InlineData("interrupted", "3 5", "", false)]
    [InlineData("fails interrupted", "3 7 9", "fails:1", true)]
    [InlineData("fails finished", "3 7", "fails:1", false)]
    [InlineData("fails stops", "3 7", "fails:1", false)]
    public async Task It_takes_turns_paces_retries_and_reports(string script, string seconds, string logged, bool isFailing)
    {
        var (steps, step, due) = (new Queue<string>(script.Split(' ')), "", new List<int>());
        var routine = RoutineOf("work", PassAsync) with
        {
            IsDue = (waited, pause) =>
            {
                if (waited < pause)
                    return false;
                due.Add(Now);
                step = steps.TryDequeue(out var next) ? next : "hangs";
                return step == "check-throws" ? throw new IOException(step) : true;
            },
            HasTurnAsync = () => step == "turn-throws" ? throw new IOException(step) : Task.FromResult(step != "elsewhere"),
        };
        var running = _runner.RunAsync(routine);

        await PassSecondsAsync(60);

        Assert.Equal(seconds, string.Join(' ', due));
        Assert.Equal(logged, string.Join(' ', _logged.Select(failure => $"{failure.Reason}:{failure.Count}")));
        Assert.Equal((isFailing, step != "hangs"), (_failures.Find("work") is not null, running.IsCompleted));
        await _stopping.CancelAsync();
        await running;

        async Task<PassResult> PassAsync(CancellationToken stopping)
        {
            if (step == "stops")
                _stopping.Cancel();
            if (step is "hangs" or "stops")
                await Task.Delay(Timeout.Infinite, stopping);
            return step switch
            {
                "done" => new Done(),
                "rests" => new Done(TimeSpan.FromSeconds(30)),
                "restless" => new Done(TimeSpan.Zero),
                "fails" => new Failed(step),
                "interrupted" => new Interrupted(),
                "finished" => new Finished(),
                "cancels" => throw new OperationCanceledException(step),
                _ => throw new IOException(step),
            };
        }
    }

    [Fact]
    public async Task A_subject_has_one_routine_at_a_time_which_ends_when_it_is_not_wanted()
    {
        var passes = new List<int>();
        var child = RoutineOf("child", _ =>
        {
            passes.Add(Now);
            return Task.FromResult<PassResult>(new Done());
        }) with { IsWanted = () => Now is not (20 or >= 40) };
        var running = _runner.RunAsync(RoutineOf("parent", _ =>
            {
                _runner.Begin(child);
                return Task.FromResult<PassResult>(Now < 30 ? new Done() : new Finished());
            }));

        await PassSecondsAsync(39);
        Assert.False(running.IsCompleted);
        await PassSecondsAsync(1);

        await running;
        Assert.Equal([6, 16, 26, 36], passes);
    }

    [Fact]
    public async Task Failures_in_a_row_are_a_problem_since_the_first_and_news_if_their_reason_changes()
    {
        var token = TestContext.Current.CancellationToken;
        await Assert.ThrowsAsync<IOException>(() => _failures.WatchAsync<int>("work", () => throw new IOException("full"), null, token));
        _time.Advance(Failures.GracePeriod / 2);
        _failures.Add("work", "full");
        Assert.Empty(Lasting());
        _time.Advance(Failures.GracePeriod / 2);
        await _failures.WatchAsync("work", () => Task.FromResult(1), _ => "slow", token);
        await Assert.ThrowsAsync<IOException>(() => _failures.WatchAsync<int>("work", () => throw new IOException(), null, new(true)));

        Assert.Equal([("slow", _time.Start)], Lasting());
        Assert.Equal([true, false, true], _logged.Select(failure => failure.IsNews));
        await _failures.WatchAsync("work", () => Task.FromResult(1), null, token);
        Assert.Empty(Lasting());

        IEnumerable<(string, DateTimeOffset)> Lasting() =>
            _failures
                .Lasting(Failures.GracePeriod, failure => new("", "", failure.Reason, ""))
                .Select(each => (each.Detail, each.Since!.Value));
    }

    private Routine RoutineOf(string subject, Func<CancellationToken, Task<PassResult>> pass) =>
        new(subject, _failures, pass)
        {
            First = TimeSpan.FromSeconds(3),
            Interval = TimeSpan.FromSeconds(10),
            Retry = failures => TimeSpan.FromSeconds(2 + (2 * failures)),
        };

    /// <summary>Without the test's context, the runner goes on within each step of the clock.</summary>
    private Task PassSecondsAsync(int seconds) =>
        Task.Run(() =>
        {
            for (var second = 0; second < seconds; second++)
                _time.Advance(TimeSpan.FromSeconds(1));
        });
}
