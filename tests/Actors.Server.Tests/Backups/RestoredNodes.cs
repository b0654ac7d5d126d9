using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

internal static class RestoredNodes
{
    /// <summary>Deletes the data of stopped nodes, and restores a backup into new ones.</summary>
    /// <param name="build">Builds a node that waits for a backup.</param>
    public static async Task RestoreAsync(this NodeSet nodes, MemoryStream backup, Func<string, IHost> build)
    {
        nodes.Forget();
        var hosts = nodes.Nodes.Keys.ToDictionary(node => node, build);
        var started = Task.WhenAll(hosts.Select(host => nodes.StartAsync(host.Key, host.Value)));
        await Task.WhenAll(hosts.Values.Select(AwaitsBackupAsync));
        backup.Position = 0;
        await hosts["n1"].Services.GetRequiredService<IClusterOperator>().RestoreAsync(backup, null, TestContext.Current.CancellationToken);
        await started;
    }

    public static Task AwaitsBackupAsync(this IHost host) =>
        Eventually.IsAsync("the node waits for a backup", () =>
            Task.FromResult(host.Services.GetRequiredService<MembershipHost>().Voting.Pause is not null)
        );
}
