using Actors.Protocol.Scheduling;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Actors.Scheduling.Tests;

/// <summary>What becomes of the occurrences of a schedule when clocks are wrong, and nodes stop or stand still.</summary>
public sealed class ScheduleServiceTests : IAsyncDisposable
{
    private const string Daily = "0 18 * * *";

    private static readonly DateTimeOffset First = ScheduledNodes.Start.AddHours(6);

    private readonly ScheduledNodes _nodes = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_occurrence_runs_once_and_only_when_a_majority_of_the_clocks_says_that_it_is_due()
    {
        await _nodes.StartAsync(Daily);
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(TimeSpan.FromDays(400), "n1");
        await _nodes.UntilStoredAsync("n1 has said so", schedule => schedule.Reports.ContainsKey("n1"));
        Assert.Empty(_nodes.Begun);

        _nodes.Move(TimeSpan.FromHours(6), "n2");
        var status = await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);
        var (_, attempt) = Assert.Single(_nodes.Begun);
        Assert.Equal((First, 1), (attempt.Planned, attempt.Number));
        Assert.Equal((First, First.AddDays(1)), (status.Occurrences[0].Planned, status.Next));

        // The third clock comes to the same time, and a clock is set back.
        _nodes.Move(TimeSpan.FromHours(6), "n3");
        _nodes.Clocks["n2"].AdjustTime(ScheduledNodes.Start);
        _nodes.Move(TimeSpan.FromHours(6), "n2");
        await _nodes.UntilStoredAsync("the clocks agree on the next one", schedule => schedule.Reports.Count == 1);
        Assert.Single(_nodes.Begun);
    }

    /// <summary>A machine that has lost its clock starts in 1970, and its occurrences of that year are not due.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_wrong_clock_does_not_tell_since_when_a_schedule_counts()
    {
        _nodes.Clocks["n1"].AdjustTime(DateTimeOffset.UnixEpoch.AddHours(1));
        await _nodes.StartAsync(Daily, o => o.Missed = Missed.RunAll);
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(TimeSpan.FromHours(6));
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);
        Assert.Equal(First, Assert.Single(_nodes.Begun).Attempt.Planned);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(Missed.RunAll, new[] { 0, 1, 2 }, OccurrenceState.Done)]
    [InlineData(Missed.RunLatest, new[] { 2 }, OccurrenceState.Done)]
    [InlineData(Missed.Skip, new int[0], OccurrenceState.Missed)]
    public async Task After_an_outage_all_run_or_the_latest_or_none(Missed missed, int[] days, OccurrenceState last)
    {
        await _nodes.StartAsync(Daily, o => o.Missed = missed);
        await _nodes.UntilKnownAsync(Daily);
        await _nodes.StopAsync();
        _nodes.Move(TimeSpan.FromDays(3));
        await _nodes.StartAsync(Daily, o => o.Missed = missed);
        var status = await _nodes.UntilAsync("the latest has a result", status =>
            status.Occurrences.Count > 0 && status.Occurrences[0].Planned == First.AddDays(2) && status.Occurrences[0].State == last
        );
        Assert.Equal(days.Select(day => First.AddDays(day)), _nodes.Begun.Select(begun => begun.Attempt.Planned));
        Assert.Equal(First.AddDays(3), status.Next);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_attempt_that_fails_is_repeated_after_pauses_that_grow_and_not_without_end()
    {
        _nodes.Work = (_, _, _) => throw new InvalidOperationException("No paper.\ud800");
        await _nodes.StartAsync(Daily, o => (o.Attempts, o.RetryDelay) = (3, TimeSpan.FromMinutes(10)));
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(TimeSpan.FromHours(6));
        foreach (var (attempt, pause) in new[] { (1, 10), (2, 20) })
        {
            await _nodes.UntilAsync("it waits", status => status.Occurrences is [{ State: OccurrenceState.Waiting, Error: not null }]);
            Assert.Equal(attempt, _nodes.Begun.Count);
            _nodes.Move(TimeSpan.FromMinutes(pause - 1));
            Assert.Equal(attempt, _nodes.Begun.Count);
            await Eventually.IsAsync("the next attempt begins", () =>
            {
                _nodes.Move(TimeSpan.FromSeconds(10));
                return Task.FromResult(_nodes.Begun.Count > attempt);
            });
        }
        var status = await _nodes.UntilAsync("it has failed", status => status.Occurrences is [{ State: OccurrenceState.Failed }]);
        Assert.Equal("failed, after 3 attempts: InvalidOperationException: No paper.\ufffd", status.Occurrences[0].Summary);
        Assert.Equal([1, 2, 3], _nodes.Begun.Select(begun => begun.Attempt.Number));
    }

    /// <summary>The process of the first attempt stands still, without noticing it.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Another_node_repeats_an_attempt_that_has_lost_its_lock_and_the_first_result_counts()
    {
        var (stuck, goesOn) = (new TaskCompletionSource(), new TaskCompletionSource());
        _nodes.Work = (_, attempt, _) => attempt.Number == 1 ? stuck.Task : goesOn.Task;
        await _nodes.StartAsync(Daily, o => (o.Lease, o.RetryDelay) = (TimeSpan.FromMinutes(2), TimeSpan.Zero));
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(TimeSpan.FromHours(6));
        await Eventually.IsAsync("an attempt begins", () => Task.FromResult(_nodes.Begun.Count == 1));
        var (node, first) = _nodes.Begun.Single();
        string[] others = [.. _nodes.Clocks.Keys.Where(other => other != node)];
        await Eventually.IsAsync("another one begins", () =>
        {
            if (_nodes.Begun.Count == 1)
                _nodes.Move(TimeSpan.FromSeconds(5), others);
            return Task.FromResult(_nodes.Begun.Count == 2);
        });
        var (other, second) = _nodes.Begun.Last();
        Assert.NotEqual(node, other);
        Assert.True(second.Token > first.Token);
        Assert.Equal((first.Planned, 2), (second.Planned, second.Number));

        stuck.SetResult();
        var status = await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);
        Assert.Equal(node, status.Occurrences[0].Node);
        goesOn.SetException(new InvalidOperationException("Too late."));
        Assert.Equal(OccurrenceState.Done, (await _nodes.ShowAsync()).Occurrences[0].State);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_attempt_that_stops_with_its_node_does_not_count_and_another_node_begins_at_once()
    {
        _nodes.Work = (_, _, lost) => _nodes.Begun.Count == 1 ? Task.Delay(Timeout.Infinite, lost) : Task.CompletedTask;
        await _nodes.StartAsync(Daily, o => o.Attempts = 1);
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(TimeSpan.FromHours(6));
        await Eventually.IsAsync("an attempt begins", () => Task.FromResult(_nodes.Begun.Count == 1));
        await _nodes.StopAsync(_nodes.Begun.Single().Node);
        await Eventually.IsAsync("another one begins", () => Task.FromResult(_nodes.Begun.Count == 2));
        Assert.Equal([1, 1], _nodes.Begun.Select(begun => begun.Attempt.Number));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_operator_runs_pauses_and_resumes_a_schedule()
    {
        await _nodes.StartAsync(Daily);
        await _nodes.UntilKnownAsync(Daily);
        Assert.False(await _nodes["n1"].RunAsync("other", Token));
        Assert.True(await _nodes["n1"].PauseAsync(ScheduledNodes.Schedule, Token));
        Assert.Null((await _nodes.ShowAsync()).Next);
        Assert.True(await _nodes["n1"].RunAsync(ScheduledNodes.Schedule, Token));
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);

        _nodes.Move(TimeSpan.FromHours(7));
        await _nodes.UntilStoredAsync("it is left out", schedule => schedule.Last == First - DateTimeOffset.UnixEpoch);
        Assert.True(await _nodes["n3"].ResumeAsync(ScheduledNodes.Schedule, Token));
        _nodes.Move(TimeSpan.FromHours(23));
        await _nodes.UntilAsync("the next one is done", status => status.Occurrences is [{ State: OccurrenceState.Done }, _]);
        Assert.Equal([ScheduledNodes.Start, First.AddDays(1)], _nodes.Begun.Select(begun => begun.Attempt.Planned));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_schedule_runs_on_demand_before_a_node_has_told_of_it()
    {
        // Without its services, n1 tells nothing.
        _nodes.Services = (_, services) => services.RemoveAll<IHostedService>();
        await _nodes.StartAsync(Daily, null, "n1");
        var asked = _nodes["n1"].RunAsync(ScheduledNodes.Schedule, Token);
        Assert.False(await _nodes["n1"].RunAsync("other", Token));
        _nodes.Services = null;
        await _nodes.StartAsync(Daily, null, "n2", "n3");
        Assert.True(await asked);
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);
    }

    /// <summary>The clocks move by less than the lease: an attempt that loses its lock may be repeated at any time.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Occurrences_that_may_overlap_run_at_the_same_time()
    {
        const string twice = "0 18,19 * * *";
        var end = new TaskCompletionSource();
        _nodes.Work = (_, _, _) => end.Task;
        await _nodes.StartAsync(twice, o => o.MayOverlap = true);
        await _nodes.UntilKnownAsync(twice);
        _nodes.Move(TimeSpan.FromHours(6));
        await _nodes.UntilBegunAsync(1);
        _nodes.Move(TimeSpan.FromHours(1));
        await _nodes.UntilBegunAsync(2);
        Assert.Equal([OccurrenceState.Running, OccurrenceState.Running], (await _nodes.ShowAsync()).Occurrences.Select(each => each.State));
        Assert.Equal([(First, 1), (First.AddHours(1), 1)], _nodes.Begun.Select(begun => (begun.Attempt.Planned, begun.Attempt.Number)));
        end.SetResult();
    }

    /// <summary>A rolling upgrade to another expression. The day has an occurrence by the former one, and none by the new one that was
    /// due before it counted.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Another_expression_counts_once_a_majority_of_the_nodes_has_it()
    {
        const string earlier = "0 15 * * *";
        await _nodes.StartAsync(Daily);
        await _nodes.UntilKnownAsync(Daily);
        await _nodes.StopAsync("n1");
        await _nodes.StartAsync(earlier, null, "n1");
        await _nodes.UntilKnownAsync(earlier, nodes: 1);
        _nodes.Move(TimeSpan.FromHours(6));
        await _nodes.UntilAsync("the former one runs", status => status.Occurrences is [{ State: OccurrenceState.Done }]);

        await _nodes.StopAsync("n2", "n3");
        await _nodes.StartAsync(earlier, null, "n2", "n3");
        await _nodes.UntilKnownAsync(earlier);
        _nodes.Move(TimeSpan.FromHours(21));
        await _nodes.UntilAsync("the new one runs", status => status.Occurrences is [{ State: OccurrenceState.Done }, _]);
        Assert.Equal([First, First.AddHours(21)], _nodes.Begun.Select(begun => begun.Attempt.Planned));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_goes_on_after_a_time_without_a_quorum()
    {
        await _nodes.StartAsync(Daily);
        await _nodes.UntilKnownAsync(Daily);
        foreach (var registers in _nodes.Registers.Values)
            registers.Fault = RegisterFaults.NoQuorum;
        _nodes.Move(TimeSpan.FromHours(6));
        foreach (var registers in _nodes.Registers.Values)
            registers.Fault = null;
        await Eventually.IsAsync("it runs", () =>
        {
            _nodes.Move(TimeSpan.FromSeconds(1));
            return Task.FromResult(_nodes.Begun.Count == 1);
        });
    }
}
