using static Microsoft.Playwright.Assertions;

namespace Actors.Pages.Tests;

/// <summary>The desk, the user of the day, the registers and their logs, at two widths and in both themes: nothing sticks out, and axe
/// finds nothing serious.</summary>
public sealed class LooksTests(Browser browser)
{
    private static readonly Dictionary<string, Func<Visitor, Task>> Pages = new()
    {
        ["desk"] = visitor => visitor.OpenAsync("/"),
        ["order-missing"] = visitor => visitor.OpenAsync("/?order=not-placed"),
        ["today"] = AskAsync,
        ["cluster"] = WatchAsync,
        ["log"] = ReadLogAsync,
        ["log-empty"] = visitor => visitor.OpenAsync("/log?name=empty%2Flog"),
        ["map"] = SetAsync,
        ["browse"] = visitor => visitor.OpenAsync("/browse"),
        ["register"] = WriteAsync,
        ["register-open"] = visitor => visitor.OpenAsync("/browse?key=still%2Fopen"),
    };

    public static TheoryData<string> Names => [.. Pages.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task It_looks_well(string page)
    {
        await using var visitor = await browser.VisitAsync();
        await Pages[page](visitor);
        await visitor.AssertLooksWellAsync(page);
        visitor.AssertQuiet();
    }

    [Fact]
    public async Task A_picture_without_a_text_is_found()
    {
        await using var visitor = await browser.VisitAsync();
        await visitor.OpenAsync("/explore");
        await visitor.Page.EvaluateAsync("document.body.append(document.createElement('img'))");
        var found = await Assert.ThrowsAnyAsync<Xunit.Sdk.XunitException>(() => Axe.CheckAsync(visitor, "changed"));
        Assert.Contains("image-alt", found.Message, StringComparison.Ordinal);
    }

    private static async Task AskAsync(Visitor visitor)
    {
        await visitor.OpenAsync("/today");
        var user = visitor.Page.Locator(".user");
        await Expect(user).Not.ToHaveTextAsync("asking…");
        if (await visitor.Page.Locator("[data-ask]").IsVisibleAsync())
            await visitor.Page.Locator("[data-ask]").ClickAsync();
        await Expect(user).Not.ToHaveTextAsync("not picked yet");
        await Expect(visitor.Page.Locator("[data-users] li").First).ToBeVisibleAsync();
    }

    private static async Task ReadLogAsync(Visitor visitor)
    {
        await visitor.OpenAsync("/");
        await visitor.Page.Locator("[data-race]").ClickAsync();
        await Expect(visitor.RaceVerdict).ToBeVisibleAsync();
        await visitor.OpenAsync("/log");
        await Expect(visitor.Page.Locator("[data-slot]").First).ToBeVisibleAsync();
    }

    private static async Task WatchAsync(Visitor visitor)
    {
        await visitor.OpenAsync("/cluster-view");
        await Expect(visitor.Page.Locator("[data-node][data-how=votes]")).ToHaveCountAsync(3);
        // Until every plot has something to show.
        using var http = new HttpClient { BaseAddress = new Uri(visitor.Page.Url) };
        var latest = visitor.Page.Locator("[data-node=n1] [data-plot=fast] path.line[d^=M]");
        while (await latest.CountAsync() == 0)
            await http.PutAsync($"/registers/looks/{Guid.NewGuid()}", new StringContent("x"));
    }

    private static async Task WriteAsync(Visitor visitor)
    {
        await visitor.OpenAsync("/browse?key=leader%2F2026");
        await visitor.Page.Locator("[data-value]").FillAsync("n2 leads until midnight");
        await visitor.Page.Locator("[data-write]").ClickAsync();
        await Expect(visitor.Page.Locator("[data-written]")).Not.ToBeEmptyAsync();
    }

    private static async Task SetAsync(Visitor visitor)
    {
        await visitor.OpenAsync("/map");
        foreach (
            var (key, value) in new[] { ("config/Mail/Sender", "ada@example.com"), ("config/Mail", """{ "Port": 25, "Tls": true }""") }
        )
        {
            await visitor.Page.Locator("[data-key]").FillAsync(key);
            await visitor.Page.Locator("[data-value]").FillAsync(value);
            await visitor.Page.Locator("[data-set]").ClickAsync();
            await Expect(visitor.Page.Locator($"[data-item='{key}']")).ToBeVisibleAsync();
        }
        await Expect(visitor.Page.Locator("[data-changes]")).ToBeVisibleAsync();
    }
}
