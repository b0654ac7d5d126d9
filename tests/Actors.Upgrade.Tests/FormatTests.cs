using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests;

/// <summary>The latest format, beside real processes of the last release of each earlier format.</summary>
[Collection(nameof(Installations))]
public sealed class FormatTests(Installations installed)
{
    private const string Guest = UpgradeCluster.Guest,
        Waiter = "client 127.0.0.1";

    private static readonly int Latest = FormatRange.Present.Max;

    private static readonly LockCounts AllHeld = new(Waiting: 0, Held: 3, Lost: 0, Refused: 0);

    [Theory(Explicit = true)]
    [InlineData("0.6", FormatRange.V14, "has format 2; this version reads format 1. Use the version that wrote it.")]
    [InlineData("0.8", FormatRange.V15, null)]
    public async Task It_waits_for_the_nodes_guests_and_clients_of_a_release_and_then_keeps_them_out_also_of_a_restored_cluster(
        string name,
        int format,
        string? storeRefusal
    )
    {
        var refusal = $"The cluster works in format {Latest}, and this version reads formats 3 to {format}. Install a later version here.";
        using var data = new TempDirectory();
        var (release, backup) = (installed.Of(new Release(name)), Path.Combine(data.Path, "backup"));
        Heard lost;
        await using (var nodes = await UpgradeCluster.StartAsync(installed, release, hasLoad: true))
        {
            await nodes.StartAsync(Guest, release);
            await using var load = await Load.StartAsync(nodes);
            await nodes.AskAsync("n1", HttpMethod.Post, $"/backup?file={backup}");

            await nodes.ChangeAsync(Build.Present, "n1", "n2");
            await HoldLocksAsync(nodes, "n1");
            await HoldLocksAsync(nodes, Guest);
            var waiter = Programs.Start(Client(nodes, release, "n1-0"));
            nodes.Own(waiter);
            Assert.Equal("held", await waiter.StandardOutput.ReadLineAsync());
            await nodes.AskAsync("n1", HttpMethod.Put, "/stored");
            await nodes.AskAsync("n2", HttpMethod.Post, "/format/hold");
            await nodes.StopAsync("n3");
            await WaitsForAsync(nodes, format, isHeld: true, "n3", $"guest {Guest}", Waiter);
            await nodes.StartAsync("n3", Build.Present);
            await WaitsForAsync(nodes, format, isHeld: true, $"guest {Guest}", Waiter);
            Assert.Equal("mine", await nodes.AskAsync(Guest, HttpMethod.Put, "/registers/of-guest/mine"));
            Assert.Equal(AllHeld, await CountLocksAsync(nodes, Guest));
            await nodes.ChangeAsync(Build.Present, Guest);
            await nodes.AskAsync(Guest, HttpMethod.Post, "/format/begin?despiteClients=false");
            await WaitsForAsync(nodes, format, isHeld: false, Waiter);
            Assert.Equal("decided", await RunClientAsync(nodes, release));

            await nodes.AskAsync("n3", HttpMethod.Post, "/format/begin?despiteClients=true");

            await Eventually.IsAsync("the new format begins", async () => (await StatusAsync(nodes)).Format == Latest);
            Assert.Equal("mine", await nodes.AskAsync(Guest, HttpMethod.Put, "/registers/of-guest/other"));
            await load.EndAsync();
            lost = (await nodes.Clients["n1"].GetFromJsonAsync<Heard>("/streams/ada/last"))!;
            Assert.Equal(refusal, await RunClientAsync(nodes, release));
            await RefusesAsync(nodes.ChangeAsync(release, Guest), refusal);
            await RefusesAsync(nodes.ChangeAsync(release, "n2"), storeRefusal ?? refusal);
            await Eventually.IsAsync("the client that waits has ended", () => Task.FromResult(waiter.HasExited));
            Assert.Equal(refusal, await waiter.StandardOutput.ReadToEndAsync());
            Assert.Equal(AllHeld, await CountLocksAsync(nodes, "n1"));
        }

        await using var again = new UpgradeCluster(installed, release.Release);
        await using (var restored = await StoredApplication.RestoreAsync(release.Release, again.Data, backup))
        {
            Assert.NotEqual(0, (await restored.Services.GetRequiredService<IGrainStates>().CountAsync("")).States);
            var listener = StoredStreams.Listener(restored.Services, "ada");
            await StoredStreams.Open(restored.Services, StoredStreams.Events, "ada").OnNextAsync("restored");
            await Eventually.IsAsync("the event arrives", async () => await listener.HeardAsync() is [.., { Event: "restored" }]);
            Assert.True((await listener.HeardAsync())[^1].Number > lost.Number);
        }
        await RefusesAsync(again.StartAsync("n1", release), storeRefusal ?? refusal);
    }

    private static async Task HoldLocksAsync(UpgradeCluster nodes, string name)
    {
        await nodes.AskAsync(name, HttpMethod.Post, $"/locks/{name}/{AllHeld.Held}?seconds=15");
        await Eventually.IsAsync($"{name} holds locks", async () => await CountLocksAsync(nodes, name) == AllHeld);
    }

    private static Task<LockCounts?> CountLocksAsync(UpgradeCluster nodes, string name) =>
        nodes.Clients[name].GetFromJsonAsync<LockCounts>("/locks");

    private static async Task RefusesAsync(Task start, string because) =>
        Assert.Contains(because, (await Assert.ThrowsAsync<InvalidOperationException>(() => start)).Message, StringComparison.Ordinal);

    private static async Task<ClusterStatus> StatusAsync(UpgradeCluster nodes) =>
        (await nodes.Clients["n1"].GetFromJsonAsync<ClusterStatus>("/status"))!;

    private static Task WaitsForAsync(UpgradeCluster nodes, int format, bool isHeld, params string[] names) =>
        Eventually.IsAsync($"the format waits for {string.Join(", ", names)}", async () =>
            await StatusAsync(nodes) is { BeganWithThisRelease: false, Next: { } next } status
            && (status.Format, status.FormatHeld) == (format, isHeld)
            && next.Contains($" waits for {string.Join(", ", names)}.", StringComparison.Ordinal)
        );

    /// <summary>On a busy machine, a client may run out of time, and end without an answer.</summary>
    private static async Task<string> RunClientAsync(UpgradeCluster nodes, Build build)
    {
        var errors = "";
        for (var attempt = 0; attempt < 3; attempt++)
        {
            var start = Client(nodes, build);
            start.RedirectStandardError = true;
            using var client = Programs.Start(start);
            var error = client.StandardError.ReadToEndAsync();
            if (await client.StandardOutput.ReadToEndAsync() is { Length: > 0 } answer)
                return answer;
            var failure = await error;
            Assert.True(Regex.IsMatch(failure, "Timeout|UnknownOutcome|NoQuorum|ClusteringException"), $"A client has failed:\n{failure}");
            TestContext.Current.TestOutputHelper?.WriteLine(failure);
            errors += failure;
        }
        throw new InvalidOperationException($"Three clients have run out of time:\n{errors}");
    }

    private static ProcessStartInfo Client(UpgradeCluster nodes, Build build, params string[] arguments) =>
        new("dotnet", [build.Path, "client", nodes.Addresses, .. arguments]) { RedirectStandardOutput = true };
}
