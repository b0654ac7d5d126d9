namespace Actors.Storage.RocksDb;

/// <summary>How much memory and how many files a <see cref="RocksDbRegisterStore"/> may use. Memory is at most about
/// 1.5 × <see cref="BlockCacheBytes"/> + 3 × <see cref="WriteBufferBytes"/>, and 2 to 3 bytes for each register.</summary>
/// <remarks>By default, caches and buffers together take at most a sixth of the memory that .NET may use.</remarks>
public sealed record RocksDbStoreOptions
{
    private const long MiB = 1024 * 1024,
        CacheBytesMax = 64 * 1024 * MiB;
    private const int FilesMax = 65_536;

    /// <summary>In a container, three quarters of its limit. RocksDB and the runtime itself share the rest.</summary>
    private static readonly long Memory = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The cache for registers that were read, 1 MiB to 64 GiB. It also sizes the cache for the rows of states. Default: a
    /// twentieth of the memory.</summary>
    /// <remarks>The cache grows with its use, and drops the blocks of deleted files. So a small store takes less. The cache for the rows
    /// takes up to half as much again, and at most 256 MiB.</remarks>
    public long BlockCacheBytes { get; init; } = CacheFor(Memory);

    /// <summary>A buffer that gathers writes for a sorted file, 1 MiB to 1 GiB. Default: 32 MiB, or less in a small container.</summary>
    /// <remarks>There are up to two at a time. The write-ahead log stays below four times this size, which bounds the time of a start after
    /// a crash.</remarks>
    public long WriteBufferBytes { get; init; } = BufferFor(Memory);

    /// <summary>The most open files, 32 to 65,536. Default: a quarter of the process's limit, and at least 512.</summary>
    /// <remarks>A store has a file for each 20 to 60 MB. Beyond this limit, reads load the filters of closed files again.</remarks>
    public int MaxOpenFiles { get; init; } = FilesFor(Descriptors.Limit());

    /// <summary>Whether to compress sorted files with LZ4. Default: true.</summary>
    /// <remarks>Set it to false if the values are compressed already.</remarks>
    public bool Compress { get; init; } = true;

    /// <summary>Whether to verify all checksums in the background after the start. Default: true.</summary>
    /// <remarks>Damage closes the store, even while other nodes are down. In a silo, set this option to false: the node then verifies the
    /// store in its turn.</remarks>
    public bool VerifyOnOpen { get; init; } = true;

    /// <summary>The least <see cref="BlockCacheBytes"/> leaves room for one row.</summary>
    internal long RowCacheBytes => Math.Min((BlockCacheBytes - MiB) / 2, 256 * MiB);

    internal bool CollectStatistics { get; init; }

    /// <summary>Checks all ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">An option is out of its range. The message names the option, the range
    /// and the value.</exception>
    public void Validate()
    {
        Check(nameof(BlockCacheBytes), BlockCacheBytes, MiB, CacheBytesMax);
        Check(nameof(WriteBufferBytes), WriteBufferBytes, MiB, 1024 * MiB);
        Check(nameof(MaxOpenFiles), MaxOpenFiles, 32, FilesMax);
    }

    internal static long CacheFor(long memory) => Math.Clamp(memory / 20, 4 * MiB, CacheBytesMax);

    internal static int FilesFor(int descriptors) => Math.Clamp(descriptors / 4, 512, FilesMax);

    internal static long BufferFor(long memory) => Math.Clamp(memory / 40 / MiB, 2, 32) * MiB;

    private static void Check(string option, long value, long least, long most)
    {
        if (value < least || value > most)
            throw new ArgumentOutOfRangeException(option, value, $"{option} must be between {least} and {most}.");
    }
}
