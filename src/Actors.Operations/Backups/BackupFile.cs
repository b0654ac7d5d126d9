using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>
/// The form of a backup: a mark, the number of the format, then parts. A part is its length (4 bytes, big endian), a SHA-256 over that of
/// the part before it and the part's bytes, and the bytes. The first part is a <see cref="BackupHeader"/> in JSON; the others are the pages
/// of the backup, up to one that nothing follows.
/// </summary>
/// <remarks>The file of a chain has format 2. A <see cref="ChainLink"/> follows its header, and a <see cref="ChainPosition"/> its last
/// page. It ends with the hash before that part and the part's length, so the position can be read without the pages.</remarks>
internal sealed class BackupFile : IBackupPages
{
    private const int Single = 1,
        Chained = 2;

    private const int PartBytesMax = 64 * 1024 * 1024,
        FrameBytes = sizeof(int) + SHA256.HashSizeInBytes;

    private static readonly byte[] Mark = "actors-backup\n"u8.ToArray();

    private readonly string? _path;
    private Stream? _stream;
    private byte[] _hash = new byte[SHA256.HashSizeInBytes];

    private BackupFile(Stream? stream, string? path) => (_stream, _path) = (stream, path);

    /// <inheritdoc/>
    public BackupHeader Header { get; private set; } = null!;

    /// <summary>Its place in a chain; null for a single backup.</summary>
    public ChainLink? Link { get; private set; }

    /// <inheritdoc/>
    public long Bytes { get; private set; }

    /// <summary>The hash of all parts up to here.</summary>
    public string Hash => Convert.ToHexStringLower(_hash);

    private string Name => (_path ?? (_stream as FileStream)?.Name) is { } path ? $"'{path}'" : "The backup";

    private Stream Stream =>
        _stream ??= new FileStream(_path!, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete) { Position = Bytes };

