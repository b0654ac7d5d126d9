using System.Net.Http.Json;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Upgrade.Tests.Reminders;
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
        var record = new ReminderRecord(Path.Combine(backups.Path, "reminders"));
        long counted;
        Range duringBackup;
        Heard lastEvent;
        await using (var nodes = await UpgradeCluster.StartAsync(installed, release, hasLoad: true, isCold: true))
        {
            using var client = await ConnectAsync(nodes.Addresses);
            await using var load = await Load.StartAsync(nodes);
            await nodes.AskAsync("n1", HttpMethod.Put, "/stored");
            await using var reminders = await ReminderLoad.StartAsync(nodes, record);

            await nodes.ChangeAsync(Build.Present, "n1", "n2");
            await reminders.GoesOnAsync();
            await GreetAsync(client);
            await WorksAsync(nodes, client, "n1");
            await HungJob.CancelBesideAsync(nodes);
            await Eventually.IsAsync("both releases have the problems of all silos, and no format waits", async () =>
                await StatusAsync(nodes, "n1") is { Next: null } present
                && await StatusAsync(nodes, "n3") is var earlier
                && !present.Problems.Concat(earlier.Problems).Any(problem => problem.Name == "problems-unknown")
            );
            (counted, var recorded) = (load.Counted, record.Length);
            await nodes.AskAsync("n1", HttpMethod.Post, $"/backup?file={backup}");
            duringBackup = recorded..record.Length;
            await nodes.AskAsync("n3", HttpMethod.Post, $"/backup?file={backup}-by-release");

            await nodes.ChangeAsync(Build.Present, "n3");
            await WorksAsync(nodes, client, "n3");
            Assert.True(await StatusAsync(nodes, "n3") is { CanGoBack: true, BeganWithThisRelease: false, Next: null });

            await nodes.ChangeAsync(release, UpgradeCluster.Names);
            await WorksAsync(nodes, client, "n1");
            await Task.WhenAll(load.EndAsync(), reminders.EndAsync());
            lastEvent = (await nodes.Clients["n1"].GetFromJsonAsync<Heard>("/streams/ada/last"))!;
        }

        await using (var file = File.OpenRead($"{backup}-by-release"))
            await BackupFiles.VerifyAsync(file);
        await using var restored = await StoredApplication.RestoreAsync(Release.Last, backups.Path, backup);
        await restored.FindAsync();
        await using var counter = UpgradeNode.Counter(restored.Services);
        Assert.InRange((await counter.QueryAsync()).State, counted, long.MaxValue);
        record.Require("The backup", await ReminderCalls.ReadAllAsync(restored.Services), duringBackup);
        var listener = StoredStreams.Listener(restored.Services, "ada");
        await StoredStreams.Open(restored.Services, StoredStreams.Events, "ada").OnNextAsync("restored");
        await Eventually.IsAsync("the event arrives", async () => await listener.HeardAsync() is [.., { Event: "restored" }]);
        Assert.True((await listener.HeardAsync())[^1].Number > lastEvent.Number);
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
        await nodes.StartAllAsync(release, UpgradeCluster.Names);

        await nodes.AskAsync("n2", HttpMethod.Get, "/stored");
        Assert.Equal("false", await nodes.AskAsync("n2", HttpMethod.Get, Sealed));
        await nodes.AskAsync("n2", HttpMethod.Put, $"{Sealed}/written");
        Assert.Equal("true", await nodes.AskAsync("n3", HttpMethod.Get, Sealed));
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
