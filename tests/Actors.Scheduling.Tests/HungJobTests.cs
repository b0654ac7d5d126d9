using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Scheduling;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Scheduling.Tests;

/// <summary>A job that does not end stops no schedule for good, and operators see it.</summary>
public sealed class HungJobTests : IAsyncDisposable
{
    private const string Hourly = "0 * * * *",
        Name = ScheduledNodes.Schedule;

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1),
        Second = TimeSpan.FromSeconds(1);

    private readonly ScheduledNodes _nodes = new();
    private readonly TaskCompletionSource _end = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static TheoryData<string> Ways => ["awaits", "blocks", "blocks when it is told"];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        _end.TrySetResult();
        return _nodes.DisposeAsync();
    }

    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Ways))]
    public async Task At_its_time_limit_a_job_is_abandoned_and_the_next_attempt_has_a_greater_token(string way)
    {
        await HangAsync(way, o => (o.TimeLimit, o.RetryDelay) = (TimeSpan.FromMinutes(1), TimeSpan.Zero));
        var first = _nodes.Begun.Single();
        _nodes.Move(59 * Second);
        Assert.Equal(OccurrenceState.Running, (await _nodes.ShowAsync()).Occurrences[0].State);
        await _nodes.MoveUntilAsync("it is abandoned", Attempts.Grace, status => status.Abandoned is [_]);
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done, Attempts: 2 }]);
        Assert.True(_nodes.Begun.Last().Attempt.Token > first.Attempt.Token);
        Assert.Equal([new AbandonedJob { Planned = first.Attempt.Planned, Node = first.Node }], (await _nodes.ShowAsync()).Abandoned!);

        _end.SetResult();
        await _nodes.UntilAsync("nothing runs any more", status => status.Abandoned is []);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_job_that_ends_at_its_time_limit_has_failed_and_is_a_problem_until_one_succeeds()
    {
        await HangAsync("obeys", o => (o.TimeLimit, o.Attempts) = (TimeSpan.FromMinutes(1), 1));
        _nodes.Move(60 * Second);
        var status = await _nodes.UntilAsync("it has failed", status => status.Occurrences is [{ State: OccurrenceState.Failed }]);
        Assert.Equal("failed: The attempt took longer than its time limit of 00:01:00.", status.Occurrences[0].Summary);
        Assert.Empty(status.Abandoned!);
        var problem = Assert.Single(await _nodes.FindProblemsAsync());
        Assert.Equal((ProblemNames.ScheduleFailed, Name), (problem.Kind, problem.Subject));
        Assert.Contains("time limit", problem.Detail, StringComparison.Ordinal);

        await _nodes["n1"].RunAsync(Name, Token);
        await _nodes.UntilAsync("another one is done", status => status.Occurrences is [{ State: OccurrenceState.Done }, _]);
        Assert.Empty(await _nodes.FindProblemsAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_schedule_that_fails_again_is_a_problem_since_its_first_failure()
    {
        _nodes.Work = (_, _, _) => throw new InvalidOperationException();
        await _nodes.StartAsync(Hourly, o => o.Attempts = 1);
        await _nodes.UntilKnownAsync(Hourly);
        _nodes.Move(Hour);
        var first = await _nodes.UntilAsync("one has failed", status => status.Occurrences is [{ State: OccurrenceState.Failed }]);
        _nodes.Move(Hour);
        await _nodes.UntilAsync("two have failed", status => status.Occurrences is [{ State: OccurrenceState.Failed }, _]);
        Assert.Equal(first.Occurrences[0].EndedAt, Assert.Single(await _nodes.FindProblemsAsync()).Since);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_work_of_an_abandoned_job_counts_if_the_occurrence_has_no_result_yet()
    {
        await HangAsync("awaits", o => (o.TimeLimit, o.RetryDelay) = (Second, Hour));
        await _nodes.MoveUntilAsync("it waits", Attempts.Grace, status => status.Occurrences is [{ State: OccurrenceState.Waiting }]);
        _end.SetResult();
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done, Attempts: 1 }]);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Ways))]
    public async Task Without_a_limit_it_is_overdue_until_an_operator_cancels_it_at_any_node(string way)
    {
        await HangAsync(way);
        var (node, first) = _nodes.Begun.Single();
        _nodes.Move(Hour + (29 * Second));
        Assert.Empty(await _nodes.FindProblemsAsync());
        _nodes.Move(2 * Second);
        var problem = Assert.Single(await _nodes.FindProblemsAsync());
        Assert.Equal((ProblemNames.ScheduleOverdue, Name), (problem.Kind, problem.Subject));
        Assert.Contains($"attempt 1 runs on {node}", problem.Detail, StringComparison.Ordinal);
        Assert.EndsWith($"actors schedule cancel {Name}", problem.Remedy, StringComparison.Ordinal);

        Assert.True(await _nodes[node == "n1" ? "n3" : "n1"].CancelAsync(Name, cancellationToken: Token));
        Assert.True(Assert.Single((await _nodes.ShowAsync()).Abandoned!).HoldsLock);
        await _nodes.MoveUntilAsync("it is abandoned", Attempts.Grace, status => status.Abandoned is [{ HoldsLock: false }]);
        await _nodes.UntilAsync("the next one is done", status => status.Occurrences is [{ State: OccurrenceState.Done }, _]);
        Assert.Empty(await _nodes.FindProblemsAsync());

        _end.SetResult();
        var status = await _nodes.UntilAsync("nothing runs any more", status => status.Abandoned is []);
        Assert.Equal((first.Planned, "cancelled by an operator"), (status.Occurrences[1].Planned, status.Occurrences[1].Summary));
        Assert.False(await _nodes["n1"].CancelAsync(Name, cancellationToken: Token));
        Assert.False(await _nodes["n1"].CancelAsync(Name, status.Occurrences[0].Planned, Token));
        Assert.True(await _nodes["n1"].CancelAsync(Name, first.Planned, Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_occurrence_that_waits_names_the_one_before_it_and_can_be_cancelled()
    {
        await HangAsync("obeys");
        _nodes.Move(Second);
        await _nodes["n1"].RunAsync(Name, Token);
        var (added, hung) = (await _nodes.ShowAsync()).Occurrences is [var one, var other] ? (one, other) : default;
        Assert.Equal(hung.Planned, added.WaitsFor);
        _nodes.Move(31 * Second);
        Assert.Contains("waits for that of", Assert.Single(await _nodes.FindProblemsAsync()).Detail, StringComparison.Ordinal);

        Assert.True(await _nodes["n3"].CancelAsync(Name, added.Planned, Token));
        Assert.True(await _nodes.ShowAsync() is { Occurrences: [{ Cancelled: true, Attempts: 0, Node: null }, { Cancelled: false }] });
        Assert.True(await _nodes["n3"].CancelAsync(Name, cancellationToken: Token));
        await _nodes.UntilAsync("its job has ended", status => status.Abandoned is []);
        Assert.Single(_nodes.Begun);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_process_with_too_many_abandoned_jobs_begins_no_more()
    {
        await _nodes.StartAsync(Hourly, null, "n2");
        var abandoned = new AbandonedJobs(_nodes.StoreOf("n2"), Hour, NullLogger.Instance);
        for (var token = 0; token < AbandonedJobs.CountMax; token++)
        {
            abandoned.RequireRoom();
            await abandoned.AddAsync(new(Name, ScheduledNodes.Start, 1, token), "", _end.Task);
        }
        Assert.Throws<InvalidOperationException>(abandoned.RequireRoom);
        _end.SetResult();
        await Eventually.IsAsync("there is room", () => Task.FromResult(Record.Exception(abandoned.RequireRoom) is null));
    }

    /// <summary>Begins the first attempt, which does not end.</summary>
    private async Task HangAsync(string way, Action<ScheduleOptions>? configure = null)
    {
        _nodes.Work = async (_, _, lost) =>
        {
            if (_nodes.Begun.Count > 1)
                return;
            if (way == "blocks")
                _end.Task.Wait(CancellationToken.None);
            if (way == "blocks when it is told")
                lost.Register(() => _end.Task.Wait(CancellationToken.None));
            await _end.Task.WaitAsync(way == "obeys" ? lost : CancellationToken.None);
        };
        await _nodes.StartAsync(Hourly, configure);
        await _nodes.UntilKnownAsync(Hourly);
        _nodes.Move(Hour);
        await _nodes.UntilBegunAsync(1);
        await _nodes.UntilAsync("it runs", status => status.Occurrences is [{ State: OccurrenceState.Running }]);
    }
}