    /// <summary>Begins a new backup.</summary>
    public static async Task<BackupFile> CreateAsync(Stream stream, BackupHeader header, CancellationToken token, ChainLink? link = null)
    {
        var backup = new BackupFile(stream, null) { Header = header, Link = link };
        byte[] begin = [.. Mark, .. Number(link is null ? Single : Chained)];
        await stream.WriteAsync(begin, token);
        backup.Bytes = begin.Length;
        await backup.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(header, BackupJson.Default.BackupHeader), token);
        if (link is not null)
            await backup.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(link, BackupJson.Default.ChainLink), token);
        return backup;
    }

    /// <summary>Reads the begin of a backup. The stream stays the caller's.</summary>
    /// <exception cref="BackupException">It is no backup, of another format, or damaged.</exception>
    public static Task<BackupFile> OpenAsync(Stream stream, CancellationToken token) => new BackupFile(stream, null).BeginAsync(token);

    /// <summary>The same for a path.</summary>
    /// <exception cref="BackupException">It cannot be read, or is no backup, of another format, or damaged.</exception>
    public static async Task<BackupFile> OpenAsync(string path, CancellationToken token)
    {
        using var file = new BackupFile(null, path);
        return await file.BeginAsync(token);
    }

    /// <summary>Closes a file that was opened by its path. The next read opens it again, so a chain may have more files than a process can
    /// hold open.</summary>
    public void Dispose()
    {
        if (_path is not null)
            Interlocked.Exchange(ref _stream, null)?.Dispose();
    }

    /// <exception cref="BackupException">It is an increment.</exception>
    public BackupFile RequireFull() =>
        Link?.Number > 0
            ? throw new BackupException(
                $"{Name} is an increment. Name the directory of the backups, and give --at {RestoreRecord.MomentOf(Header.Id)}."
            )
            : this;

    /// <inheritdoc/>
    public async Task<StorePage> ReadAsync(CancellationToken cancellationToken)
    {
        var page = await ReadPartAsync(cancellationToken);
        try
        {
            return PageCodec.Decode(page);
        }
        catch (InvalidDataException exception)
        {
            throw new BackupException($"{Name} has a page that this program cannot read: {exception.Message}", exception);
        }
    }

    /// <summary>Writes the next page.</summary>
    public async Task WriteAsync(ReadOnlyMemory<byte> part, CancellationToken cancellationToken)
    {
        _hash = HashOf(_hash, part.Span);
        await Stream.WriteAsync((byte[])[.. Number(part.Length), .. _hash], cancellationToken);
        await Stream.WriteAsync(part, cancellationToken);
        Bytes += FrameBytes + part.Length;
    }

    /// <summary>Writes what follows the last page in the file of a chain.</summary>
    public async Task WriteEndAsync(ChainPosition position, CancellationToken cancellationToken)
    {
        var (before, part) = (_hash, JsonSerializer.SerializeToUtf8Bytes(position, BackupJson.Default.ChainPosition));
        await WriteAsync(part, cancellationToken);
        await Stream.WriteAsync((byte[])[.. before, .. Number(part.Length)], cancellationToken);
        Bytes += FrameBytes;
    }

    /// <summary>Reads what follows the last page in the file of a chain.</summary>
    /// <exception cref="BackupException">The backup ends before it, or is damaged.</exception>
    public async Task<ChainPosition> ReadEndAsync(CancellationToken cancellationToken)
    {
        var (before, part) = (_hash, await ReadPartAsync(cancellationToken));
        if (!(await ReadAsync(FrameBytes, cancellationToken) ?? throw Cut()).SequenceEqual([.. before, .. Number(part.Length)]))
            throw Damaged();
        Bytes += FrameBytes;
        return JsonSerializer.Deserialize(part, BackupJson.Default.ChainPosition)!;
    }

    /// <summary>The same without reading the pages.</summary>
    /// <inheritdoc cref="ReadEndAsync" path="/exception"/>
    public async Task<ChainPosition> SkipToEndAsync(CancellationToken cancellationToken)
    {
        // Opens the file.
        await ReadAsync(0, cancellationToken);
        var footer = Stream.Seek(-FrameBytes, SeekOrigin.End);
        var frame = await ReadAsync(FrameBytes, cancellationToken) ?? throw Cut();
        var begin = footer - FrameBytes - BinaryPrimitives.ReadUInt32BigEndian(frame.AsSpan(SHA256.HashSizeInBytes));
        if (begin < Bytes)
            throw Cut();
        (_hash, Bytes, Stream.Position) = (frame[..SHA256.HashSizeInBytes], begin, begin);
        return await ReadEndAsync(cancellationToken);
    }

    /// <summary>Finds the timeline among the registers, by binary searches over the pages. Call it before any page is read.</summary>
    /// <returns>Null if the file lacks these registers.</returns>
    /// <inheritdoc cref="ReadEndAsync" path="/exception"/>
    public async Task<Timeline?> FindTimelineAsync(CancellationToken cancellationToken)
    {
        var parts = new List<(long At, byte[] HashBefore)>();
        while (await ReadAsync(FrameBytes, cancellationToken) is { } frame && Stream.Position < Stream.Length)
        {
            parts.Add((Bytes, _hash));
            (Bytes, _hash) = (Stream.Seek(BinaryPrimitives.ReadUInt32BigEndian(frame), SeekOrigin.Current), frame[sizeof(int)..]);
        }
        return await Timeline.ReadAsync(async key =>
        {
            // The last part in the file of a chain is no page.
            for (var (first, end) = (0, parts.Count - (Link is null ? 0 : 1)); first < end; )
            {
                var middle = (first + end) / 2;
                (Bytes, _hash) = parts[middle];
                Stream.Position = Bytes;
                var page = await ReadAsync(cancellationToken);
                if (page.Registers.FirstOrDefault(register => register.Key == key).Value is { } found)
                    return found.Chosen;
                (first, end) = page.Upto?.CompareTo(key) < 0 ? (middle + 1, end) : (first, middle);
            }
            return null;
        });
    }

    private async Task<BackupFile> BeginAsync(CancellationToken cancellationToken)
    {
        if (await ReadAsync(Mark.Length + sizeof(int), cancellationToken) is not { } begin || !begin.AsSpan().StartsWith(Mark))
            throw new BackupException($"{Name} is not a backup of a cluster.");
        var format = BinaryPrimitives.ReadInt32BigEndian(begin.AsSpan(Mark.Length));
        if (format is not (Single or Chained))
            throw new BackupException($"{Name} has format {format}; this program reads formats 1 and 2. Use the version that wrote it.");
        Bytes = begin.Length;
        Header = JsonSerializer.Deserialize(await ReadPartAsync(cancellationToken), BackupJson.Default.BackupHeader)!;
        if (format is Chained)
            // No checksum covers the number of the format.
            Link = await ReadPartAsync(cancellationToken) is [(byte)'{', ..] link
                ? JsonSerializer.Deserialize(link, BackupJson.Default.ChainLink)
                : throw Damaged();
        return this;
    }

    private async Task<byte[]> ReadPartAsync(CancellationToken cancellationToken)
    {
        var begin = await ReadAsync(FrameBytes, cancellationToken) ?? throw Cut();
        var length = BinaryPrimitives.ReadInt32BigEndian(begin);
        if (length is < 0 or > PartBytesMax)
            throw Damaged();
        var part = await ReadAsync(length, cancellationToken) ?? throw Cut();
        var hash = HashOf(_hash, part);
        if (!hash.AsSpan().SequenceEqual(begin.AsSpan(sizeof(int))))
            throw Damaged();
        (_hash, Bytes) = (hash, Bytes + begin.Length + length);
        return part;
    }

    /// <summary>Null if the file ends before.</summary>
    private async Task<byte[]?> ReadAsync(int length, CancellationToken cancellationToken)
    {
        var bytes = new byte[length];
        try
        {
            return await Stream.ReadAtLeastAsync(bytes, length, false, cancellationToken) < length ? null : bytes;
        }
        catch (Exception exception) when (_path is not null && exception is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{Name} cannot be read: {exception.Message}", exception);
        }
    }

    private BackupException Cut() => new($"{Name} is truncated: the backup is incomplete.");

    private BackupException Damaged() => new($"{Name} is damaged after byte {Bytes}. Use another copy of it, or another backup.");

    private static byte[] HashOf(byte[] last, ReadOnlySpan<byte> part)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(last);
        hash.AppendData(part);
        return hash.GetHashAndReset();
    }

    private static byte[] Number(int value)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        return bytes;
    }
}
