using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors.Log.Machines;

/// <summary>The snapshots of a machine, in registers of their own. Each is a run of chunks that ends with its manifest. So a quorum holds
/// each snapshot, every node and client can load it, and it needs no other disk or transport.</summary>
/// <remarks>
/// A writer gives up its snapshot if another one is completed after its first chunk. So all chunks of a snapshot lie above the manifest
/// before its own, and a manifest in a later slot belongs to a newer snapshot, however late it was finished. Without this rule, a slow
/// snapshot could hide newer ones and name chunks that have been trimmed.
/// </remarks>
/// <param name="slots">The registers.</param>
/// <param name="log">The log of the commands. A snapshot of undecided slots is not valid. Null skips that check.</param>
/// <param name="bytesMax">The most bytes in the chunks of a snapshot. Default: see
/// <see cref="StateMachineOptions.SnapshotBytesMax"/>.</param>
/// <param name="chunkBytes">The size of a chunk. Default: 60 KiB.</param>
internal sealed class SnapshotStore(
    LogSlots slots,
    LogSlots? log = null,
    long bytesMax = StateMachineOptions.SnapshotBytesMaxDefault,
    int chunkBytes = 60 * 1024
)
{
    // 16 digits and a comma.
    private const int PlaceBytesMax = 17;

    /// <summary>The most slots that a manifest names directly. More of them go into a list. The slots of that list always fit, because no
    /// snapshot has more than two billion bytes.</summary>
    public const int PlacesMax = 1_000;

    /// <summary>The content type of manifests.</summary>
    public const string ManifestType = "application/vnd.actors.snapshot+json";

    private const string ChunkType = "application/vnd.actors.snapshot-chunk";

    /// <summary>How many of the newest snapshots are kept. If the newest is damaged, the one before it and the log still
    /// make the state.</summary>
    public const int Kept = 2;

    /// <summary>The newest snapshots with the slots of their manifests, newest first, at most <see cref="Kept"/>.</summary>
    public async Task<IReadOnlyList<(long Slot, SnapshotManifest Manifest)>> FindAsync(CancellationToken cancellationToken) =>
        await FindBelowAsync(await slots.FindEndAsync(0, cancellationToken).ConfigureAwait(false), cancellationToken).ConfigureAwait(false);

    /// <summary>All snapshots with a sound manifest, newest first. Reads slot by slot, and not from manifest to manifest: a forged manifest
    /// could hide the one before it.</summary>
    public async IAsyncEnumerable<SnapshotManifest> ReadBackAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        for (var slot = await slots.FindEndAsync(0, cancellationToken).ConfigureAwait(false) - 1; slot >= 0; slot--)
        {
            var winner = await slots.ReadAsync(slot, cancellationToken).ConfigureAwait(false);
            if (winner is null || winner == TrimmedSlot.Proposal)
                yield break;
            if (await ReadManifestAsync(winner, slot, cancellationToken).ConfigureAwait(false) is { } manifest)
                yield return manifest;
        }
    }

    /// <summary>The newest snapshot; null if there is none.</summary>
    public async Task<SnapshotManifest?> FindNewestAsync(CancellationToken cancellationToken) =>
        (await FindAsync(cancellationToken).ConfigureAwait(false)) is [var newest, ..] ? newest.Manifest : null;

    /// <summary>Writes a snapshot, unless another one is completed meanwhile.</summary>
    /// <param name="next">See <see cref="SnapshotManifest.Next"/>.</param>
    /// <param name="stateHash">See <see cref="SnapshotManifest.StateHash"/>.</param>
    /// <param name="body">The compressed content.</param>
    /// <param name="size">See <see cref="SnapshotManifest.Size"/>.</param>
    /// <returns>Whether the snapshot is complete.</returns>
    /// <exception cref="RegisterException">It is unknown whether the snapshot is complete.</exception>
    public async Task<bool> SaveAsync(
        long next,
        string stateHash,
        ReadOnlySequence<byte> body,
        long size,
        CancellationToken cancellationToken
    )
    {
        var end = await slots.FindEndAsync(0, cancellationToken).ConfigureAwait(false);
        var previous = await FindBelowAsync(end, cancellationToken).ConfigureAwait(false);
        if (previous.Count > 0 && previous[0].Manifest.Next >= next)
            return false;
        if (await WriteChunksAsync(end, body, cancellationToken).ConfigureAwait(false) is not { } chunks)
            return false;
        var inList = chunks.Length > PlacesMax;
        if (inList)
        {
            var list = JsonSerializer.SerializeToUtf8Bytes(chunks, ReflectedJson.Default);
            if (await WriteChunksAsync(chunks[^1] + 1, new(list), cancellationToken).ConfigureAwait(false) is not { } places)
                return false;
            chunks = places;
        }
        var manifest = new SnapshotManifest(
            next,
            stateHash,
            Blocks.Sha256Of(body),
            chunks,
            previous.Count > 0 ? previous[0].Slot : null,
            inList,
            size
        );
        var last = new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(manifest, ReflectedJson.Default), ManifestType);
        return await WriteAsync(chunks.Length > 0 ? chunks[^1] + 1 : end, last, cancellationToken).ConfigureAwait(false) is not null;
    }

    /// <summary>The bytes of a snapshot; null if they do not match the manifest.</summary>
    public async Task<ReadOnlySequence<byte>?> LoadAsync(SnapshotManifest manifest, CancellationToken cancellationToken)
    {
        var chunks = manifest.Chunks;
        if (manifest.InList)
        {
            var listBytesMax = ((bytesMax / chunkBytes) + 2) * PlaceBytesMax;
            if (await ReadChunksAsync(chunks, listBytesMax, cancellationToken).ConfigureAwait(false) is not { } list)
                return null;
            chunks = ReadJson<long[]>(list.ToArray());
            if (chunks is null || !SnapshotManifest.AreInOrder(chunks, manifest.Previous ?? -1, manifest.Chunks.FirstOrDefault()))
                return null;
        }
        if (await ReadChunksAsync(chunks, bytesMax, cancellationToken).ConfigureAwait(false) is not { } bytes)
            return null;
        return Blocks.Sha256Of(bytes) == manifest.Sha256 ? bytes : null;
    }

    /// <summary>Trims all that these snapshots do not need.</summary>
    public Task TrimAsync(IReadOnlyList<(long Slot, SnapshotManifest Manifest)> kept, CancellationToken cancellationToken) =>
        kept[^1].Manifest.Previous is { } previous ? slots.TrimAsync(previous + 1, cancellationToken) : Task.CompletedTask;

    private async Task<IReadOnlyList<(long Slot, SnapshotManifest Manifest)>> FindBelowAsync(long end, CancellationToken cancellationToken)
    {
        var found = new List<(long, SnapshotManifest)>();
        for (var (slot, next) = (end - 1, (long?)0); slot >= 0 && next is not null && found.Count < Kept; slot = next ?? -1)
        {
            var winner = await slots.ReadAsync(slot, cancellationToken).ConfigureAwait(false);
            if (winner is null || winner == TrimmedSlot.Proposal)
                break;
            var manifest = await ReadManifestAsync(winner, slot, cancellationToken).ConfigureAwait(false);
            if (manifest is not null)
                found.Add((slot, manifest));
            // Between a manifest and the one before it lie only its chunks and those of snapshots that were given up. A forged manifest
            // may name a slot without one.
            next = manifest is null ? slot - 1 : manifest.Previous;
        }
        return found;
    }

    /// <summary>Writes bytes from a slot on, and returns the slots of the chunks; null if the snapshot must be given up.</summary>
    private async Task<long[]?> WriteChunksAsync(long end, ReadOnlySequence<byte> bytes, CancellationToken cancellationToken)
    {
        var chunks = new List<long>();
        for (; !bytes.IsEmpty; end = chunks[^1] + 1)
        {
            // A copy, because registers remember a chunk for longer than the others are needed.
            var chunk = bytes.Slice(0, Math.Min(chunkBytes, bytes.Length)).ToArray();
            if (await WriteAsync(end, new RegisterValue(chunk, ChunkType), cancellationToken).ConfigureAwait(false) is not { } at)
                return null;
            chunks.Add(at);
            bytes = bytes.Slice(chunk.Length);
        }
        return [.. chunks];
    }

    private Task<ReadOnlySequence<byte>?> ReadChunksAsync(long[] chunks, long most, CancellationToken cancellationToken) =>
        slots.ReadChunksAsync(
            chunks,
            most,
            static winner => winner.Value.ContentType == ChunkType ? winner.Value.Bytes : null,
            cancellationToken
        );

    /// <summary>Writes a value to the first slot that takes it, and returns that slot; null if the snapshot must be given up.</summary>
    private async Task<long?> WriteAsync(long end, RegisterValue value, CancellationToken cancellationToken)
    {
        var own = new Proposal(ProposalId.New(), value);
        for (var slot = end; ; slot++)
        {
            // One slot after the other. So even a manifest that is decided after its writer gave up has no other manifest above its first
            // chunk. Trimmed slots lie below two manifests, which come next.
            var winner = await slots.DecideAsync(slot, own, cancellationToken).ConfigureAwait(false);
            if (winner == own)
                return slot;
            if (winner.Value.ContentType == ManifestType)
                return null;
        }
    }

    /// <summary>The manifest in a slot; null if there is none, or if it cannot be valid.</summary>
    private async Task<SnapshotManifest?> ReadManifestAsync(Proposal winner, long slot, CancellationToken cancellationToken)
    {
        if (
            winner.Value.ContentType != ManifestType
            || ReadJson<SnapshotManifest>(winner.Value.Bytes.Span) is not { } manifest
            || !manifest.IsSoundAt(slot)
        )
            return null;
        // A forged size would put off the next snapshot forever.
        manifest = manifest with { Size = Math.Clamp(manifest.Size, 0, bytesMax) };
        if (log is null)
            return manifest;
        return
            manifest.Next <= SlotKey.SlotMax && await log.ReadAsync(manifest.Next - 1, cancellationToken).ConfigureAwait(false) is not null
            ? manifest
            : null;
    }

    private static T? ReadJson<T>(ReadOnlySpan<byte> bytes)
        where T : class => TolerantJson.TryRead<T>(bytes, ReflectedJson.Default, out var value) ? value : null;
}
