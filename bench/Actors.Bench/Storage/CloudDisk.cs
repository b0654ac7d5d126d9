using System.Diagnostics;
using System.Runtime.InteropServices;
using Actors.Bench.Systems;

namespace Actors.Bench.Storage;

/// <summary>A disk that takes 1 ms for each sync, and for each random read that misses a server's own cache, and serves any number at
/// once. The system's file cache does not count, as with a store that is far larger than the memory.</summary>
internal sealed class CloudDisk(SlowDisk library, string counters)
{
    /// <inheritdoc cref="SlowDisk.BuildAsync"/>
    public static async Task<CloudDisk> BuildAsync(string directory, CancellationToken cancellationToken)
    {
        var counters = Path.Combine(directory, "counters");
        var disk = new CloudDisk(await SlowDisk.BuildAsync(directory, cancellationToken), counters);
        disk.Reset(isSlow: false);
        // PostgreSQL runs as another user.
        await Tool.RunAsync("chmod", ["a+rw", counters], "chmod", "apt-get install coreutils", cancellationToken);
        return disk;
    }

    /// <summary>The same server on this disk.</summary>
    public ServerSpec Under(ServerSpec server) => library.Under(server, "cloud", counters);

    /// <summary>Is slow while something is measured.</summary>
    /// <returns>The result, all delayed reads, those for requests to acceptors, and how many acceptors waited on average.</returns>
    public async Task<(T Result, long Reads, long RequestReads, double Waiting)> SlowWhileAsync<T>(Func<Task<T>> measure)
    {
        var started = Stopwatch.GetTimestamp();
        Reset(isSlow: true);
        var result = await measure();
        var counts = MemoryMarshal.Cast<byte, long>(File.ReadAllBytes(counters));
        Reset(isSlow: false);
        return (result, counts[1], counts[2], counts[3] / Stopwatch.GetElapsedTime(started).TotalNanoseconds);
    }

    private void Reset(bool isSlow)
    {
        using var file = File.OpenWrite(counters);
        file.Write(MemoryMarshal.AsBytes<long>([isSlow ? 1 : 0, 0, 0, 0]));
    }
}
