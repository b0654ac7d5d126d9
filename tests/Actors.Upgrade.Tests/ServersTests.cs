using System.Net.Http.Json;
using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Upgrade.Tests;

/// <summary>Servers and the application upgrade apart, from the last release.</summary>
public sealed class ServersTests
{
    private const string Guest = UpgradeCluster.Guest,
        OfGrains = "/stored?kind=grain";

    private static readonly Build Server = Build.Present with { IsServer = true };

    [Fact(Explicit = true)]
    public async Task A_guest_of_the_release_keeps_its_states_beside_later_servers_and_has_everything_once_it_is_upgraded()
    {
        using var program = new TempDirectory();
        var release = Build.Unpack(Release.Last, program.Path);
        await using var nodes = await UpgradeCluster.StartAsync(release);
        await nodes.AskAsync("n1", HttpMethod.Put, "/stored");
        await nodes.StartAsync(Guest, release);

        await nodes.ChangeAsync(Server, UpgradeCluster.Names);

        await nodes.AskAsync(Guest, HttpMethod.Get, OfGrains);
        await StatusIsAsync(nodes, status => status is { CanGoBack: true, EarlierGuests: [Guest] });
        await nodes.ChangeAsync(Build.Present, Guest);
        await StatusIsAsync(nodes, status =>
            status.Format == FormatRange.Present.Max
            && status.Problems.All(problem => problem.Name is not ("silos-differ" or "class-missing"))
        );
        await nodes.AskAsync(Guest, HttpMethod.Get, "/stored");
    }

    [Fact(Explicit = true)]
    public async Task A_later_guest_keeps_its_states_on_nodes_of_the_release_that_lack_its_classes()
    {
        using var program = new TempDirectory();
        await using var nodes = await UpgradeCluster.StartAsync(Build.Unpack(Release.Last, program.Path) with { IsServer = true });
        await nodes.StartAsync(Guest, Build.Present);

        await nodes.AskAsync(Guest, HttpMethod.Put, OfGrains);
        await nodes.AskAsync(Guest, HttpMethod.Get, OfGrains);
        await nodes.ChangeAsync(Server, UpgradeCluster.Names);

        await StatusIsAsync(nodes, status => status.Format == FormatRange.Present.Max);
        await nodes.AskAsync(Guest, HttpMethod.Get, OfGrains);
    }

    private static Task StatusIsAsync(UpgradeCluster nodes, Func<ClusterStatus, bool> condition) =>
        Eventually.IsAsync("the status is as expected", async () =>
            condition((await nodes.Clients[Guest].GetFromJsonAsync<ClusterStatus>("/status"))!)
        );
}
