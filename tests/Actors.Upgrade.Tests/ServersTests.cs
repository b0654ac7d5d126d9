using System.Net.Http.Json;
using System.Text;
using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Upgrade.Tests;

/// <summary>Servers and the application upgrade apart, from the last release.</summary>
[Collection(nameof(Installations))]
public sealed class ServersTests(Installations installed)
{
    private const string Guest = UpgradeCluster.Guest,
        OfGrains = "/stored?kind=grain";

    private static readonly Build Server = Build.Present with { IsServer = true };

    [Fact(Explicit = true)]
    public async Task A_guest_of_the_release_keeps_its_states_beside_later_servers_and_has_everything_once_it_is_upgraded()
    {
        var release = installed.Of(Release.Last);
        await using var nodes = await UpgradeCluster.StartAsync(installed, release);
        await nodes.AskAsync("n1", HttpMethod.Put, "/stored");
        await nodes.StartAsync(Guest, release);

        await nodes.ChangeAsync(Server, UpgradeCluster.Names);

        await nodes.AskAsync(Guest, HttpMethod.Get, OfGrains);
        await StatusIsAsync(nodes, status => status is { CanGoBack: true, Guests: [Guest], Next: null });
        await nodes.ChangeAsync(Build.Present, Guest);
        await StatusIsAsync(nodes, status =>
            status.Format == FormatRange.Present.Max
            && status.Problems.All(problem => problem.Name is not ("silos-differ" or "class-missing"))
        );
        await nodes.AskAsync(Guest, HttpMethod.Get, "/stored");
    }

    [Fact(Explicit = true)]
    public async Task A_later_guest_has_everything_on_servers_of_the_release()
    {
        await using var nodes = await UpgradeCluster.StartAsync(installed, installed.Of(Release.Last) with { IsServer = true });
        await nodes.StartAsync(Guest, Build.Present);

        await nodes.AskAsync(Guest, HttpMethod.Put, "/stored");
        await nodes.AskAsync(Guest, HttpMethod.Get, "/stored");
    }

    /// <summary>The servers of 0.6 run no background work.</summary>
    [Fact(Explicit = true)]
    public async Task A_later_guest_keeps_its_states_on_servers_of_0_6_whose_upgrade_works_off_their_backlog()
    {
        await using var nodes = await UpgradeCluster.StartAsync(installed, installed.Of(new Release("0.6")) with { IsServer = true });
        await nodes.StartAsync(Guest, Build.Present);

        await nodes.AskAsync(Guest, HttpMethod.Put, OfGrains);
        await nodes.AskAsync(Guest, HttpMethod.Get, OfGrains);
        var (session, secret) = ($"/states/{ShortLivedStates.Expiring}/ada", $"{Guid.NewGuid():N}");
        await nodes.AskAsync(Guest, HttpMethod.Put, $"{session}/open");
        await nodes.AskAsync(Guest, HttpMethod.Put, $"/states/Default/bob/{secret}");
        await nodes.AskAsync(Guest, HttpMethod.Delete, "/states/Default/bob");
        Assert.Equal("true", await nodes.AskAsync(Guest, HttpMethod.Get, session));
        Assert.True(MayBeInFiles(nodes, secret));

        await nodes.ChangeAsync(Server, UpgradeCluster.Names);

        await StatusIsAsync(nodes, status => status.Format == FormatRange.Present.Max);
        await Eventually.IsAsync("the session expires", async () => await nodes.AskAsync(Guest, HttpMethod.Get, session) == "false");
        await Eventually.IsAsync("the cleared state leaves the files", () => Task.FromResult(!MayBeInFiles(nodes, secret)));
        await nodes.AskAsync(Guest, HttpMethod.Get, OfGrains);
    }

    private static bool MayBeInFiles(UpgradeCluster nodes, string text)
    {
        try
        {
            return Directory
                .EnumerateFiles(nodes.Data, "*", SearchOption.AllDirectories)
                .Any(file =>
                    Path.GetExtension(file) is ".sst" or ".log" or ".blob" && File.ReadAllText(file, Encoding.Latin1).Contains(text)
                );
        }
        catch (IOException)
        {
            // A compaction has replaced the file.
            return true;
        }
    }

    private static Task StatusIsAsync(UpgradeCluster nodes, Func<ClusterStatus, bool> condition) =>
        Eventually.IsAsync("the status is as expected", async () =>
            condition((await nodes.Clients[Guest].GetFromJsonAsync<ClusterStatus>("/status"))!)
        );
}
