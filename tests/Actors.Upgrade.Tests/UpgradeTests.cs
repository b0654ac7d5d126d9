using System.Net.Http.Json;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static Actors.Upgrade.Tests.UpgradeClient;

namespace Actors.Upgrade.Tests;

/// <summary>Real processes of two versions side by side, under load.</summary>
[Collection(nameof(Installations))]
public sealed class UpgradeTests(Installations installed)
{
    /// <summary>Both releases have the same format, so a rollback stays possible after the last node is upgraded.</summary>
    [Fact(Explicit = true)]
    public async Task Nodes_of_the_last_release_are_upgraded_one_by_one_and_back_and_callers_notice_nothing()
    {
        using var backups = new TempDirectory();
        var (release, backup) = (installed.Of(Release.Last), Path.Combine(backups.Path, "mixed"));
        long counted;
        await using (var nodes = await UpgradeCluster.StartAsync(installed, release, hasLoad: true, isCold: true))
        {
            using var client = await ConnectAsync(nodes.Addresses);
            await using var load = await Load.StartAsync(nodes);
            await nodes.AskAsync("n1", HttpMethod.Put, "/stored");

            await nodes.ChangeAsync(Build.Present, "n1", "n2");
            await GreetAsync(client);
            await WorksAsync(nodes, client, "n1");
            await HungJob.CancelBesideAsync(nodes);
            await Eventually.IsAsync("both releases have the problems of all silos, and no format waits", async () =>
                await StatusAsync(nodes, "n1") is { Next: null } present
                && await StatusAsync(nodes, "n3") is var earlier
                && !present.Problems.Concat(earlier.Problems).Any(problem => problem.Name == "problems-unknown")
            );
            counted = load.Counted;
            await nodes.AskAsync("n1", HttpMethod.Post, $"/backup?file={backup}");
            await nodes.AskAsync("n3", HttpMethod.Post, $"/backup?file={backup}-by-release");

            await nodes.ChangeAsync(Build.Present, "n3");
            await WorksAsync(nodes, client, "n3");
            Assert.True(await StatusAsync(nodes, "n3") is { CanGoBack: true, BeganWithThisRelease: false, Next: null });

            await nodes.ChangeAsync(release, UpgradeCluster.Names);
            await WorksAsync(nodes, client, "n1");
            await load.EndAsync();
        }

        await using (var file = File.OpenRead($"{backup}-by-release"))
            await BackupFiles.VerifyAsync(file);
        await using var restored = await StoredApplication.RestoreAsync(Release.Last, backups.Path, backup);
        await restored.FindAsync();
        await using var counter = UpgradeNode.Counter(restored.Services);
        Assert.InRange((await counter.QueryAsync()).State, counted, long.MaxValue);
    }

    [Fact(Explicit = true)]
    public async Task The_last_release_finds_all_that_this_build_has_stored()
    {
        var release = installed.Of(Release.Last);
        await using var nodes = await UpgradeCluster.StartAsync(installed, Build.Present);
        await nodes.AskAsync("n1", HttpMethod.Put, "/stored");
        const string Sealed = "/states/Default/absent";
        await nodes.AskAsync("n1", HttpMethod.Delete, Sealed);

        await Task.WhenAll(UpgradeCluster.Names.Select(nodes.StopAsync));
        await Task.WhenAll(UpgradeCluster.Names.Select(name => nodes.StartAsync(name, release)));

        await nodes.AskAsync("n2", HttpMethod.Get, "/stored");
        Assert.Equal("false", await nodes.AskAsync("n2", HttpMethod.Get, Sealed));
        await nodes.AskAsync("n2", HttpMethod.Put, $"{Sealed}/written");
        Assert.Equal("true", await nodes.AskAsync("n3", HttpMethod.Get, Sealed));
    }

    [Theory(Explicit = true), InlineData("0.3"), InlineData("0.4")]
    public async Task Silos_of_an_old_release_are_refused_and_the_steps_in_the_refusal_keep_all_data(string name)
    {
        var old = installed.Of(new Release(name));
        await using var nodes = await UpgradeCluster.StartAsync(installed, old);
        await nodes.AskAsync("n2", HttpMethod.Put, "/stored");
        await nodes.StopAsync("n1");
        foreach (var silo in new[] { "n1", UpgradeCluster.Guest })
        {
            var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => nodes.StartAsync(silo, Build.Present));
            Assert.True(
                refusal.Message.Contains("runs release 0.4 or earlier, which cannot work beside this release. Stop all nodes"),
                refusal.Message
            );
        }

        // The operator forgets n3 and a guest, so the cluster stays in the format that both read.
        await Task.WhenAll(nodes.StopAsync("n2"), nodes.StopAsync("n3"));
        await Task.WhenAll(nodes.StartAsync("n1", Build.Present), nodes.StartAsync("n2", Build.Present));
        nodes.Launch(UpgradeCluster.Guest, old);
        await nodes.PrintsAsync("n1", "runs release 0.5 or earlier. Stop all nodes");
        await nodes.KillAsync(UpgradeCluster.Guest);
        nodes.Launch("n3", old);
        await nodes.PrintsAsync("n3", "stop this node, and start it with that version");
        await nodes.ChangeAsync(Build.Present, "n1");
        await nodes.KillAsync("n3");

        await nodes.StartAsync("n3", Build.Present);
        using var client = await ConnectAsync(nodes.Addresses);
        await GreetAsync(client);
        await WorksAsync(nodes, client, "n3");
    }

    /// <summary>On a busy machine, the first handshake of a client takes longer than the 2 s that its call waits.</summary>
    private static Task GreetAsync(IHost client) =>
        Eventually.IsAsync("the nodes greet the client", async () => await Record.ExceptionAsync(() => DecideAsync(client)) is null);

    private static async Task<ClusterStatus> StatusAsync(UpgradeCluster nodes, string name) =>
        (await nodes.Clients[name].GetFromJsonAsync<ClusterStatus>("/status"))!;

    /// <summary>Demands that the client decides and learns what a node decides, and that the node finds all that was stored.</summary>
    private static async Task WorksAsync(UpgradeCluster nodes, IHost client, string name)
    {
        await DecideAsync(client);
        var key = $"awaited-{Guid.NewGuid()}";
        var awaited = client.Services.GetRequiredService<IRegisters>().WaitAsync(new RegisterKey(key));
        await nodes.AskAsync(name, HttpMethod.Put, $"/registers/{key}/late");
        await Eventually.IsAsync("the client learns of the decision", () => Task.FromResult(awaited.IsCompleted));
        Assert.Equal("late"u8.ToArray(), (await awaited).Value.Bytes.ToArray());
        await nodes.AskAsync(name, HttpMethod.Get, "/stored");
    }
}
