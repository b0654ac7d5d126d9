using Actors.Server.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>Tells how many bytes the disk of a directory holds, and how many more this process may write.</summary>
internal delegate (long Used, long Free) DiskSpace(string directory);

/// <summary>The last part of a node's disk. RocksDB needs room to free room, and the membership needs some too.</summary>
/// <remarks>With less, the node counts against <see cref="Infrastructure.ClusterRoom"/>. Writes may still come, if the other nodes have
/// room. So it stops voting before the disk is full.</remarks>
internal sealed class DiskReserve(
    NodeStore store,
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    [OwnClock] TimeProvider time,
    DiskSpace? space = null
)
{
    private const long MiB = 1 << 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private volatile Look? _latest;

    /// <summary>A sentence if the disk has less room than the reserve; otherwise null.</summary>
    public string? AlmostFull => Latest.AlmostFull;

    private Look Latest => _latest is { } look && time.GetElapsedTime(look.At) < Interval ? look : _latest = LookNow();

    /// <inheritdoc cref="DiskSpace"/>
    public static (long Used, long Free) SpaceAt(string directory)
    {
        var drive = new DriveInfo(Path.GetFullPath(directory));
        return (drive.TotalSize - drive.TotalFreeSpace, drive.AvailableFreeSpace);
    }

    /// <summary>The default. Even a small disk must take a write buffer and the next log of each store.</summary>
    public static long For(long diskBytes) => Math.Clamp(diskBytes / 10, Math.Min(128 * MiB, diskBytes / 2), 1024 * MiB);

    /// <summary>Why the node stores no vote; null if it does.</summary>
    public string? WhyNoVotes() => Latest.WhyNoVotes;

    private Look LookNow()
    {
        var room = new Look(time.GetTimestamp());
        try
        {
            if (store.Directory is not { } directory)
                return room;
            var (used, free) = (space ?? SpaceAt)(directory);
            var reserve = options.Value.DiskReserveBytes ?? For(used + free);
            if (free >= reserve)
                return room;
            // Without the free bytes: each change of a node's reason is logged.
            var fact = $"The disk of node '{silo.Value.SiloName}' has less than {Size(reserve)} free (DiskReserveBytes).";
            var last = Math.Min(reserve / 4, 128 * MiB);
            var full = $"Its disk has less than {Size(last)} free (disk-almost-full). Free or add space; the node then goes on by itself.";
            return room with { AlmostFull = fact, WhyNoVotes = free < last ? full : null };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The store reports a disk that fails.
            return room;
        }

        static string Size(long bytes) => FormattableString.Invariant($"{bytes / (double)MiB:N0} MiB");
    }

    private sealed record Look(long At, string? AlmostFull = null, string? WhyNoVotes = null);
}
