using Actors.Dashboard.Tests;
using Actors.Log.Locks;
using static Microsoft.Playwright.Assertions;

namespace Actors.Pages.Tests;

/// <summary>The page that any application can map, in a browser.</summary>
public sealed class BrowsedDashboardTests(Browser browser, Application application)
{
    private static readonly (string, string?)[] Three = [("n1", null), ("n2", null), ("n3", null)];

    [Fact]
    public async Task An_open_page_shows_what_changes_and_keeps_what_a_visitor_types()
    {
        application.Cluster.Nodes = Three;
        await using var visitor = await browser.VisitAsync(url: application.Url);
        await visitor.Page.GotoAsync("/cluster");
        var node = visitor.Page.Locator("[data-node=n3]");
        await Expect(node).ToHaveAttributeAsync("data-how", "votes");
        application.Cluster.Nodes = [.. Three[..2], ("n3", "It is gone.")];
        await Expect(node).ToHaveAttributeAsync("data-how", "does not answer");

        await visitor.Page.GotoAsync("/cluster/locks");
        var input = visitor.Page.Locator("input");
        await input.FillAsync("doors");
        await using var locks = new LockService(application.Registers);
        await using (await locks.AcquireAsync("front"))
            await Expect(visitor.Page.Locator("[data-lock=front]")).ToBeVisibleAsync();
        await Expect(input).ToHaveValueAsync("doors");
        visitor.AssertQuiet();
    }

    [Fact]
    public async Task Events_are_removed_only_if_the_visitor_confirms_it()
    {
        application.Failures.All =
        [
            new()
            {
                Provider = "events",
                Id = 7,
                Stream = "payments/ada",
            },
        ];
        await using var visitor = await browser.VisitAsync(url: application.Url);
        var questions = new List<string>();
        visitor.Page.Dialog += (_, dialog) =>
        {
            questions.Add(dialog.Message);
            _ = questions.Count == 1 ? dialog.DismissAsync() : dialog.AcceptAsync();
        };
        await visitor.Page.GotoAsync("/cluster/streams");
        await visitor.Page.Locator("[value=remove]").ClickAsync();
        await visitor.Page.Locator("[value=send]").ClickAsync();
        await visitor.Page.Locator("[value=remove]").ClickAsync();
        await Eventually.IsAsync("two buttons have asked the silo", () => Task.FromResult(application.Failures.Asked.Count >= 2));
        Assert.Equal(["send 7", "remove 7"], application.Failures.Asked);
        Assert.Equal(2, questions.Count(question => question.Contains("payments/ada", StringComparison.Ordinal)));
        visitor.AssertQuiet();
    }

    [Theory]
    [InlineData("nodes", 3, "")]
    [InlineData("many-nodes", 50, "?node=n17")]
    [InlineData("locks", 3, "/locks")]
    [InlineData("register", 3, "/registers?key=still%2Fopen")]
    [InlineData("log", 3, "/logs?name=empty")]
    public async Task It_looks_well(string name, int nodes, string address)
    {
        application.Cluster.Nodes = [.. Enumerable.Range(1, nodes).Select(i => ($"n{i}", i == 2 ? "It does not answer." : null))];
        await using var visitor = await browser.VisitAsync(url: application.Url);
        await visitor.Page.GotoAsync($"/cluster{address}");
        await visitor.AssertLooksWellAsync($"dashboard-{name}");
        visitor.AssertQuiet();
    }
}
