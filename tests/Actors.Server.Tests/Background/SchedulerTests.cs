using Actors.Server.Background;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>Jobs whose steps only take virtual time. Each test runs on one thread, so a seed repeats its run.</summary>
public sealed class SchedulerTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    private static readonly Dictionary<string, JobPriority> Priorities = new()
    {
        ["catch-up"] = JobPriority.CatchUp,
        ["copy"] = JobPriority.Copy,
        ["urgent"] = JobPriority.Urgent,
        ["low"] = JobPriority.Low,
    };

    private readonly FakeTimeProvider _time = new();
    private readonly Scheduler _scheduler;
    private readonly Dictionary<BackgroundJob, TimeSpan> _worked = [];
    private TimeSpan _busy;

    public SchedulerTests() => _scheduler = new(_time) { Budget = { BusyTime = () => _busy } };

    [Theory, InlineData("catch-up", 0.5), InlineData("copy", 0.25), InlineData("urgent", 0.5), InlineData("low", 0.125)]
    public Task A_job_takes_an_idle_node_and_keeps_its_share_beside_busy_callers(string priority, double share) =>
        RunAsync(() =>
        {
            var job = Start(Priorities[priority]);
            Assert.InRange(SharesAt(0)[job], 0.93, 0.99);
            Assert.Equal(share, SharesAt(1)[job], 0.03);
            Assert.InRange(SharesAt(0.1)[job], share + 0.1, 0.85);
            Assert.InRange(SharesAt(0)[job], 0.8, 0.99);
        });

    [Fact]
    public Task Jobs_share_one_budget_and_redundancy_goes_first() =>
        RunAsync(() =>
        {
            BackgroundJob[] others = [Start(JobPriority.Low), Start(JobPriority.Low), Start(JobPriority.Low)];
            Assert.InRange(SharesAt(1).Values.Sum(), 0.12, 0.18);
            var copy = Start(JobPriority.Copy);
            var shares = SharesAt(1);
            Assert.InRange(shares[copy], 0.18, 0.25);
            Assert.All(others, job => Assert.InRange(shares[job], 0.01, 0.05));
        });

    [Fact]
    public Task A_hung_step_delays_no_other_job() =>
        RunAsync(() =>
        {
            using var hung = _scheduler.Begin("hung", JobPriority.CatchUp);
            var job = Start(JobPriority.Low);
            Assert.Equal(0.125, SharesAt(1)[job], 0.01);
            var resting = hung.RestAsync(0, default);
            Advance(2_100, 1);
            Assert.True(resting.IsCompleted);
        });

    [Fact]
    public Task A_job_does_not_yield_to_its_own_requests() =>
        RunAsync(() =>
        {
            var job = Start(JobPriority.Low, loadsAcceptors: true);
            Assert.InRange(SharesAt(0)[job], 0.93, 0.99);
        });

    [Fact]
    public Task A_job_hurries_before_its_deadline_but_keeps_its_rate_limit() =>
        RunAsync(() =>
        {
            var job = Start(JobPriority.Low);
            job.UrgentAfter = TimeSpan.FromSeconds(20);
            Assert.Equal(0.125, SharesAt(1)[job], 0.01);
            Assert.Equal(0.5, SharesAt(1)[job], 0.03);
            job.RateLimit = 50;
            Assert.Equal(0.2, SharesAt(0)[job], 0.005);
        });

    [Fact]
    public Task A_job_is_listed_with_its_progress_and_last_error_until_it_has_finished() =>
        RunAsync(() =>
        {
            var step = new TaskCompletionSource();
            _ = _scheduler.Until(default).RunAsync(new("scrub", new(_time), PassAsync));
            Assert.Empty(_scheduler.List());
            Advance(1_000, 0);
            AssertListed("half", null);
            step.SetException(new IOException("Full."));
            AssertListed("waits for a retry", "Full.");
            step = new();
            Advance(2_000, 0);
            AssertListed("half", "Full.");
            step.SetResult();
            Assert.Empty(_scheduler.List());

            void AssertListed(string progress, string? error) =>
                Assert.Equal([("scrub", progress, error)], _scheduler.List().Select(job => (job.Name, job.Progress, job.LastError)));

            async Task<PassResult> PassAsync(CancellationToken _)
            {
                using var job = _scheduler.Begin("scrub", JobPriority.Low);
                job.Progress = () => "half";
                await step.Task;
                return new PassResult.Finished();
            }
        });

    [Theory, InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    public Task Jobs_of_all_priorities_finish_through_failures_and_restarts_while_callers_saturate_the_node(int seed) =>
        RunAsync(() =>
        {
            var (random, left) = (new Random(seed), Priorities.Keys.ToDictionary(name => name, _ => 300));
            for (var starts = 0; left.Values.Sum() > 0; starts++)
            {
                Assert.True(starts < 100, $"Steps left: {string.Join(", ", left)}");
                using var stopping = new CancellationTokenSource();
                var runner = _scheduler.Until(stopping.Token);
                var all = Task.WhenAll(Priorities.Keys.Select(name => runner.RunAsync(new(name, new(_time), end => PassAsync(name, end)))));
                Advance(random.Next(5_000), 1);
                stopping.Cancel();
                Assert.True(all.Wait(Hang.OfWait));
                Assert.Empty(_scheduler.Budget.Jobs);
            }

            async Task<PassResult> PassAsync(string name, CancellationToken stopping)
            {
                using var job = _scheduler.Begin(name, Priorities[name]);
                for (; left[name] > 0; left[name]--)
                {
                    await job.RetryAsync(() => StepAsync(stopping), (failure, _) => failure is TimeoutException, 200 * Tick, stopping);
                    await job.RestAsync(1, stopping);
                }
                return new PassResult.Finished();
            }

            Task StepAsync(CancellationToken stopping) =>
                random.Next(200) switch
                {
                    0 => Task.Delay(Timeout.Infinite, stopping),
                    < 4 => throw new IOException(),
                    < 10 => throw new TimeoutException(),
                    _ => Task.Delay(random.Next(1, 10) * Tick, _time, stopping),
                };
        });

    /// <summary>Without the test's context, jobs continue within each tick of the clock.</summary>
    private static Task RunAsync(Action test) => Task.Run(test, TestContext.Current.CancellationToken);

    /// <summary>Starts an endless job with steps of 4 ms.</summary>
    private BackgroundJob Start(JobPriority priority, bool loadsAcceptors = false)
    {
        var job = _scheduler.Begin("job", priority);
        _ = WorkAsync();
        return job;

        async Task WorkAsync()
        {
            while (true)
            {
                await Task.Delay(4 * Tick, _time);
                _worked[job] = _worked.GetValueOrDefault(job) + (4 * Tick);
                _busy += loadsAcceptors ? 4 * Tick : TimeSpan.Zero;
                await job.RestAsync(1, default);
            }
        }
    }

    /// <summary>The part of the next 20 s in which each job works.</summary>
    private Dictionary<BackgroundJob, double> SharesAt(double utilization)
    {
        _worked.Clear();
        Advance(20_000, utilization);
        return _worked.ToDictionary(job => job.Key, job => job.Value.TotalSeconds / 20);
    }

    private void Advance(int ticks, double utilization)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            _busy += utilization * Tick;
            _time.Advance(Tick);
        }
    }
}
