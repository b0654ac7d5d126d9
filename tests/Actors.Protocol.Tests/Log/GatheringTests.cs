namespace Actors.Protocol.Log.Tests;

/// <summary>Callers in a loop gain by the wait between two slots, and other callers lose next to nothing. All times are made up: a slot
/// takes about a millisecond, and timers tick every 4 ms, as on Linux.</summary>
public sealed class GatheringTests
{
    [Theory]
    [InlineData(2, 0.3, 1.3)]
    [InlineData(3, 0.3, 1.25)]
    [InlineData(12, 0.1, 1.4)]
    public void Callers_that_append_again_at_once_share_each_slot(int callers, double pauseMs, double gain) =>
        Assert.InRange(Ratio(gathering => Run(gathering, callers, pauseMs).Count), gain, 2);

    [Theory]
    [InlineData(1, 0.1)]
    [InlineData(3, 1)]
    [InlineData(3, 3)]
    [InlineData(12, 1)]
    public void A_single_caller_and_callers_that_take_their_time_lose_nothing(int callers, double pauseMs) =>
        Assert.InRange(Ratio(gathering => Run(gathering, callers, pauseMs).Count), 0.97, 2);

    /// <summary>They are mostly back in time, and all wait for the slowest.</summary>
    [Fact]
    public void The_worst_callers_lose_about_a_tenth() =>
        Assert.InRange(Ratio(gathering => Run(gathering, callers: 12, pauseMs: 0.5).Count), 0.87, 1);

    [Theory]
    [InlineData(20)]
    [InlineData(3)]
    [InlineData(1)]
    [InlineData(0.3)]
    [InlineData(0.05)]
    public void Entries_that_come_independently_of_answers_are_hardly_delayed(double pauseMs) =>
        Assert.InRange(Ratio(gathering => Run(gathering, callers: null, pauseMs).Average()), 0.95, 1.05);

    [Fact]
    public void A_wait_ends_when_a_slot_is_full_and_after_5_ms_however_slow_slots_are()
    {
        var gathering = new Gathering();
        gathering.OnAnswered(answered: 100, open: 0, Ms(1000));
        Assert.Equal(Ms(4), gathering.TakeWait(open: 1, fillSlot: false, Ms(1001)));
        Assert.Null(gathering.TakeWait(open: 2, fillSlot: true, Ms(1002)));

        gathering.OnAnswered(answered: 2, open: 0, Ms(2000));
        Assert.NotNull(gathering.TakeWait(open: 1, fillSlot: false, Ms(2004)));
        Assert.Null(gathering.TakeWait(open: 1, fillSlot: false, Ms(2005)));
    }

    private static double Ratio(Func<Gathering?, double> measure) => measure(new Gathering()) / measure(null);

    private static TimeSpan Ms(double ms) => TimeSpan.FromMilliseconds(ms);

    /// <summary>How long each entry of a minute has waited for its answer.</summary>
    /// <param name="gathering">Null for a writer that never waits.</param>
    /// <param name="callers">How many append in a loop; null if entries come whatever is answered.</param>
    /// <param name="pauseMs">The mean of the random time until a caller's next entry, or between two entries.</param>
    private static List<double> Run(Gathering? gathering, int? callers, double pauseMs)
    {
        var (random, events, waited) = (new Random(1), new PriorityQueue<Action, double>(), new List<double>());
        List<double> waiting = [];
        var (now, isUnderWay) = (0.0, false);
        for (var i = 0; i < (callers ?? 1); i++)
            ComeLater();
        while (events.TryDequeue(out var happen, out now) && now < 60_000)
        {
            happen();
            if (isUnderWay || waiting.Count == 0)
                continue;
            if (gathering?.TakeWait(waiting.Count, fillSlot: false, Ms(now)) is { } wait)
                events.Enqueue(static () => { }, 4 * Math.Ceiling((now + wait.TotalMilliseconds + 0.01) / 4));
            else
                Send(waiting);
        }
        return waited;

        void ComeLater() => events.Enqueue(Come, now - (pauseMs * Math.Log(1 - random.NextDouble())));

        void Come()
        {
            waiting.Add(now);
            if (callers is null)
                ComeLater();
        }

        void Send(List<double> slot)
        {
            (waiting, isUnderWay) = ([], true);
            events.Enqueue(() => Answer(slot), now + 0.8 + (0.4 * random.NextDouble()));
        }

        void Answer(List<double> slot)
        {
            isUnderWay = false;
            waited.AddRange(slot.Select(came => now - came));
            gathering?.OnAnswered(slot.Count, waiting.Count, Ms(now));
            if (callers is not null)
                slot.ForEach(_ => ComeLater());
        }
    }
}
