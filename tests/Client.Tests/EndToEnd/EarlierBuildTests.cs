using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>The upgrade from a build before 0.3, which knows no epochs: it must not vote beside this one, and nothing that it has stored is
/// lost.</summary>
public sealed class EarlierBuildTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true)]
    public async Task Builds_without_epochs_are_refused_and_what_they_stored_is_whole()
    {
        using var program = new TempDirectory();
        using var data = new TempDirectory();
        var earlier = EarlierBuild.Unpack("8a65e8c8", program.Path);
        var cluster = FreePorts.Cluster(3);
        await using (var old = await SiloProcess.StartBuildAsync(earlier.Silo, data.Path, cluster))
        {
            await StoreAsync(old.Client);
            await RefuseAsync(old.Client, data.Path, cluster);
            await old.StopAsync();
        }

        await using var present = await SiloProcess.StartAsync(data.Path, cluster);

        await RequireAllAsync(present.Client);
        // A client of that build does not take a lock that is held, and neither does a node of it.
        var thief = await ClientRun.BuildAsync(
            earlier.Client,
            cluster,
            null,
            "lock",
            "acquire",
            "weekly",
            "--owner",
            "thief",
            "--connect-timeout",
            "60"
        );
        Assert.Equal(3, thief.ExitCode);
        await SwitchAsync(present.Client, "stop");
        var node = Path.Combine(data.Path, "n1");
        var (exitCode, _, errors) = await SiloProcess.RunBuildAsync(
            earlier.Silo,
            ["--node", "n1", "--data", node, "--cluster", cluster, "--urls", $"http://127.0.0.1:{FreePorts.One()}"]
        );
        Assert.NotEqual(0, exitCode);
        Assert.Contains("has format 2; this version reads format 1", errors, StringComparison.Ordinal);
        await SwitchAsync(present.Client, "start");
        await Eventually.IsAsync("n1 votes again", async () => await StateAsync(present.Client) == "Voting");
        await present.StopAsync();
    }

    private static async Task StoreAsync(HttpClient client)
    {
        await PutAsync("/registers/colour", "blue");
        await PutAsync("/kv/app%2Fsettings", "v1");
        await PutAsync("/kv/two%2Fnames", "encoded");
        await PutAsync("/kv/two/names", "plain");
        var order = new
        {
            id = "17",
            customer = "Ada",
            items = new[] { new { sku = "book", quantity = 1 } },
        };
        (await client.PostAsJsonAsync("/orders", order, Token)).Dispose();
        (await client.PostAsync("/orders/17/ship", null, Token)).Dispose();
        foreach (var name in new[] { "weekly", "jobs%2Fnightly" })
            Assert.Equal(HttpStatusCode.OK, await AcquireAsync(client, name, "ann"));

        async Task PutAsync(string path, string value)
        {
            using var answer = await client.PutAsync(path, new StringContent(value), Token);
            Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        }
    }

    /// <summary>A node of this build finds the others of that one, and says what to do. The cluster goes on, with that node too.</summary>
    private static async Task RefuseAsync(HttpClient old, string data, string cluster)
    {
        await SwitchAsync(old, "stop");
        var refused = await SiloProcess.RunAsync(
            "--node",
            "n1",
            "--data",
            Path.Combine(data, "n1"),
            "--cluster",
            cluster,
            "--urls",
            $"http://127.0.0.1:{FreePorts.One()}"
        );
        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("runs an earlier version", refused.Errors, StringComparison.Ordinal);
        Assert.Contains("Stop all nodes, then start them with this version.", refused.Errors, StringComparison.Ordinal);
        await SwitchAsync(old, "start");
        await Eventually.IsAsync("n1 votes again", async () => await StateAsync(old) == "Voting");
    }

    private static async Task RequireAllAsync(HttpClient client)
    {
        Assert.Equal("blue", await client.GetStringAsync("/registers/colour", Token));
        Assert.Equal("v1", await client.GetStringAsync("/kv/app%2Fsettings", Token));
        Assert.Equal("plain", await client.GetStringAsync("/kv/two%2Fnames", Token));
        Assert.Equal("encoded", await client.GetStringAsync("/kv/two%252Fnames", Token));
        Assert.Equal("Shipped", (await client.GetFromJsonAsync<JsonElement>("/orders/17", Token)).GetProperty("state").GetString());
        foreach (var name in new[] { "weekly", "jobs%2Fnightly" })
            Assert.Equal(HttpStatusCode.Conflict, await AcquireAsync(client, name, "ben"));
    }

    private static async Task<HttpStatusCode> AcquireAsync(HttpClient client, string name, string owner)
    {
        using var answer = await client.PostAsJsonAsync($"/locks/{name}/acquire", new { owner, leaseSeconds = 3600 }, Token);
        return answer.StatusCode;
    }

    private static async Task SwitchAsync(HttpClient client, string action)
    {
        using var answer = await client.PostAsync($"/nodes/n1/{action}", null, Token);
        answer.EnsureSuccessStatusCode();
    }

    private static async Task<string?> StateAsync(HttpClient client) =>
        (await client.GetFromJsonAsync<JsonElement>("/cluster", Token)).GetProperty("nodes")[0].GetProperty("state").GetString();
}
