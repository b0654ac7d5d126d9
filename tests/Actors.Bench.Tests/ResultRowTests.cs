using Actors.Bench.Results;

namespace Actors.Bench.Tests;

public sealed class ResultRowTests
{
    private static readonly Measurement One = new(1, "actors", "decide", 64, 9000, 6, 22, 0.2);

    [Fact]
    public void A_row_shows_medians_ratios_and_their_spread()
    {
        var row = Row(
            "decisions/s, 64 callers",
            One,
            One with
            {
                System = "etcd",
                OpsS = 3000,
            },
            One with
            {
                Round = 2,
                OpsS = 8000,
            },
            One with
            {
                Round = 2,
                System = "etcd",
                OpsS = 2000,
            }
        );
        Assert.Equal(["decisions/s, 64 callers", "8,500", "2,500", "", "", "3.50 (3.00–4.00)", "", ""], row.Numbers);
    }

    [Fact]
    public void A_target_that_cannot_be_compared_has_no_verdict()
    {
        Assert.Null(Row("decisions/s, 64 callers", One, One with { System = "etcd", OpsS = 3000 }).Verdict);
        Assert.Equal(
            ["decisions/s, 64 callers", "≥ 7 × etcd, 3 × zookeeper", "not reached: 3 of 7 × etcd"],
            Row(
                "decisions/s, 64 callers",
                One,
                One with
                {
                    System = "etcd",
                    OpsS = 3000,
                },
                One with
                {
                    System = "zookeeper",
                    OpsS = 3000,
                }
            ).Verdict
        );
    }

    [Theory]
    [InlineData(30, "reached")]
    [InlineData(31, "not reached: 31 instead of 30")]
    public void A_limit_needs_no_other_system(double gap, string verdict) =>
        Assert.Equal(
            verdict,
            Row("longest gap ms, a server killed, 16 callers", One with { Workload = "failover", Callers = 16, GapMs = gap }).Verdict?[^1]
        );

    [Fact]
    public void Other_systems_may_do_another_load()
    {
        var own = One with { Workload = "firstread" };
        var etcd = One with { System = "etcd", OpsS = 90 };
        Measurement[] all = [own, etcd, etcd with { Workload = "firstread" }, etcd with { Workload = "read", OpsS = 3000 }];
        Assert.Equal(["9,000", "3,000"], Row("uncached reads/s, 64 callers", all).Numbers.Take(1..3));
        Assert.Equal("90", Row("decisions/s, 64 callers", all).Numbers[2]);
    }

    [Theory]
    [InlineData(1.3, "reached")]
    [InlineData(1.4, "not reached: 1.4 instead of 1.3 × decide")]
    public void A_command_is_compared_with_a_decision_of_ours(double own, string verdict)
    {
        var decision = One with { Callers = 1, P50Ms = 1 };
        var command = decision with { Workload = "execute", P50Ms = own };
        Assert.Equal(verdict, Row("p50 ms of a command, 1 caller", decision, command).Verdict?[^1]);
        Assert.Null(Row("p50 ms of a command, 1 caller", command).Verdict);
    }

    [Fact]
    public void What_was_not_measured_has_no_row() =>
        Assert.Equal(
            ["p50 ms, 1 caller", "p99 ms, 1 caller"],
            ResultRow
                .All(SystemComparison.Comparison, [new Measurement(1, "etcd", "decide", 1, 900, 1, 2, 0.2)])
                .Skip(1)
                .Select(row => row.Numbers[0])
        );

    private static ResultRow Row(string what, params IReadOnlyList<Measurement> all) =>
        ResultRow.All(SystemComparison.Comparison, all).Single(row => row.Numbers[0] == what);
}
