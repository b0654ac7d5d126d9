namespace Actors.Acceptance;

/// <summary>What happens to each host, in this order. Each kill is <c>kill -9</c>.</summary>
internal enum Fault
{
    /// <summary>The first node and the first guest are killed, and stay down. A local silo starts again.</summary>
    OneKilled,

    /// <summary>That node starts with an empty disk, and is replaced. A local silo is restored from a single backup.</summary>
    DiskLost,

    /// <summary>All silos are killed, and start again. Only these nodes have a short <c>CompactWithin</c>, which would otherwise do the
    /// work of <c>actors compact</c>.</summary>
    AllKilled,

    /// <summary>All silos are killed and all disks lost. A new cluster is restored from the continuous backups.</summary>
    AllLost,

    /// <summary>The guests get SIGTERM, so servers run alone.</summary>
    GuestsStopped,
}

internal static class Faults
{
    /// <summary>The cart that is written between the restored moment and <see cref="Fault.AllLost"/>.</summary>
    public const string LateCart = "late";

    /// <summary>The faults after which the application answers.</summary>
    public static readonly Fault[] Survived = [Fault.OneKilled, Fault.DiskLost, Fault.AllKilled, Fault.AllLost];

    public static bool KillsAll(this Fault fault, Host host) => host.IsLocal || fault is Fault.AllKilled or Fault.AllLost;

    /// <summary>The silos that <see cref="Fault.OneKilled"/> hits.</summary>
    public static string[] VictimsOf(Host host) => [host.Nodes[0], .. host.Guests.Take(1)];

    public static bool Restores(this Fault fault, Host host) => fault is Fault.AllLost || (host.IsLocal && fault is Fault.DiskLost);

    public static async Task InflictAsync(this Cluster cluster, Fault fault)
    {
        var (host, first) = (cluster.Host, cluster.Host.Nodes[0]);
        switch (fault)
        {
            case Fault.OneKilled:
                await cluster.KillAsync(VictimsOf(host));
                if (host.IsLocal)
                    cluster.Start([first]);
                break;
            case Fault.DiskLost when host.IsLocal:
                await RestoreAsync(cluster, await cluster.BackUpAsync());
                break;
            case Fault.DiskLost:
                Directory.Delete(host.DiskOf(first), recursive: true);
                cluster.Start([first]);
                await cluster.ActorsAsync("replace", first);
                break;
            case Fault.AllKilled:
                // A backup that fails while the nodes start may hold up their compaction for 10 minutes, so the follower stays down.
                await cluster.KillAsync([Cluster.Follower, .. cluster.Silos]);
                cluster.Start([.. host.Nodes, .. host.Guests], Host.Provider, "--Orleans:Clustering:CompactWithin=00:00:10");
                break;
            case Fault.AllLost:
                cluster.StartFollower();
                var moment = await cluster.NextMomentAsync();
                await cluster.SetCartAsync(LateCart, 1);
                await cluster.NextMomentAsync();
                await cluster.KillAsync([Cluster.Follower]);
                await RestoreAsync(cluster, Cluster.Backups, "--at", moment);
                break;
            case Fault.GuestsStopped:
                await cluster.StopAsync(host.Guests);
                break;
        }
        await cluster.ReadyAsync();
    }

    private static async Task RestoreAsync(Cluster cluster, params string[] backup)
    {
        await cluster.KillAsync(cluster.Silos);
        var (host, since) = (cluster.Host, cluster.Log.Count);
        foreach (var node in host.Nodes)
            Directory.Delete(host.DiskOf(node), recursive: true);
        cluster.Start(host.Nodes, host.HasServers ? ["--restore"] : [Host.Provider, "--Orleans:Clustering:Restore=true"]);
        foreach (var node in host.Nodes)
            await cluster.LoggedAsync($"Node {node} waits for a backup", since);
        await cluster.ActorsAsync(["restore", .. backup]);
        cluster.Start(host.Guests);
    }
}
