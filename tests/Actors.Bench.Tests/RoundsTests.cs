using Actors.Bench.Results;

namespace Actors.Bench.Tests;

public sealed class RoundsTests
{
    [Theory]
    [InlineData(new[] { 3.0 }, 3)]
    [InlineData(new[] { 9.0, 1, 2 }, 2)]
    [InlineData(new[] { 8.0, 1, 2, 4 }, 3)]
    public void The_median_is_in_the_middle(double[] values, double median) => Assert.Equal(median, Rounds.Median(values));

    [Fact]
    public void Every_other_round_goes_backwards() =>
        Assert.Equal(["abc", "cba", "abc"], Enumerable.Range(1, 3).Select(round => string.Concat(Rounds.InTurn(round, "abc"))));

    [Fact]
    public void There_is_no_median_of_nothing() => Assert.Throws<ArgumentException>(() => Rounds.Median([]));

    [Theory]
    [InlineData(new double[0], "")]
    [InlineData(new[] { 3.0 }, "3.0")]
    [InlineData(new[] { 9.0, 1, 2 }, "2.0 (1.0–9.0)")]
    public void Several_rounds_show_how_far_they_are_apart(double[] values, string text) =>
        Assert.Equal(text, Rounds.Spread(values, "0.0"));
}
