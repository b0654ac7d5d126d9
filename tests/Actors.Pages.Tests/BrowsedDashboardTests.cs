using System.Text;
using Actors.Dashboard.Tests;
using Actors.Log.Locks;
using Actors.Protocol.Register;
using Microsoft.Playwright;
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

    [Theory, InlineData("hangs"), InlineData("is killed"), InlineData("is behind a proxy")]
    public async Task A_page_whose_server_is_silent_shows_no_old_verdict(string how)
    {
        application.Cluster.Nodes = Three;
        await using var visitor = await browser.VisitAsync(url: application.Url);
        var (page, headline) = (visitor.Page, visitor.Page.Locator(".headline"));
        await page.Clock.InstallAsync();
        await page.GotoAsync("/cluster");
        await Expect(headline).ToContainTextAsync("works");
        var asked = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteAsync("**/cluster", route =>
        {
            asked.TrySetResult(route);
            return how == "hangs" ? Task.CompletedTask
                : how == "is killed" ? route.AbortAsync()
                : route.FulfillAsync(new() { Status = 502 });
        });
        var request = await asked.Task;
        await page.Clock.FastForwardAsync(how == "hangs" ? 5000 : 0);

        await Expect(headline).ToContainTextAsync("The status is unknown");
        await Expect(page.Locator("#silent")).ToBeVisibleAsync();

        await page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
        await Record.ExceptionAsync(() => request.AbortAsync());
        await Expect(headline).ToContainTextAsync("works");
        await Expect(page.Locator("#silent")).ToBeHiddenAsync();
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

    [Fact]
    public async Task A_state_is_found_unfolded_and_written_only_if_the_visitor_confirms_it()
    {
        // Too many rows to be unfolded at first. HTML would turn U+0085 into an ellipsis, and JavaScript would round the number.
        var json = $$"""{"items":[{{string.Join(',', Enumerable.Range(0, 40))}},"last"],"id":9007199254740993,"note":"a{{'\u0085'}}b"}""";
        var id = application.Data.Put("basket/2A", json);
        await using var visitor = await browser.VisitAsync(url: application.Url);
        var (page, questions) = (visitor.Page, 0);
        page.Dialog += (_, dialog) => _ = ++questions == 1 ? dialog.DismissAsync() : dialog.AcceptAsync();
        await page.GotoAsync("/editable/grains?prefix=basket/42");
        await page.Locator("[data-hint] a").ClickAsync();
        await page.Locator("[data-grain] a").ClickAsync();
        await Expect(page.Locator(".json-string", new() { HasText = "last" })).ToBeHiddenAsync();
        await page.Locator(".tree summary").ClickAsync();
        await Expect(page.Locator(".json-string", new() { HasText = "last" })).ToBeVisibleAsync();

        await page.Locator(".editor summary").ClickAsync();
        await page.Locator("[value=clear]").ClickAsync();
        await page.Locator("textarea").FillAsync((await page.Locator("textarea").InputValueAsync()).Replace("last", "final"));
        await page.Locator("[value=set]").ClickAsync();
        await Expect(page.Locator("[data-edit]")).ToContainTextAsync("The state is written");
        Assert.Equal(json.Replace("last", "final").Replace("\u0085", "\\u0085"), application.Data.TextOf(id));
        Assert.Equal(2, questions);
        visitor.AssertQuiet();
    }

    /// <summary>A table that scrolls sideways leaves the page narrow, and hides its last columns.</summary>
    [Fact]
    public async Task Nothing_is_off_the_screen_of_a_phone()
    {
        var (wide, at) = (new string('w', 120), DateTimeOffset.UnixEpoch);
        application.Cluster.Nodes = Three;
        application.Data.Put($"wide/{wide}", $$"""{"{{wide}}":["{{wide}}"]}""");
        application.Data.Reminders[($"wide/{wide}", wide)] = true;
        var won = AcceptorState.Initial with { Chosen = new(ProposalId.New(), new(Encoding.UTF8.GetBytes(wide), "")) };
        application.Cluster.Acceptors["wide"] = [new("localhost", won)];
        application.Schedules.All =
        [
            new()
            {
                Name = "report",
                Occurrences =
                [
                    new()
                    {
                        Planned = at,
                        StartedAt = at,
                        EndedAt = at,
                        Error = wide,
                    },
                ],
            },
        ];
        await using var visitor = await browser.VisitAsync(width: 360, url: application.Url);
        foreach (
            var page in new[]
            {
                "schedules",
                "grains",
                "grains?prefix=wide/",
                $"grains/state?grain=wide/{wide}&state=cart",
                "reminders",
                "disk",
                "registers?key=wide",
            }
        )
        {
            await visitor.Page.GotoAsync($"/editable/{page}");
            await Expect(visitor.Page.Locator("tbody tr, .tree li").First).ToBeVisibleAsync();
            const string Wider = "[...document.querySelectorAll('html, .table')].filter(e => e.scrollWidth > e.clientWidth).length";
            Assert.True(await visitor.Page.EvaluateAsync<int>(Wider) == 0, $"{page} is too wide.");
        }
        visitor.AssertQuiet();
    }

    [Theory]
    [InlineData("nodes", 3, "")]
    [InlineData("many-nodes", 50, "/rounds?node=n17")]
    [InlineData("locks", 3, "/locks")]
    [InlineData("register", 3, "/registers?key=still%2Fopen")]
    [InlineData("disk", 3, "/disk")]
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
