using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>
/// The plan of a revert, and how far it has come. After a mark come parts, each with its length and SHA-256: a header, batches of steps,
/// an empty batch, and a summary. These are on the disk before the first write. Then each finished batch appends a letter for each outcome.
/// So only the first batch without letters is <i>in doubt</i>: any of its writes may have been made.
/// </summary>
internal sealed class UndoFile : IDisposable
{
    private const int PartBytesMax = 64 * 1024 * 1024,
        FrameBytes = sizeof(int) + SHA256.HashSizeInBytes;

    private readonly FileStream _file;
    private readonly long _batchesAt,
        _outcomesAt;

    private UndoFile(FileStream file)
    {
        _file = file;
        if (!Mark.SequenceEqual(Read(0, Mark.Length)))
            throw new BackupException($"'{Path}' is not the undo file of a revert, or was written by a later release.");
        long at = Mark.Length;
        Header = JsonSerializer.Deserialize(ReadPart(ref at), RevertJson.Default.RevertHeader)!;
        _batchesAt = at;
        for (var isLast = false; !isLast; )
            isLast = "[]"u8.SequenceEqual(ReadPart(ref at));
        Plan = JsonSerializer.Deserialize(ReadPart(ref at), RevertJson.Default.RevertSummary)!;
        _outcomesAt = at;
    }

    public string Path => _file.Name;

    public RevertHeader Header { get; }

    public RevertSummary Plan { get; }

    public bool IsFinished => OutcomesAt(Plan.Writes - 1, 1) is not null;

    private static ReadOnlySpan<byte> Mark => "actors-undo 1\n"u8;

    /// <summary>For each <see cref="RevertOutcome"/>.</summary>
    private static ReadOnlySpan<byte> Letters => "wbxunscr"u8;

    /// <summary>Checks a whole file, and keeps other runs away from it.</summary>
    /// <exception cref="BackupException">It is damaged.</exception>
    /// <exception cref="IOException">It is missing or in use.</exception>
    public static UndoFile Open(string path)
    {
        var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);
        try
        {
            return new(file);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    public static void Begin(Stream file, RevertHeader header)
    {
        file.Write(Mark);
        WritePart(file, header, RevertJson.Default.RevertHeader);
    }

    public static void Add(Stream file, List<RevertStep> batch) => WritePart(file, batch, RevertJson.Default.ListRevertStep);

    public static void End(Stream file, RevertSummary plan)
    {
        Add(file, []);
        WritePart(file, plan, RevertJson.Default.RevertSummary);
    }

    public IEnumerable<RevertBatch> Batches()
    {
        var (at, first, isReached) = (_batchesAt, 0L, true);
        while (JsonSerializer.Deserialize(ReadPart(ref at), RevertJson.Default.ListRevertStep) is [_, ..] steps)
        {
            var outcomes = OutcomesAt(first, steps.Count);
            yield return new(first, steps, outcomes, IsInDoubt: isReached && outcomes is null);
            (first, isReached) = (first + steps.Count, outcomes is not null);
        }
    }

    /// <summary>Makes the outcomes of a batch durable.</summary>
    public void Finish(RevertBatch batch, RevertOutcome[] outcomes)
    {
        _file.Position = _outcomesAt + batch.First;
        _file.Write(Array.ConvertAll(outcomes, outcome => Letters[(int)outcome]));
        DiskSync.Content(_file);
    }

    /// <summary>Gives up the remaining steps, so that no run resumes a revert after its undo.</summary>
    public void Abandon()
    {
        foreach (var batch in IsFinished ? [] : Batches().Where(batch => batch.Outcomes is null))
            Finish(batch, [.. batch.Steps.Select(step => batch.IsInDoubt ? step.Effect : RevertOutcome.Spared)]);
    }

    public void Dispose() => _file.Dispose();

    private static void WritePart<T>(Stream file, T value, JsonTypeInfo<T> type)
    {
        var part = JsonSerializer.SerializeToUtf8Bytes(value, type);
        Span<byte> frame = stackalloc byte[FrameBytes];
        BinaryPrimitives.WriteInt32BigEndian(frame, part.Length);
        SHA256.HashData(part, frame[sizeof(int)..]);
        file.Write(frame);
        file.Write(part);
    }

    private byte[] ReadPart(ref long at)
    {
        var frame = Read(at, FrameBytes);
        var part = Read(at + FrameBytes, Math.Clamp(BinaryPrimitives.ReadInt32BigEndian(frame), 0, PartBytesMax));
        if (!frame.AsSpan(sizeof(int)).SequenceEqual(SHA256.HashData(part)))
            throw new BackupException($"'{Path}' is cut or damaged after byte {at}. Use another copy of it, or revert to a backup.");
        at += FrameBytes + part.Length;
        return part;
    }

    /// <summary>Null unless all are there.</summary>
    private RevertOutcome[]? OutcomesAt(long first, int count) =>
        Read(_outcomesAt + first, count) is var letters && letters.AsSpan().ContainsAnyExcept(Letters)
            ? null
            : Array.ConvertAll(letters, letter => (RevertOutcome)Letters.IndexOf(letter));

    /// <summary>Beyond the end of the file, it reads zeros.</summary>
    private byte[] Read(long at, int count)
    {
        var bytes = new byte[count];
        _file.Position = at;
        _ = _file.ReadAtLeast(bytes, count, throwOnEndOfStream: false);
        return bytes;
    }
}

/// <summary>Steps that are sent together.</summary>
/// <param name="First">The number of steps before them.</param>
/// <param name="Steps">In the order of a list of states.</param>
/// <param name="Outcomes">One for each step; null if the batch is not finished.</param>
/// <param name="IsInDoubt">Whether it is not finished, and an earlier run may have sent it.</param>
internal sealed record RevertBatch(long First, List<RevertStep> Steps, RevertOutcome[]? Outcomes, bool IsInDoubt)
{
    /// <summary>The steps that were made, or may have been.</summary>
    public IEnumerable<RevertStep> Made => Steps.Where((step, at) => IsInDoubt || Outcomes?[at] == step.Effect);
}

/// <summary>What a revert was asked to do. A run resumes only a file with its own header.</summary>
/// <param name="Stores">The ids of the cluster's stores.</param>
/// <param name="States">Which states.</param>
/// <param name="OneGrain">Whether their prefix is a whole id.</param>
/// <param name="To">The time of the backup with the values; null for an undo.</param>
/// <param name="Until">The time of the backup after which changes are spared.</param>
/// <param name="BringBack">Whether cleared states come back.</param>
/// <param name="Undoes">The name of the file that it undoes; null for a revert.</param>
/// <param name="Timeline">The id of the cluster's timeline; null from 0.6.</param>
/// <param name="Moment">The id of the backup with the values; null for an undo, and from 0.6.</param>
internal sealed record RevertHeader(
    IReadOnlyList<Guid> Stores,
    StateQuery States,
    bool OneGrain,
    DateTimeOffset? To = null,
    DateTimeOffset? Until = null,
    bool BringBack = false,
    string? Undoes = null,
    string? Timeline = null,
    string? Moment = null
)
{
    internal StateQuery Query => States with { IsExact = OneGrain };
}

/// <summary>The parts of an <see cref="UndoFile"/>.</summary>
/// <remarks>The generated writer would turn a null array of bytes into an empty one, and so a clear into an empty state.</remarks>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(RevertHeader))]
[JsonSerializable(typeof(List<RevertStep>))]
[JsonSerializable(typeof(RevertSummary))]
internal sealed partial class RevertJson : JsonSerializerContext;
