using Actors.Log.Locks;

namespace Actors.Log.Tests;

/// <summary>A job that runs once for all processes.</summary>
public sealed class RunOnceTests
{
    private const string Report = "report/2026-11-30";

    private readonly MemoryRegisters _registers = new();
    private int _attempts;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task All_callers_get_the_result_of_one_attempt()
    {
        await using LockService one = new(_registers),
            two = new(_registers);
        var results = await Task.WhenAll(
            Enumerable.Range(0, 40).Select(i => (i % 2 == 0 ? one : two).RunOnceAsync(Report, WriteAsync, Token))
        );
        Assert.All(results, result => Assert.Equal("attempt 1", result));
        await using var later = new LockService(_registers);
        Assert.Equal("attempt 1", await later.RunOnceAsync(Report, WriteAsync, Token));
        Assert.Equal("attempt 2", await later.RunOnceAsync("report/2026-12-31", WriteAsync, Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_next_attempt_begins_after_a_process_died_and_a_late_result_does_not_count()
    {
        var (cut, started, back) = (_registers.Connect(), new TaskCompletionSource<long>(), new TaskCompletionSource<string>());
        await using var dying = new LockService(cut, options: new LockOptions { Lease = LockOptions.LeaseMin });
        await using var living = new LockService(_registers);
        var first = dying.RunOnceAsync(
            Report,
            (token, _) =>
            {
                started.TrySetResult(token);
                return back.Task;
            },
            Token
        );
        var earlier = await started.Task;
        cut.Fault = RegisterFaults.NoQuorum;
        var second = await living.RunOnceAsync(Report, (token, _) => Task.FromResult($"{token > earlier}"), Token);
        Assert.Equal("True", second);
        cut.Fault = null;
        back.SetResult("late");
        Assert.Equal("True", await first);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_whose_job_throws_is_told_and_the_next_one_makes_an_attempt()
    {
        await using var locks = new LockService(_registers);
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            locks.RunOnceAsync<string>(Report, (_, _) => throw new InvalidOperationException("No paper."), Token)
        );
        Assert.Equal("No paper.", failure.Message);
        Assert.Equal("attempt 1", await locks.RunOnceAsync(Report, WriteAsync, Token));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(70_000, 'x', "at most 65536 bytes")]
    [InlineData(1, 0xd83d, "surrogate")]
    public async Task A_finished_job_whose_result_cannot_be_stored_is_not_repeated(int length, int character, string cause)
    {
        await using var locks = new LockService(_registers);
        var first = await Assert.ThrowsAsync<ArgumentException>(() =>
            locks.RunOnceAsync(Report, (_, _) => Task.FromResult(new string((char)character, length)), Token)
        );
        var later = await Assert.ThrowsAsync<ArgumentException>(() => locks.RunOnceAsync(Report, WriteAsync, Token));
        Assert.Equal((first.Message, 0), (later.Message, _attempts));
        Assert.Contains("The job has finished", first.Message, StringComparison.Ordinal);
        Assert.Contains(cause, first.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_job_that_finishes_after_its_caller_was_cancelled_is_recorded()
    {
        await using var locks = new LockService(_registers);
        using var caller = new CancellationTokenSource();
        var first = locks.RunOnceAsync(
            Report,
            async (_, _) =>
            {
                await caller.CancelAsync();
                return "first";
            },
            caller.Token
        );
        Assert.Equal("first", await first);
        Assert.Equal("first", await locks.RunOnceAsync(Report, WriteAsync, Token));
    }

    /// <summary>A caller that has waited for the lock, and not heard of the result, looks for it first.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task No_attempt_begins_once_there_is_a_result()
    {
        var (deaf, started, ready) = (_registers.Connect(), new TaskCompletionSource(), new TaskCompletionSource<string>());
        deaf.Fault = RegisterFaults
            .DelayUntil(new TaskCompletionSource().Task)
            .When(call => call.Kind == RegisterCallKind.Wait && call.Key.Value.StartsWith("locks/once/", StringComparison.Ordinal));
        await using LockService one = new(_registers),
            two = new(deaf);
        var first = one.RunOnceAsync(
            Report,
            (_, _) =>
            {
                started.SetResult();
                return ready.Task;
            },
            Token
        );
        await started.Task;
        var second = two.RunOnceAsync(Report, WriteAsync, Token);
        ready.SetResult("first");
        Assert.Equal(["first", "first"], await Task.WhenAll(first, second));
        Assert.Equal(0, _attempts);
    }

    [Fact]
    public async Task A_name_that_no_run_can_have_is_refused()
    {
        await using var locks = new LockService(_registers);
        foreach (var name in new[] { "", new string('r', 201), "\ud83d" })
            await Assert.ThrowsAnyAsync<ArgumentException>(() => locks.RunOnceAsync(name, WriteAsync, Token));
    }

    private Task<string> WriteAsync(long token, CancellationToken lost) =>
        Task.FromResult($"attempt {Interlocked.Increment(ref _attempts)}");
}
