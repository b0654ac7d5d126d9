using Actors.Operations;
using Actors.Server.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>Tells how many bytes the disk of a directory holds, and how many more this process may write.</summary>
internal delegate (long Used, long Free) DiskSpace(string directory);

/// <summary>The last part of a node's disk. RocksDB needs room to free room, and the membership needs some too.</summary>
/// <remarks>With less, the node counts against <see cref="Infrastructure.ClusterRoom"/>. Writes may still come, if the other nodes have
/// room. So it stops voting before the disk is full.</remarks>
internal sealed partial class DiskReserve(
    NodeStore store,
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    [OwnClock] TimeProvider time,
    ILogger<DiskReserve> logger,
    DiskSpace? space = null
)
{
    /// <summary>What to do about a <see cref="Warning"/>.</summary>
    public const string Remedy =
        "Enlarge the disk, or delete other files there, but none of the data directory. To gain time, lower "
        + "Orleans:Clustering:DiskReserveBytes and restart the node.";

    private const long MiB = 1 << 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private volatile Look? _latest;

    /// <summary>A sentence if the disk has less room than the reserve; otherwise null.</summary>
    public string? AlmostFull => Latest.AlmostFull;

    /// <summary>The free space, the reserve and its effect, if less than 1.5 times the reserve is free; otherwise null.</summary>
    public string? Warning => Latest.Warning;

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

    /// <summary>For the start of a node: after an upgrade or a change of settings, a disk that was large enough may be too full.</summary>
    public void WarnIfLow()
    {
        if (Warning is { } warning)
            LogLow(warning, Remedy);
    }

    private Look LookNow()
    {
        var room = new Look(time.GetTimestamp());
        try
        {
            if (store.Directory is not { } directory)
                return room;
            var (used, free) = (space ?? SpaceAt)(directory);
            var reserve = options.Value.DiskReserveBytes ?? For(used + free);
            if (free >= 1.5 * reserve)
                return room;
            room = room with
            {
                Warning =
                    $"Node '{silo.Value.SiloName}' has {Amounts.OfBytes(free)} of free disk space, "
                    + $"{(free < reserve ? "less than" : "close to")} its reserve of {Amounts.OfBytes(reserve)}. "
                    + "Writes of grain state and other new data are refused while two nodes, or the only one, "
                    + "have less than their reserve.",
            };
            if (free >= reserve)
                return room;
            // Without the free bytes: each change of a node's reason is logged.
            var fact = $"The disk of node '{silo.Value.SiloName}' has less than {Amounts.OfBytes(reserve)} free (DiskReserveBytes).";
            var last = Math.Min(reserve / 4, 128 * MiB);
            var full =
                $"The node's disk has less than {Amounts.OfBytes(last)} free (disk-almost-full). "
                + "Free or add space; the node then resumes by itself.";
            return room with { AlmostFull = fact, WhyNoVotes = free < last ? full : null };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The store reports a disk that fails.
            return room;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning} {Remedy}")]
    private partial void LogLow(string warning, string remedy);

    private sealed record Look(long At, string? Warning = null, string? AlmostFull = null, string? WhyNoVotes = null);
}
