using Actors.Protocol.Node.Identity;
using Actors.Upgrade.Tests.Keeping;

namespace Actors.Upgrade.Tests;

/// <summary>Real processes of this build and of the last release, on stores of earlier formats.</summary>
[Collection(nameof(Installations))]
public sealed class EarlierFormatTests(Installations installed)
{
    private const int Earlier = 15;

    private static readonly Release Stored = new("0.8");
    private static readonly int Present = FormatRange.Present.Max;

    [Fact(Explicit = true)]
    public async Task A_starting_node_refuses_a_running_cluster_and_after_a_full_stop_the_running_nodes_reject_only_an_old_node()
    {
        var release = installed.Of(Release.Last);
        await using var nodes = new UpgradeCluster(installed, Stored);
        KeptCluster.Stopped.Unpack(Stored, nodes.Data);
        await nodes.StartAllAsync(release, "n1", "n2");
        await nodes.AskAsync("n1", HttpMethod.Post, "/format/hold");

        var refusal = await RefusalOfAsync(nodes.StartAsync("n3", Build.Present));

        Assert.Contains($"runs an earlier release below format {Present}", refusal, StringComparison.Ordinal);
        Assert.Contains("Stop all silos, and start them with this release", refusal, StringComparison.Ordinal);
        // The refused node is needed for a majority, and reads no later format.
        var old = release with { Format = Earlier };
        await nodes.StartAsync("n3", old);
        await nodes.StopAsync("n2");
        await ServesAsync(nodes, "n3", Earlier);

        await Task.WhenAll(nodes.StopAsync("n1"), nodes.StopAsync("n3"));
        await nodes.StartAllAsync(Build.Present, "n1", "n2");

        await ServesAsync(nodes, "n1", Present);
        Assert.Contains("Install a later version here.", await RefusalOfAsync(nodes.StartAsync("n3", old)), StringComparison.Ordinal);
        await ServesAsync(nodes, "n2", Present);

        // The release itself reads the present format.
        await nodes.StartAsync("n3", release);
        await nodes.StopAsync("n1");
        await ServesAsync(nodes, "n3", Present);
        await nodes.AskAsync("n3", HttpMethod.Get, "/stored");
    }

    [Fact(Explicit = true)]
    public async Task With_AddWriteOnce_alone_a_starting_node_refuses_running_nodes_of_the_release_which_then_use_its_store()
    {
        var (release, port) = (installed.Of(Release.Last), FreePorts.One());
        using var data = KeptCluster.Alone.Unpack(new Release("0.9"));
        List<NodeProcess> processes = [];
        try
        {
            Assert.Contains(NodeProcess.Serving, await StartAsync(release, "n1", "n2"), StringComparison.Ordinal);

            var refusal = await StartAsync(Build.Present, "n3");

            Assert.Contains($"runs an earlier release below format {Present}", refusal, StringComparison.Ordinal);
            await processes[0].ExitAsync();
            Assert.Contains(NodeProcess.Serving, await StartAsync(release, "n1", "n3"), StringComparison.Ordinal);
        }
        finally
        {
            await Task.WhenAll(processes.Select(process => process.KillAsync()));
        }

        async Task<string> StartAsync(Build build, params string[] names)
        {
            var process = new NodeProcess(build.Path, ["alone", data.Path, $"{port}", .. names]);
            processes.Add(process);
            await Eventually.IsAsync(() => process.HasStopped || process.Output.Contains(NodeProcess.Serving));
            return string.Join('\n', process.Output);
        }
    }

    private static async Task<string> RefusalOfAsync(Task start) =>
        (await Assert.ThrowsAsync<InvalidOperationException>(() => start)).Message;

    private static async Task ServesAsync(UpgradeCluster nodes, string name, int format)
    {
        Assert.Equal("mine", await nodes.AskAsync(name, HttpMethod.Put, $"/registers/{Guid.NewGuid()}/mine"));
        Assert.Equal($"{format}", await nodes.AskAsync(name, HttpMethod.Get, "/format"));
    }
}
