using System.Buffers;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Actors.Storage.RocksDb;

/// <summary>A file of a database, and how to verify its bytes on the disk.</summary>
/// <param name="Location">Its path.</param>
/// <param name="Length">How many bytes were written. Write-ahead logs and the manifest may have grown since.</param>
/// <param name="Checksum">The CRC-32C of a table. Tables of 0.6 and earlier have none until a compaction rewrites them.</param>
internal sealed partial record StoreFile(string Location, long Length, uint? Checksum = null)
{
    /// <summary>The file that names the manifest.</summary>
    public const string Current = "CURRENT";

    private const int ChunkBytes = 32 * LogRecord.BlockBytes;

    public string Name => Path.GetFileName(Location);

    public bool IsTable => Path.GetExtension(Location) == ".sst";

    public bool IsManifest => Name.StartsWith("MANIFEST-", StringComparison.Ordinal);

    /// <summary>A file with its present length. On Windows, only a handle knows the length of a file that is being written.</summary>
    public static StoreFile At(string path)
    {
        using var file = Open(path);
        return new(path, RandomAccess.GetLength(file));
    }

    /// <summary>The path of a database's manifest; null if <see cref="Current"/> names no manifest that exists.</summary>
    public static string? FindManifest(string database)
    {
        using var current = new StreamReader(new FileStream(Open(Path.Combine(database, Current)), FileAccess.Read));
        return current.ReadToEnd() is [.. var name, '\n'] && Path.Combine(database, name) is var path && File.Exists(path) ? path : null;
    }

    /// <inheritdoc cref="VerifyInSteps" path="/exception"/>
    public void Verify() => _ = VerifyInSteps().Count();

    /// <summary>Verifies one chunk in each step. No handle stays open between steps, so a paused scrub keeps no erased data.</summary>
    /// <returns>The offset of each chunk.</returns>
    /// <exception cref="IOException">The file is damaged, missing or unreadable.</exception>
    public IEnumerable<long> VerifyInSteps()
    {
        if (Name == Current)
        {
            // Twice, because RocksDB may replace the manifest during one attempt.
            var database = Path.GetDirectoryName(Location)!;
            _ = FindManifest(database) ?? FindManifest(database) ?? throw Corrupt("names no manifest");
            yield break;
        }
        var checksum = 0u;
        for (var offset = 0L; offset < Length; offset += ChunkBytes)
        {
            VerifyChunk(offset, ref checksum);
            yield return offset;
        }
        if (Checksum is { } expected && checksum != expected)
            throw Corrupt("does not match its checksum");
    }

    private void VerifyChunk(long offset, ref uint checksum)
    {
        const int DontNeed = 4;
        using var buffer = MemoryPool<byte>.Shared.Rent(ChunkBytes);
        var chunk = buffer.Memory.Span[..(int)Math.Min(ChunkBytes, Length - offset)];
        using var file = new FileStream(Open(Location), FileAccess.Read, bufferSize: 0) { Position = offset };
        if (IsTable ? file.Length != Length : file.Length < Length)
            throw Corrupt($"has {file.Length} bytes instead of {Length}");
        // Otherwise the page cache would hide damage on the disk. The read fills the cache again.
        if (OperatingSystem.IsLinux())
            _ = posix_fadvise(file.SafeFileHandle, offset, chunk.Length, DontNeed);
        file.ReadExactly(chunk);
        if (IsTable)
            checksum = LogRecord.Crc32C(chunk, checksum);
        else if (LogRecord.WholeLength(chunk) is var whole && whole < chunk.Length)
            throw Corrupt($"has a bad record at byte {offset + whole}");
    }

    private CorruptFileException Corrupt(string finding) => new($"'{Location}' {finding}.");

    /// <summary>Opens a file that RocksDB may write or delete meanwhile.</summary>
    public static SafeFileHandle Open(string path) =>
        File.OpenHandle(path, share: FileShare.ReadWrite | FileShare.Delete, options: FileOptions.RandomAccess);

    [LibraryImport("libc")]
    private static partial int posix_fadvise(SafeFileHandle file, long offset, long length, int advice);
}
