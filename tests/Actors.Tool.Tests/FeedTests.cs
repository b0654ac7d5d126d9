using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

public sealed class FeedTests : FakeNodeTests
{
    private static readonly FeedStatus Search = new()
    {
        Name = "search",
        States = "cart/*",
        Phase = FeedPhase.Following,
        SetAside =
        [
            new()
            {
                Grain = "cart/\u001bada",
                State = "items",
                Storage = "Default",
                IsDeleted = true,
                Reason = "IOException",
            },
        ],
    };

    [Fact]
    public async Task The_list_names_the_states_that_are_set_aside()
    {
        Node.Answers["GET feeds"] = context => context.Response.WriteAsJsonAsync(new[] { Search });
        Assert.Equal(0, await Tool.RunAsync("feed", "list"));
        Assert.Contains(@"cart/\u001bada, deletion of state 'items': IOException", Tool.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wait_lasts_until_the_feed_has_passed_and_nothing_is_set_aside()
    {
        var clean = Search with { SetAside = [] };
        var answers = new Queue<FeedProgress>([new(clean, HasPassed: false), new(Search, HasPassed: true), new(clean, HasPassed: true)]);
        Node.Answers["GET feeds/search/progress"] = context => context.Response.WriteAsJsonAsync(answers.Dequeue());
        Assert.Equal(0, await Tool.RunAsync("feed", "wait", "search"));
        Assert.Empty(answers);
    }

    [Theory]
    [InlineData("pause")]
    [InlineData("resume")]
    [InlineData("rebuild")]
    [InlineData("adopt")]
    [InlineData("remove")]
    public async Task A_command_reaches_its_feed_or_is_refused(string action)
    {
        Node.Answers[$"POST feeds/search/{action}"] = context =>
            Task.FromResult(context.Response.StatusCode = StatusCodes.Status202Accepted);
        Assert.Equal(0, await Tool.RunAsync("feed", action, "search"));
        Assert.Equal(1, await Tool.RunAsync("feed", action, "other"));
    }
}
