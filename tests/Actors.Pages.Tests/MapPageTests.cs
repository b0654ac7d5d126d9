using static Microsoft.Playwright.Assertions;

namespace Actors.Pages.Tests;

/// <summary>The page of the map.</summary>
public sealed class MapPageTests(Browser browser)
{
    [Fact]
    public async Task A_change_shows_on_every_page_until_it_is_removed_or_expires()
    {
        await using var visitor = await browser.VisitAsync();
        await using var onlooker = await browser.VisitAsync();
        var prefix = $"{Guid.NewGuid():N}/";
        await OpenAsync(onlooker, prefix);
        await Expect(onlooker.Page.Locator("[data-empty]")).ToHaveTextAsync("No such key. Set one.");
        await OpenAsync(visitor, prefix);
        await SetAsync(visitor, $"{prefix}stays", "some text", "0");
        var seen = onlooker.Page.Locator("[data-item]");
        await Expect(seen).ToContainTextAsync("some text");
        await visitor.Page.Locator("[data-item$=stays] [data-remove]").ClickAsync();
        await Expect(seen).ToHaveCountAsync(0);
        await SetAsync(visitor, $"{prefix}goes", "for a while", "10");
        // It expires by itself.
        await Expect(onlooker.Page.Locator("[data-changes] li").First).ToContainTextAsync("expired");
        await Expect(seen).ToHaveCountAsync(0);
        visitor.AssertQuiet();
        onlooker.AssertQuiet();
    }

    private static async Task OpenAsync(Visitor visitor, string prefix)
    {
        await visitor.OpenAsync("/map");
        await visitor.Page.Locator("[data-prefix]").FillAsync(prefix);
        await visitor.Page.Keyboard.PressAsync("Enter");
    }

    private static async Task SetAsync(Visitor visitor, string key, string value, string expires)
    {
        await visitor.Page.Locator("[data-key]").FillAsync(key);
        await visitor.Page.Locator("[data-value]").FillAsync(value);
        await visitor.Page.Locator("[data-expires]").SelectOptionAsync(expires);
        await visitor.Page.Locator("[data-set]").ClickAsync();
        await Expect(visitor.Page.Locator($"[data-item='{key}']")).ToContainTextAsync(value);
    }
}
