using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Upgrade.Tests;

/// <summary>Real processes of two versions side by side, under load.</summary>
public sealed class UpgradeTests
{
    /// <summary>The format of a version that does not exist yet.</summary>
    private const int Later = 4;

    [Fact(Explicit = true)]
    public async Task Nodes_of_the_last_release_are_upgraded_one_by_one_and_back_and_callers_notice_nothing()
    {
        using var directory = new TempDirectory();
        var release = Build.Unpack(directory.Path);
        await using var nodes = await UpgradeCluster.StartAsync(release);
        using var client = await ConnectAsync(nodes);
        await using var load = new Load(nodes);
        foreach (var build in new[] { Build.Present, release })
        {
            await nodes.ChangeAsync(build, UpgradeCluster.Names);
            await DecideAsync(client);
        }
        await load.EndAsync();
    }

    [Fact(Explicit = true)]
    public async Task A_new_format_begins_under_load_when_the_last_node_reads_it_and_there_is_no_way_back()
    {
        var next = Build.Present with { Format = Later };
        await using var nodes = await UpgradeCluster.StartAsync(Build.Present);
        using var client = await ConnectAsync(nodes);
        await using var load = new Load(nodes);
        await nodes.ChangeAsync(next, "n1", "n2");
        await nodes.ChangeAsync(Build.Present, "n1");
        Assert.Equal("3", await FormatOfAsync(nodes, "n2"));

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

    /// <summary>An Orleans client of the present version, which is a proposer of its own.</summary>
    private static async Task<IHost> ConnectAsync(UpgradeCluster nodes)
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Logging.ClearProviders();
        builder.UseOrleansClient(client =>
            client.UseWriteOnce(options =>
            {
                foreach (var node in nodes.Addresses.Split(','))
                    options.Nodes[node.Split('=')[0]] = node.Split('=')[1];
            })
        );
        var host = builder.Build();
        await host.StartAsync();
        return host;
    }

    private static async Task DecideAsync(IHost client)
    {
        var value = $"{Guid.NewGuid()}";
        var register = client.Services.GetRequiredService<IRegisters>().WriteOnce<string>($"clients/{value}");
        Assert.Equal(value, (await register.TryInitializeAsync(value)).Value);
    }
}
