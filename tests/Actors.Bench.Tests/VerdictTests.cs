using Actors.Bench.Results;

namespace Actors.Bench.Tests;

public sealed class VerdictTests
{
    private static readonly Target Faster = Target.AtLeast(new(10, "etcd"), new(4.5, "zookeeper"));

    [Fact]
    public void A_target_is_reached_if_each_round_keeps_all_bounds() =>
        Assert.Equal(
            "reached",
            Verdict.Of(
                Faster,
                [
                    [10, 4.5],
                    [12, 5],
                ]
            )
        );

    [Fact]
    public void Rounds_that_differ_are_counted() =>
        Assert.Equal(
            "reached in 2 of 3 rounds",
            Verdict.Of(
                Faster,
                [
                    [10, 4.5],
                    [12, 5],
                    [11, 4.4],
                ]
            )
        );

    [Fact]
    public void Rounds_that_differ_by_more_than_a_fifth_give_no_verdict() =>
        Assert.Equal(
            "rounds differ by more than a fifth: 5–6.1 for 4.5 × zookeeper",
            Verdict.Of(
                Faster,
                [
                    [10, 5],
                    [10, 6.1],
                ]
            )
        );

    [Fact]
    public void What_is_missed_most_is_told_from_the_middle_round() =>
        Assert.Equal(
            "not reached: 2 of 4.5 × zookeeper",
            Verdict.Of(
                Faster,
                [
                    [10, 2.1],
                    [10, 2],
                    [10, 1.9],
                ]
            )
        );

    [Fact]
    public void At_most_is_the_other_way_round()
    {
        var target = Target.AtMost(new Bound(0.8, "zookeeper"));
        Assert.Equal(
            "reached",
            Verdict.Of(
                target,
                [
                    [0.8],
                ]
            )
        );
        Assert.Equal(
            "not reached: 1.05 instead of 0.8 × zookeeper",
            Verdict.Of(
                target,
                [
                    [1.05],
                ]
            )
        );
    }
}
