using System.Net.Http.Json;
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

    private static Task StatusIsAsync(UpgradeCluster nodes, Func<ClusterStatus, bool> condition) =>
        Eventually.IsAsync("the status is as expected", async () =>
            condition((await nodes.Clients[Guest].GetFromJsonAsync<ClusterStatus>("/status"))!)
        );
}
