using Actors.Bench.ManySilos;
using Actors.Bench.Results;
using Actors.Bench.Storage;

namespace Actors.Bench.Tests;

public sealed class StorageComparisonTests
{
    [Theory]
    [InlineData(900, "reached")]
    [InlineData(800, "not reached: 0.8 of 0.9 × all well")]
    public void A_fault_is_compared_with_the_same_load_without_it(double writes, string verdict) =>
        Assert.Matches(
            $"writes/s, 100 grains, a node killed +≥ 0.9 × all well +{verdict}",
            Text(
                new(1, "all well", "write", 100, 1000),
                new(1, "all well", "write", 1, 5),
                new(1, "with the fault", "a node killed", 100, writes)
            )
        );

    [Theory]
    [InlineData(2.2, "reached")]
    [InlineData(3, "not reached: 1.5 instead of 1.11 × before the restart")]
    public void Each_phase_of_a_restart_is_compared_with_the_time_before(double p50, string verdict) =>
        Assert.Matches(
            $"p50 ms, n2 is down +≤ 1.11 × before the restart +{verdict}",
            Text(
                RestartComparison.Comparison,
                [new(1, "write-once", "before the restart", 1000, P50Ms: 2), new(1, "write-once", "n2 is down", 1000, P50Ms: p50)]
            )
        );

    [Theory]
    [InlineData("n2 stops", 2.1, "reached")]
    [InlineData("guest 2 stops", 3, "not reached: 1.5 instead of 1.1 × redis")]
    public void A_stop_is_compared_with_Redis_in_both_layouts(string phase, double p50, string verdict) =>
        Assert.Matches(
            $"p50 ms, {phase} +≤ 1.1 × redis +{verdict}",
            Text(RestartComparison.Comparison, [new(1, "redis", phase, 1000, P50Ms: 2), new(1, "write-once", phase, 1000, P50Ms: p50)])
        );

    [Theory]
    [InlineData(900, "reached")]
    [InlineData(800, "not reached: 0.8 of 0.9 × on nodes")]
    public void Guests_are_compared_with_the_same_application_on_nodes(double writes, string verdict) =>
        Assert.Matches(
            $"writes/s, 100 grains +≥ 0.9 × on nodes +{verdict}",
            Text(GuestComparison.Comparison, [new(1, "on nodes", "write", 100, 1000), new(1, "on guests", "write", 100, writes)])
        );

    [Theory]
    [InlineData(1, 23)]
    [InlineData(2, 23)]
    [InlineData(3, 69)]
    public void A_write_may_take_15_percent_more_than_the_round_trip_to_the_nearest_place(int place, int most) =>
        Assert.Matches($"nearest +≤ {most} +reached", Text(new Measurement(1, "write-once", $"uneven, place {place}", 1, P50Ms: 21)));

    [Theory]
    [InlineData(0.05, "reached", "reached")]
    [InlineData(0.2, "reached", "not reached: 0.2 instead of 0.1")]
    [InlineData(0.5, "not reached: 0.5 instead of 0.25", "not reached: 0.5 instead of 0.1")]
    public void Polls_are_compared_with_the_last_release_for_a_required_figure_and_for_an_aim(double polls, string required, string aim)
    {
        const string Load = "a map change, 3 other guests";
        var text = Text(
            SilosComparison.Of(SilosPlan.Whole),
            [new(1, SilosPlan.Earlier, Load, 0) { Polls = 1 }, new(1, "write-once", Load, 0) { Polls = polls }]
        );
        Assert.Matches($"  polls of an idle guest for {Load} +≤ 0.25 × {SilosPlan.Earlier} +{required}", text);
        Assert.Matches($"aim: polls of an idle guest for {Load} +≤ 0.1 × {SilosPlan.Earlier} +{aim}", text);
    }

    [Fact]
    public void A_single_number_of_guests_is_not_compared_with_itself() =>
        Assert.DoesNotContain(
            "reached",
            Text(
                SilosComparison.Of(SilosPlan.Whole with { Guests = [30] }),
                [new(1, "30 guests", SilosComparison.Occurrence, 0) { Syncs = 12 }]
            )
        );

    [Fact]
    public void A_table_of_which_nothing_was_measured_is_left_out() =>
        Assert.Single(Report.Numbers(StorageComparison.Comparison, [new(1, "write-once", "write", 1, 900)]));

    private static string Text(params IReadOnlyList<Measurement> all) => Text(StorageComparison.Comparison, all);

    private static string Text(Comparison comparison, IReadOnlyList<Measurement> all)
    {
        var text = new StringWriter();
        foreach (var table in Report.Tables(comparison, all))
            Tables.Write(table, text);
        return text.ToString();
    }
}
