using Actors.Server.Operator;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

/// <summary>The log in a support report has nothing that the application has said.</summary>
public sealed class SupportLogTests
{
    private const string Secret = "ada@example.com";

    private readonly RecentLines _lines = new(TimeProvider.System);

    [Theory]
    [InlineData("Shop.CartGrain")]
    [InlineData("Actors.Shop.CartGrain")]
    [InlineData("Microsoft.AspNetCore.Server.Kestrel")]
    [InlineData("Actors.Audit")]
    public void Lines_of_the_application_are_left_out(string category)
    {
        Log(category, Secret, new InvalidOperationException(Secret));
        Assert.Empty(_lines.All);
    }

    [Theory]
    [InlineData("Orleans.Runtime.Catalog", "InvalidOperationException")]
    [InlineData("Actors.Server.Feeds.FeedLeader", "Work 7 fails: {Problem}")]
    [InlineData("Actors.Scheduling.Attempts", "FormatException")]
    [InlineData("Actors.Server.Background.Runner", "Work 7 fails: ")]
    public void Other_lines_do_not_quote_what_the_application_has_thrown(string category, string kept)
    {
        Log(category, Secret, new InvalidOperationException("It fails.", new FormatException(Secret)));
        Assert.Contains(kept, Assert.Single(_lines.All), StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, _lines.All[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_line_about_the_nodes_stays_whole()
    {
        Log("Actors.Runtime.PaxosNode", "n2 is silent", new NoQuorumException("Too few nodes answer."));
        Assert.Matches("Work 7 fails: n2 is silent.*NoQuorumException: Too few nodes answer", Assert.Single(_lines.All));
    }

    private void Log(string category, string problem, Exception exception) =>
        LoggerMessage.Define<int, string>(LogLevel.Error, 1, "Work {Number} fails: {Problem}")(
            _lines.CreateLogger(category),
            7,
            problem,
            exception
        );
}
