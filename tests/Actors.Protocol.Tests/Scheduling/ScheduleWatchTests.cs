using Actors.Protocol.Scheduling;

namespace Actors.Protocol.Tests.Scheduling;

/// <summary>When a schedule needs a person. An occurrence every 100 s, and times in seconds.</summary>
public sealed class ScheduleWatchTests
{
    private static readonly Occurrence Running =
            new(At(100))
            {
                State = OccurrenceState.Running,
                Attempt = 1,
                StartedAt = At(100),
            },
        Retried = Running with { State = OccurrenceState.Waiting, Error = "No paper.", EndedAt = At(110) },
        Failed = Retried with { State = OccurrenceState.Failed },
        Done = Running with { Planned = At(0), State = OccurrenceState.Done, StartedAt = At(0), EndedAt = At(250) };

    [Fact]
    public void An_occurrence_is_overdue_if_it_does_not_begin_or_holds_up_the_next_one()
    {
        Assert.Equal(130, OverdueFrom(With(new Occurrence(At(100)))));
        Assert.Equal(230, OverdueFrom(With(Running)));
        Assert.Equal(230, OverdueFrom(With(Retried) with { IsPaused = true }));
    }

    [Fact]
    public void An_option_or_occurrences_that_overlap_move_the_time()
    {
        Assert.Equal(110, OverdueFrom(With(Running), overdueAfter: At(10)));
        Assert.Equal(700, OverdueFrom(With(Running), overdueAfter: At(600)));
        Assert.Equal(730, OverdueFrom(With(Done, Running) with { Last = At(900) }, mayOverlap: true));
    }

    [Fact]
    public void What_is_due_and_does_not_open_is_overdue_too()
    {
        Assert.Equal(230, OverdueFrom(With(Done)));
        Assert.Equal(430, OverdueFrom(new Schedule()));
        Assert.Null(OverdueFrom(With(Done) with { IsPaused = true }));
        Assert.Null(OverdueFrom(With(Done) with { Calendar = "another" }));
    }

    [Fact]
    public void Attempts_fail_from_the_second_failure_on_or_if_the_first_is_not_soon_made_up_for()
    {
        Assert.False(Fails(139, Retried));
        Assert.False(Fails(999, Running with { Attempt = 2 }));
        Assert.True(Fails(141, Retried));
        Assert.True(Fails(110, Retried with { Attempt = 2 }));
        Assert.True(Fails(110, Running with { Attempt = 3 }));
    }

    [Fact]
    public void A_failed_occurrence_counts_until_a_later_one_is_done_or_an_operator_has_acted()
    {
        Assert.True(Fails(999, Done, Failed, Running with { Planned = At(200) }));
        Assert.False(Fails(999, Failed, Done));
        Assert.Null(ScheduleWatch.FindFailing(With(Failed) with { IsPaused = true }, At(999)));
        var cancelled = With(Running).Apply(Cancellation.StepFor("report", Running, At(120))!).Next;
        Assert.True(cancelled.Ends(Running.Planned));
        Assert.Null(ScheduleWatch.FindFailing(cancelled, At(999)));
    }

    /// <summary>An earlier attempt has done the work, and the later one hangs with the lock.</summary>
    [Fact]
    public void An_attempt_whose_work_is_done_ends_only_with_the_cancellation_of_a_later_occurrence()
    {
        var seen = With(Done, new Occurrence(At(100)));
        while (Cancellation.StepFor("report", seen.Occurrences[1], At(120)) is { } step)
        {
            Assert.False(seen.Ends(Done.Planned));
            seen = seen.Apply(step).Next;
        }
        Assert.True(seen.Ends(Done.Planned));
    }

    private static TimeSpan At(int seconds) => TimeSpan.FromSeconds(seconds);

    private static Schedule With(params Occurrence[] occurrences) =>
        new()
        {
            Calendar = new Every100().Id,
            Last = At(100),
            Occurrences = [.. occurrences],
        };

    private static bool Fails(int now, params Occurrence[] occurrences) =>
        ScheduleWatch.FindFailing(With(occurrences), At(now)) is not null;

    /// <summary>The last second in which nothing is overdue.</summary>
    private static int? OverdueFrom(Schedule seen, bool mayOverlap = false, TimeSpan? overdueAfter = null)
    {
        var watch = new ScheduleWatch(new Every100(), mayOverlap, overdueAfter, startedAt: At(350));
        return Enumerable.Range(0, 1000).Cast<int?>().FirstOrDefault(now => watch.FindOverdue(seen, At(now!.Value + 1)) is not null);
    }

    private sealed class Every100 : ICalendar
    {
        public string Id => "every 100 s";

        public TimeSpan? Next(TimeSpan after) => Latest(after) + At(100);

        public TimeSpan? Latest(TimeSpan until) => At((int)until.TotalSeconds / 100 * 100);
    }
}
