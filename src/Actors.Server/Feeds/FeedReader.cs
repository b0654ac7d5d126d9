using System.Runtime.CompilerServices;
using Actors.GrainState.Versions;
using Actors.Protocol.Feeds;
using Actors.Server.Data;
using Actors.Server.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Feeds;

/// <summary>The latest version in a log.</summary>
/// <param name="Head">What the stores had shown before.</param>
/// <param name="Decided">The last decided slot; -1 for none.</param>
/// <param name="Exists">Whether it has a state.</param>
/// <param name="Change">Null if the log has a hashed name, and that name is not stored.</param>
internal sealed record FoundState(FeedHead Head, long Decided, bool Exists, ChangedState? Change)
{
    /// <summary>Whether parts of the state are lost.</summary>
    public bool IsDamaged => Exists && Change is { IsDeleted: true };
}

/// <summary>Turns the heads of logs into states. A decided head needs no further message, unless its state is large or has a long
/// name.</summary>
internal sealed class FeedReader(GrainLogs logs, StateClasses classes, IOptionsMonitor<WriteOnceGrainStorageOptions> storages)
{
    public const int BatchMax = 1000;

    private const int BatchBytesMax = 4 * 1024 * 1024,
        ReadsMax = 64;

    /// <summary>The states in batches, of which it holds one in memory.</summary>
    /// <param name="heads">Those of different logs.</param>
    /// <param name="nameOf">The state in a hashed log, if the caller knows it.</param>
    /// <param name="cancellationToken">Ends the reads.</param>
    public async IAsyncEnumerable<List<FoundState>> ReadAsync(
        IEnumerable<FeedHead> heads,
        Func<string, GrainStateId?> nameOf,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var (batch, bytes) = (new List<FoundState>(), 0);
        foreach (var some in heads.Chunk(ReadsMax))
        foreach (var (head, id, version) in await Task.WhenAll(some.Select(head => FindAsync(head, nameOf))).WaitAsync(cancellationToken))
        {
            batch.Add(version is null ? Of(head, id) : await LoadAsync(head, id, version).WaitAsync(cancellationToken));
            bytes += batch[^1].Change?.Bytes?.Length ?? 0;
            if (batch.Count < BatchMax && bytes < BatchBytesMax)
                continue;
            yield return batch;
            (batch, bytes) = ([], 0);
        }
        if (batch.Count > 0)
            yield return batch;
    }

    /// <returns>No version if the head tells all.</returns>
    private async Task<(FeedHead, GrainStateId?, StateVersion?)> FindAsync(FeedHead head, Func<string, GrainStateId?> nameOf)
    {
        var hasParts = head.Winner is { } winner && (StateRecord.IsPart(winner, out _) || StateRecord.PartsOf(winner.Value) is not null);
        var version = head.IsOpen || hasParts ? await logs.StateOf(head.Log).FindAsync(Math.Max(0, head.Slot - 1)) : null;
        return (head, GrainLogNames.Parse(head.Log) ?? nameOf(head.Log) ?? await logs.FindNameAsync(head.Log), version);
    }

    private FoundState Of(FeedHead head, GrainStateId? id) =>
        StateRecord.IsState(head.Winner)
            ? new(head, head.Slot, Exists: true, ChangeOf(id, head.Winner.Value.Bytes, StateETag.Of(head.Slot, head.Winner.Id)))
            : new(head, head.Slot, Exists: false, ChangeOf(id));

    private async Task<FoundState> LoadAsync(FeedHead head, GrainStateId? id, StateVersion version)
    {
        try
        {
            var (latest, bytes) = await logs.StateOf(head.Log).LoadAsync(version);
            return new(head, latest.End - 1, bytes is not null, ChangeOf(id, bytes, latest.ETag));
        }
        catch (InvalidDataException)
        {
            return new(head, version.End - 1, Exists: true, ChangeOf(id, etag: version.ETag));
        }
    }

    private ChangedState? ChangeOf(GrainStateId? named, ReadOnlyMemory<byte>? bytes = null, string? etag = null) =>
        named is { } id ? new(id with { Grain = classes.Identify(id.Grain) }, bytes, etag, storages.Get(id.Storage).Guarded?.Value) : null;
}
