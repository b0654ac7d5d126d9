using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Watches of the map at a node that cannot serve them yet.</summary>
public sealed class BrowserWatchTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Only_the_EventSource_of_a_browser_is_put_off_with_200()
    {
        await using var server = await StubServer.StartAsync(new MemoryRegisters { Fault = RegisterFaults.NoQuorum });
        using var browser = await WatchAsync("Mozilla/5.0", "no-cache");
        Assert.Equal((HttpStatusCode.OK, "text/event-stream"), (browser.StatusCode, $"{browser.Content.Headers.ContentType}"));
        Assert.Equal(": 503 no-quorum\nretry: 1000\nid: 57\n\n", await browser.Content.ReadAsStringAsync(Token));
        using var fetch = await WatchAsync("Mozilla/5.0", null);
        await fetch.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "no-quorum");
        using var program = await WatchAsync("curl/8.5", "no-cache");
        await program.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "no-quorum");

        async Task<HttpResponseMessage> WatchAsync(string agent, string? cache)
        {
            using var watch = new HttpRequestMessage(HttpMethod.Get, "/kv")
            {
                Headers =
                {
                    { "Accept", "text/event-stream" },
                    { "Last-Event-ID", "57" },
                    { "User-Agent", agent },
                },
            };
            if (cache is not null)
                watch.Headers.Add("Cache-Control", cache);
            return await server.Client.SendAsync(watch, Token);
        }
    }
}
