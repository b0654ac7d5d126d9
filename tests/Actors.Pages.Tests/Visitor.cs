using Microsoft.Playwright;

namespace Actors.Pages.Tests;

/// <summary>A page, and all that it complained of or asked of others.</summary>
internal sealed class Visitor : IAsyncDisposable
{
    private readonly IBrowserContext _context;
    private readonly List<string> _complaints = [];

    public Visitor(IBrowserContext context, IPage page, string authority)
    {
        (_context, Page) = (context, page);
        page.Console += (_, message) =>
        {
            if (message.Type is "error" or "warning")
                _complaints.Add($"console {message.Type}: {message.Text}");
        };
        page.PageError += (_, error) => _complaints.Add($"error: {error}");
        page.Request += (_, request) =>
        {
            if (new Uri(request.Url) is { Scheme: "http" or "https" or "ws" or "wss" } uri && uri.Authority != authority)
                _complaints.Add($"foreign request: {request.Url}");
        };
        page.Response += (_, response) =>
        {
            if (response.Status >= 400)
                _complaints.Add($"{response.Status} for {response.Url}");
        };
    }

    public IPage Page { get; }

    /// <summary>The verdict's kind and words.</summary>
    public ILocator Verdict => Page.Locator("[data-verdict]");

    /// <summary>Where an order stands.</summary>
    public ILocator State => Page.Locator("[data-state]");

    /// <summary>The result of a race.</summary>
    public ILocator RaceVerdict => Page.Locator("[data-race-verdict]");

    /// <summary>The button of the one who wants an order to become this.</summary>
    public ILocator Ask(string state) => Page.Locator($"[data-ask={state}]");

    /// <summary>The answer to that person.</summary>
    public ILocator Told(string state) => Page.Locator($"[data-told={state}]");

    /// <summary>Opens a page and waits until it answers to clicks.</summary>
    public async Task OpenAsync(string path)
    {
        await Page.GotoAsync(path);
        await Page.Locator("fieldset:enabled").Or(Page.Locator(".ladder")).First.WaitForAsync();
    }

    /// <summary>Races for an order until the page says all of this. A node that is too busy for its deadline says so, and the page shows
    /// that: no wait mends such a race, only another race does.</summary>
    public Task RaceAsync(params string[] said) => Eventually.IsAsync($"a race ends with '{string.Join("', '", said)}'", async () =>
        {
            const string Ends = "[data-race-verdict]:not([data-seen]), [data-refusal]:not([data-seen])";
            await Page.EvaluateAsync("ends => document.querySelectorAll(ends).forEach(end => end.dataset.seen = 'yes')", Ends);
            await Page.Locator("[data-race]").ClickAsync();
            var end = await Page.Locator(Ends).First.InnerTextAsync();
            return said.All(part => end.Contains(part, StringComparison.Ordinal));
        });

    /// <summary>Opens a world of a step.</summary>
    public Task OpenStepAsync(int step, string scenario, string? moves = null) =>
        OpenAsync($"/explore/{step}?w={scenario}{(moves is null ? "" : $"&m={moves}")}");

    /// <summary>On a desktop and on a phone, in a light theme and in a dark one: nothing sticks out, and axe finds nothing
    /// serious.</summary>
    /// <param name="name">What its pictures are called.</param>
    public async Task AssertLooksWellAsync(string name)
    {
        foreach (var (theme, width) in Pictures.Looks)
        {
            await Page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = theme });
            await Page.SetViewportSizeAsync(width, width < 500 ? 844 : 900);
            await Pictures.TakeAsync(this, name, width, theme);
            await Axe.CheckAsync(this, $"{name}, {theme}, {width}");
        }
    }

    /// <summary>The page had no errors, no warnings, no missing files, and no requests to other servers.</summary>
    public void AssertQuiet() => Assert.Empty(_complaints);

    public async ValueTask DisposeAsync() => await _context.DisposeAsync();
}
