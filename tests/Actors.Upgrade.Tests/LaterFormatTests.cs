using Actors.Protocol.Node.Identity;
using static Actors.Upgrade.Tests.UpgradeClient;

namespace Actors.Upgrade.Tests;

/// <summary>Real processes of this build beside those of a later one, under load.</summary>
[Collection(nameof(Installations))]
public sealed class LaterFormatTests(Installations installed)
{
    /// <summary>The format of a version that does not exist yet.</summary>
    private static readonly int Later = FormatRange.Present.Max + 1;

    [Fact(Explicit = true)]
    public async Task A_new_format_begins_under_load_when_the_last_node_reads_it_and_there_is_no_way_back()
    {
        var next = Build.Present with { Format = Later };
        // The smallest application is enough here.
        await using var nodes = await UpgradeCluster.StartAsync(installed, Build.Present with { Release = Release.First }, hasLoad: true);
        using var client = await ConnectAsync(nodes.Addresses);
        await using var load = await Load.StartAsync(nodes);
        await nodes.ChangeAsync(next, "n1", "n2");
        await nodes.ChangeAsync(Build.Present, "n1");
        Assert.Equal($"{Later - 1}", await FormatOfAsync(nodes, "n2"));

        await nodes.AskAsync("n2", HttpMethod.Post, "/format/begin?despiteClients=true");
        await nodes.ChangeAsync(next, "n1", "n3");

        foreach (var name in UpgradeCluster.Names)
            await Eventually.IsAsync($"{name} works in the new format", async () => await FormatOfAsync(nodes, name) == $"{Later}");
        await load.EndAsync();
        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() => DecideAsync(client));
        Assert.Contains("Install a later version here.", refused.Message, StringComparison.Ordinal);
        refused = await Assert.ThrowsAsync<InvalidOperationException>(() => nodes.ChangeAsync(Build.Present, "n2"));
        Assert.Contains("Install a later version here.", refused.Message, StringComparison.Ordinal);
        await nodes.StartAsync("n2", next);
    }

    private static Task<string> FormatOfAsync(UpgradeCluster nodes, string name) => nodes.Clients[name].GetStringAsync("/format");
}
