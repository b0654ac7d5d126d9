using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Sweeps;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

public sealed class SweepHealthTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly SweepHealth _health;

    public SweepHealthTests() => _health = new(Options.Create(new SiloOptions()), _time, NullLogger<SweepHealth>.Instance);

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Passes_that_keep_failing_are_a_problem_until_one_succeeds()
    {
        var (passes, done) = (0, new List<int>());
        using var stopping = new CancellationTokenSource();
        var routine = new Routine("trims", _health.Failures, PassAsync)
        {
            Retry = _ => TimeSpan.FromMinutes(5),
            Check = TimeSpan.FromMinutes(5),
        };
        var running = new Runner(_time, stopping.Token).RunAsync(routine);
        Assert.Empty(await _health.FindProblemsAsync(End));

        // Without the test's context, the runner goes on within the call.
        await Task.Run(() => _time.Advance(TimeSpan.FromMinutes(5)), End);
        var problem = Assert.Single(await _health.FindProblemsAsync(End));
        Assert.Equal((ProblemNames.SweepBehind, "trims", 2), (problem.Kind, problem.Subject, Assert.Single(done)));
        Assert.EndsWith("Second.", problem.Detail);

        await Task.Run(() => _time.Advance(TimeSpan.FromMinutes(5)), End);
        Assert.Empty(await _health.FindProblemsAsync(End));
        await stopping.CancelAsync();
        await running;

        async Task<PassResult> PassAsync(CancellationToken _)
        {
            var pass = ++passes == 1 ? throw new IOException("First.") : NewPass();
            if (passes == 2)
                await pass.ForEachAsync([1, 2], async log =>
                    done.Add(log == 1 ? throw new IOException("Second.") : await Task.FromResult(log))
                );
            return pass.Result;
        }
    }

    [Fact]
    public async Task A_pass_that_does_not_end_is_a_problem()
    {
        var end = new TaskCompletionSource<int>();
        var running = _health.MeasureAsync(NewPass(), () => end.Task);
        _time.Advance(TimeSpan.FromHours(13));
        Assert.Contains("13 hours", Assert.Single(await _health.FindProblemsAsync(End)).Detail);
        end.SetResult(0);
        await running;
        Assert.Empty(await _health.FindProblemsAsync(End));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_pass_in_the_background_outlasts_the_loss_of_a_quorum_and_is_a_problem_meanwhile()
    {
        var (answer, end) = (new TaskCompletionSource<int>(), new TaskCompletionSource<int>());
        var pass = new Pass("trims", new WriteOnceOptions(), isUrgent: false, new(_time), End) { RetriesIndefinitely = true };
        var running = _health.MeasureAsync(pass, async () =>
            await pass.AskAsync(() => answer.Task.IsCompleted ? answer.Task : throw new NoQuorumException("Too few.", "Wait."))
            + await end.Task
        );

        await ProblemsAsync(count: 1);
        answer.SetResult(1);
        await ProblemsAsync(count: 0);
        end.SetResult(2);

        Assert.Equal(3, await running);

        Task ProblemsAsync(int count) => Eventually.IsAsync($"there are {count} problems", async () =>
            {
                _time.Advance(TimeSpan.FromMinutes(2));
                return running.IsCompleted || (await _health.FindProblemsAsync(End)).Count == count;
            });
    }

    [Fact]
    public async Task A_pass_keeps_to_an_eighth_of_the_rate_of_lists()
    {
        var row = AcceptorState.Initial with { Chosen = new(ProposalId.New(), new(new byte[60_000], "text/plain")) };
        var paying = NewPass(bytesPerSecond: 80_000).PayAsync(new StorePage([new(new RegisterKey("a"), row)], null));
        _time.Advance(TimeSpan.FromSeconds(5));
        Assert.False(paying.IsCompleted);
        _time.Advance(TimeSpan.FromSeconds(1));
        await paying;
    }

    private Pass NewPass(int bytesPerSecond = int.MaxValue) =>
        new("trims", new WriteOnceOptions { ListBytesPerSecond = bytesPerSecond }, isUrgent: false, new(_time), End);
}
