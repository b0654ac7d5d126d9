using System.Security.Cryptography;

namespace Actors.Acceptance;

/// <summary>What the nodes delete, on command and in the background.</summary>
internal static class DeletionChecks
{
    [Check("erasure by actors compact")]
    public static async Steps ByCommand(Cluster cluster)
    {
        var (id, address) = await NewCustomerAsync(cluster);
        yield return new(Fault.AllLost);
        await StoredAsync(cluster, id, address);
        await cluster.ActorsAsync("state", "clear", $"customer/{id}");
        await cluster.ActorsAsync("compact");
        Assert.Empty(OnDisks(cluster, id, address));
        Assert.Empty(FilesWith(Path.GetDirectoryName(await cluster.BackUpAsync())!, id, address));
        Assert.Empty(await cluster.GetAsync($"branch/customers/{id}"));
    }

    [Check("erasure by CompactWithin")]
    public static async Steps ByTime(Cluster cluster)
    {
        var (id, address) = await NewCustomerAsync(cluster);
        // The clear comes after the kill, because a store that opens drops what was deleted from its write-ahead log.
        yield return new(Fault.AllKilled);
        await StoredAsync(cluster, address);
        await cluster.AskAsync(HttpMethod.Delete, $"branch/customers/{id}");
        await cluster.UntilAsync(() => Assert.Empty(OnDisks(cluster, address)));
    }

    /// <summary>A clear removes the value, and only the sweep removes the grain's id. A pass follows the start of a node.</summary>
    [Check("the sweep")]
    public static async Steps Sweep(Cluster cluster)
    {
        var (id, _) = await NewCustomerAsync(cluster);
        await StoredAsync(cluster, id);
        yield return new(Fault.AllKilled, () => cluster.AskAsync(HttpMethod.Delete, $"branch/customers/{id}"));
        await cluster.UntilAsync(() => Assert.Empty(OnDisks(cluster, id)));
    }

    [Check("map items that expire")]
    public static async Steps MapExpiry(Cluster cluster)
    {
        yield return new(Fault.AllKilled, () => cluster.PutAsync("branch/offers/tea"));
        // A process that opened the map would end the item itself, so this reads the log.
        await cluster.UntilAsync(async () => Assert.Contains("\"expired\":{\"tea\"", await cluster.ActorsAsync("log", "tail", "offers")));
    }

    /// <summary>Stores a customer whose id and address are in no other data.</summary>
    public static async Task<(string Id, string Address)> NewCustomerAsync(Cluster cluster)
    {
        var (id, address) = (Marker(), Marker());
        await cluster.PutAsync($"branch/customers/{id}/{address}");
        return (id, address);

        static string Marker() => RandomNumberGenerator.GetString("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz", 60);
    }

    /// <summary>Searches for pieces of the markers, because the store's compression may replace a few of their letters.</summary>
    public static string[] FilesWith(string directory, params string[] markers) =>
        [.. markers.SelectMany(marker => marker.Chunk(12)).SelectMany(piece => Files.With(directory, new(piece))).Distinct()];

    /// <summary>Shows that the search finds a marker while a node has it.</summary>
    private static Task StoredAsync(Cluster cluster, params string[] markers) =>
        cluster.UntilAsync(() => Assert.All(markers, marker => Assert.NotEmpty(OnDisks(cluster, marker))));

    private static string[] OnDisks(Cluster cluster, params string[] markers) =>
        [.. cluster.Host.Nodes.SelectMany(node => FilesWith(cluster.Host.DiskOf(node), markers))];
}
