using Actors.Protocol.Register;
using Actors.Protocol.Reminders;

namespace Actors.Protocol.Tests.Reminders;

/// <summary>The rules of reminders that the simulated worlds do not reach: large numbers, wrong clocks and stored bytes.</summary>
public sealed class AgendaTests
{
    private static readonly TimeSpan Now = TimeSpan.FromDays(700_000),
        Hour = TimeSpan.FromHours(1);

    private readonly Agenda<int> _agenda = new(new(Hour, 2 * Hour));

    [Fact]
    public void A_record_of_progress_keeps_its_bytes()
    {
        var record = new TickProgress("alarm", 1, [(new(0x2000_0001, 0x2000_0002), new(300))]).WriteOver([]);

        Assert.Equal("01808080800203000001AC02FCFFFFFF0100", Convert.ToHexString(record));
    }

    [Fact]
    public void Too_many_stuck_ticks_fit_into_a_register_with_earlier_marks()
    {
        List<(RingPart, TimeSpan)> marks = [(TickProgress.PartAt(0), Now)];
        marks.AddRange(Enumerable.Range(1, 20_000).Select(i => (new RingPart((uint)i * 20_000, (uint)i * 20_000), Now - (i * Hour))));

        var (record, read) = (new TickProgress("alarm", 0, marks).WriteOver([]), new RingMap<TimeSpan>());

        Assert.InRange(record.Length, 1, RegisterValue.MaxBytes);
        TickProgress.Decode(record, read);
        Assert.All(marks.Skip(1), stuck => Assert.InRange(read[stuck.Item1.First], new(1), stuck.Item2));
    }

    [Fact]
    public void A_clock_that_was_a_year_ahead_silences_no_reminder()
    {
        var (stored, future) = (new RingMap<TimeSpan>(), Now + TimeSpan.FromDays(365));
        stored.Set(RingPart.Whole[0], future);
        _agenda.Take("alarm", RingPart.Whole, stored, Now);

        _agenda.OnPage(_agenda.NextPage(Now)!, uint.MaxValue, [(1, 1, new(1, Now - (1.5 * Hour), Hour, IsNew: false, future, 0))], Now);

        Assert.Equal(Now + (Hour / 2), _agenda.WakeAt);
        var records = _agenda.Advance(Now, Now);
        Assert.Equal(TickProgress.Parts, records.Count);
        Assert.All(records.SelectMany(record => record.Marks), each => Assert.Equal(Now, each.Mark));
    }

    [Fact]
    public void A_backlog_stays_in_the_store_and_is_counted_and_sent_in_turns()
    {
        const int Count = 100_000,
            PageRows = 250;
        const uint Step = uint.MaxValue / Count;
        _agenda.Take("alarm", RingPart.Whole, new(), Now);

        while (_agenda.NextPage(Now) is { } page)
        {
            var keys = Enumerable.Range((int)(page.Range.First / Step), PageRows).ToList();
            var last = keys[^1] == Count - 1 ? uint.MaxValue : ((uint)(keys[^1] + 1) * Step) - 1;
            _agenda.OnPage(
                page,
                last,
                keys.Select(key => (key, (uint)key * Step, new TickPlan(1, Now - Hour, 5 * Hour, true, default, 0))),
                Now
            );
        }

        Assert.InRange(_agenda.Count, 1, 2000 + PageRows);
        Assert.Equal((Count, Hour), _agenda.Survey(Now) is var survey ? (survey.Backlog, survey.Age - new TimeSpan(1)) : default);
        Assert.Equal(Enumerable.Range(0, 64), Steps(TimeSpan.Zero));
        Assert.Empty(Steps(AgendaLimits.Beat / 2));
        Assert.Equal(Enumerable.Range(64, 64), Steps(AgendaLimits.Beat));

        List<int> Steps(TimeSpan elapsed) =>
            [
                .. Enumerable
                    .InfiniteSequence(0, 1)
                    .Select(_ => _agenda.Next(Now, elapsed))
                    .TakeWhile(step => step is not null)
                    .Select(step => step!.Tick.Key),
            ];
    }
}
