namespace Actors.Pages.Tests;

/// <summary>A real <c>EventSource</c> that watches the map.</summary>
public sealed class EventSourceTests(Browser browser)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Its node restarts twice, and the map changes through the others meanwhile.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_watch_goes_on_over_restarts_of_its_node_and_has_each_change_once()
    {
        using var data = new TempDirectory();
        var (cluster, url) = (FreePorts.Cluster(3), $"http://127.0.0.1:{FreePorts.One()}");
        await using var n2 = await SiloProcess.StartLiveAsync(Path.Combine(data.Path, "n2"), cluster, "--node", "n2");
        await using var n3 = await SiloProcess.StartAsync(Path.Combine(data.Path, "n3"), cluster, "--node", "n3");
        await using var first = await StartAsync();
        await using var visitor = await browser.VisitAsync(url: url);
        // A page that does not load itself again when its server restarts.
        await visitor.Page.GotoAsync("/reference");
        await SetAsync("a");
        await visitor.Page.EvaluateAsync(
            """
            window.seen = [];
            window.source = new EventSource('/kv?prefix=watched/');
            source.addEventListener('message', event => seen.push(`${JSON.parse(event.data).kind} ${JSON.parse(event.data).key}`));
            """
        );
        await WaitForAsync(1);

        await first.KillAsync();
        await SetAsync("b");
        await using var second = await StartAsync();
        await WaitForAsync(2);

        await second.StopAsync();
        (await n3.Client.DeleteAsync("/kv/watched/a", Token)).EnsureSuccessStatusCode();
        await using var third = await StartAsync();
        await SetAsync("c");
        await WaitForAsync(4);
        Assert.Equal(
            ["Present watched/a", "Set watched/b", "Removed watched/a", "Set watched/c"],
            await visitor.Page.EvaluateAsync<string[]>("seen")
        );

        Task<SiloProcess> StartAsync() => SiloProcess.StartAtAsync(url, Path.Combine(data.Path, "n1"), cluster, "--node", "n1");

        async Task SetAsync(string key) =>
            (await n3.Client.PutAsync($"/kv/watched/{key}", new StringContent("x"), Token)).EnsureSuccessStatusCode();

        async Task WaitForAsync(int changes) => await Eventually.IsAsync($"the browser has {changes} changes", async () =>
            {
                Assert.False(await visitor.Page.EvaluateAsync<bool>("source.readyState === EventSource.CLOSED"), "The watch has ended.");
                return await visitor.Page.EvaluateAsync<int>("seen.length") >= changes;
            });
    }
}
