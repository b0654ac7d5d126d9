using System.Net;

namespace Actors.Dashboard.Tests;

/// <summary>The page of streams shows what subscriptions did not take, and sends it again.</summary>
public sealed class StreamsPageTests(Application application)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Events_that_were_not_taken_are_shown_and_sent_again()
    {
        Assert.Contains("data-no-failures", await application.Http.GetStringAsync("/cluster/streams", Token), StringComparison.Ordinal);
        application.Failures.All =
        [
            new()
            {
                Provider = "events",
                Id = 4096,
                Stream = "payments/<b>ada",
                Events = 3,
                Subscriber = "total/ada",
                Exception = "IOException: <i>",
                Event = "Paid <u>",
            },
        ];
        var page = await application.Http.GetStringAsync("/cluster/streams", Token);
        foreach (var shown in new[] { "payments/&lt;b&gt;ada", "total/ada", "IOException: &lt;i&gt;", "Paid &lt;u&gt;" })
            Assert.Contains(shown, page, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await PressAsync("send", "4096"));
        Assert.Equal(HttpStatusCode.Conflict, await PressAsync("remove", "8192"));
        Assert.Equal(HttpStatusCode.BadRequest, await PressAsync("send", "all"));
        Assert.Equal(HttpStatusCode.BadRequest, await PressAsync("keep", "4096"));
        Assert.Equal(["send 4096", "remove 8192"], application.Failures.Asked);
    }

    private async Task<HttpStatusCode> PressAsync(string action, string id)
    {
        using var form = new FormUrlEncodedContent([new("provider", "events"), new("id", id), new("action", action)]);
        using var answer = await application.Http.PostAsync("/cluster/streams", form, Token);
        return answer.StatusCode;
    }
}
