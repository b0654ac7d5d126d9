using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Actors.Pages.Tests;

/// <summary>The cluster as a visitor watches it, and the switches.</summary>
[Collection(FreshSiloCollection.Name)]
public sealed partial class ClusterTests(Browser browser, SharedSilo silo)
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    [Fact]
    public async Task Every_node_is_there_and_its_plots_move()
    {
        await using var visitor = await browser.VisitAsync();
        await visitor.OpenAsync("/cluster-view");
        foreach (var node in Nodes)
            await Expect(Card(visitor, node)).ToHaveAttributeAsync("data-how", "votes");
        await Expect(visitor.Page.Locator("[data-total=answering] dd")).ToHaveTextAsync("3");
        using var http = new HttpClient { BaseAddress = new Uri(browser.Url) };
        // The store of every node writes for every decision, whichever node it went through.
        foreach (var node in Nodes)
        {
            var fsync = Card(visitor, node).Locator("[data-plot=fsync]");
            for (var i = 0; await fsync.Locator(".now").InnerTextAsync() == "–"; i++)
                await http.PutAsync($"/registers/plots/{node}/{i}", new StringContent("x"));
            await Expect(fsync.Locator(".now")).ToHaveTextAsync(new System.Text.RegularExpressions.Regex("s$|–"));
            await Expect(fsync.Locator("path.line")).ToHaveAttributeAsync("d", new System.Text.RegularExpressions.Regex("^M"));
            await Expect(Card(visitor, node).Locator("[data-plot=store] .now")).ToContainTextAsync(new Regex(@"\d [kM]B"));
        }
        visitor.AssertQuiet();
    }

    [Fact]
    public async Task Without_script_it_still_says_how_the_nodes_are()
    {
        await using var visitor = await browser.VisitAsync(script: false);
        // Such a page shows one look, for which a busy node may be late.
        await Eventually.IsAsync("all vote", async () =>
        {
            await visitor.Page.GotoAsync("/cluster-view");
            return await visitor.Page.Locator("[data-node][data-how=votes]").CountAsync() == Nodes.Length;
        });
    }

    [Fact]
    public async Task A_node_that_is_stopped_is_missed_by_nobody_and_shown_as_gone_and_two_are_missed()
    {
        await silo.HealedAsync();
        using var http = new HttpClient { BaseAddress = new Uri(silo.Url) };
        await using var visitor = await browser.VisitAsync(url: silo.Url);
        await visitor.OpenAsync("/cluster-view");
        await visitor.Page.Locator("[data-switch=n3] [data-stop]").ClickAsync();
        await Expect(visitor.Page.Locator("[data-switch=n3]")).ToHaveAttributeAsync("data-power", "Stopped");
        await Expect(Card(visitor, "n3")).ToHaveAttributeAsync("data-how", "does not answer");
        await Expect(visitor.Page.Locator("[data-total=answering] dd")).ToHaveTextAsync("2");
        Assert.True((await http.PutAsync("/registers/one-gone", new StringContent("x"))).IsSuccessStatusCode);
        // Some node has noticed, which is no harm.
        await Expect(visitor.Page.Locator("[data-skips$=-n3-skips]").First).ToBeVisibleAsync();

        await visitor.Page.Locator("[data-switch=n2] [data-stop]").ClickAsync();
        await Expect(Card(visitor, "n2")).ToHaveAttributeAsync("data-how", "does not answer");
        Assert.Equal(
            System.Net.HttpStatusCode.ServiceUnavailable,
            (await http.PutAsync("/registers/two-gone", new StringContent("x"))).StatusCode
        );
        // The map, the locks and the list of users of the server read on meanwhile, and their calls fail too.
        await Expect(visitor.Page.Locator("[data-total=failed] dd")).ToHaveTextAsync(AtLeastOne());

        await visitor.Page.Locator("[data-switch=n3] [data-start]").ClickAsync();
        await Expect(Card(visitor, "n3")).ToHaveAttributeAsync("data-how", "votes");
        await Expect(visitor.Page.Locator("[data-switch=n3]")).ToHaveAttributeAsync("data-power", "Running");
        visitor.AssertQuiet();
    }

    [Fact]
    public async Task All_can_be_stopped_and_started_from_a_page_that_stays_open()
    {
        await silo.HealedAsync();
        await using var visitor = await browser.VisitAsync(url: silo.Url);
        await visitor.OpenAsync("/cluster-view");
        // A click is lost if its button moves between the press and the release.
        var place = await TopOfLastSwitchAsync(visitor);
        foreach (var node in Nodes)
        {
            await visitor.Page.Locator($"[data-switch={node}] [data-stop]").ClickAsync();
            await Expect(visitor.Page.Locator("[data-problem=node-not-voting]").First).ToBeVisibleAsync();
            Assert.Equal(place, await TopOfLastSwitchAsync(visitor));
        }
        foreach (var node in Nodes)
            await Expect(Card(visitor, node)).ToHaveAttributeAsync("data-how", "does not answer");
        foreach (var node in Nodes)
        {
            Assert.Equal(place, await TopOfLastSwitchAsync(visitor));
            await visitor.Page.Locator($"[data-switch={node}] [data-start]").ClickAsync();
            await Expect(visitor.Page.Locator($"[data-switch={node}]")).Not.ToHaveAttributeAsync("data-power", "Stopped");
        }
        foreach (var node in Nodes)
            await Expect(Card(visitor, node)).ToHaveAttributeAsync("data-how", "votes");
        visitor.AssertQuiet();
    }

    private static Task<int> TopOfLastSwitchAsync(Visitor visitor) =>
        visitor.Page.Locator("[data-switch=n3] .group").EvaluateAsync<int>("group => group.offsetTop");

    private static ILocator Card(Visitor visitor, string node) => visitor.Page.Locator($"[data-node={node}]");

    [GeneratedRegex("^[1-9]")]
    private static partial Regex AtLeastOne();
}
