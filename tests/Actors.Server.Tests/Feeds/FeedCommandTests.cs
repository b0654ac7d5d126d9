using Actors.Operations;
using Actors.Server.Feeds;

namespace Actors.Server.Tests;

/// <summary>The commands that the problems of a feed offer.</summary>
public sealed class FeedCommandTests
{
    [Theory]
    [InlineData(FeedPhase.Stopped, "remove")]
    [InlineData(FeedPhase.Paused, "resume")]
    [InlineData(FeedPhase.Listing, "pause")]
    public async Task A_command_can_be_pasted_with_each_character_that_a_name_may_have(FeedPhase phase, string verb)
    {
        var allowed = Enumerable.Range(0, 256).Select(code => $"a{(char)code}").Where(IsName);
        var name = string.Concat(allowed.Select(each => each[1]).Reverse());
        var feed = new FeedStatus
        {
            Name = name,
            States = "*",
            SetAside = [],
            Phase = phase,
            LagSeconds = 3_600,
        };
        Assert.Equal(["feed", verb, name], await Pasted.ArgumentsAsync(Assert.Single(FeedProblems.Of(feed)).Remedy, "actors "));

        static bool IsName(string name) => Record.Exception(() => FeedDefinition.RequireName(name)) is null;
    }
}
