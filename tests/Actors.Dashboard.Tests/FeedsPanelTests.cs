using Actors.Dashboard.Cluster;
using Actors.Operations;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Dashboard.Tests;

public sealed class FeedsPanelTests
{
    [Fact]
    public async Task It_shows_why_a_feed_fails_and_names_no_grain()
    {
        var feed = new FeedStatus
        {
            Name = "search",
            States = "cart/*",
            Phase = FeedPhase.Failing,
            LagSeconds = 12.34,
            Detail = "No <b>connection",
            SetAside =
            [
                new()
                {
                    Grain = "cart/ada",
                    State = "state",
                    Storage = "Default",
                    Reason = "IOException",
                },
            ],
        };
        await using var renderer = new HtmlRenderer(new ServiceCollection().BuildServiceProvider(), NullLoggerFactory.Instance);
        var parameters = ParameterView.FromDictionary(new Dictionary<string, object?> { [nameof(FeedsPanel.Feeds)] = new[] { feed } });
        var page = await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync<FeedsPanel>(parameters)).ToHtmlString()
        );
        Assert.All(["failing", "12.3 s", "No &lt;b&gt;connection"], shown => Assert.Contains(shown, page, StringComparison.Ordinal));
        Assert.DoesNotContain("cart/ada", page, StringComparison.Ordinal);
    }
}
