using System.Buffers;
using Actors.Protocol.Node.Admitting;
using Orleans.Journaling;
using Orleans.Storage;

namespace Actors.Journaling;

/// <summary>One journal, as one activation or job shard uses it.</summary>
/// <param name="id">The journal.</param>
/// <param name="formatKey">The format of what this object writes.</param>
/// <param name="catalog">Where the journal is found.</param>
/// <param name="newShards">Told when the journal is created and used.</param>
internal sealed class WriteOnceJournalStorage(JournalId id, string formatKey, JournalCatalog catalog, NewShards newShards) : IJournalStorage
{
    private OpenJournal? _journal;
    private bool _isRead;

    public bool IsCompactionRequested => _journal?.Log.IsLong ?? false;

    public async ValueTask ReadAsync(IJournalStorageConsumer consumer, CancellationToken cancellationToken)
    {
        while (await LookFinallyAsync(cancellationToken).ConfigureAwait(false) is { } journal)
            if (await catalog.Admission.RunAsync(0, journal.Log.ReadAsync, cancellationToken).ConfigureAwait(false) is { } content)
            {
                consumer.Read(content, journal.Metadata, complete: true);
                return;
            }
        consumer.Complete(null);
    }

    public async ValueTask<bool> CreateIfNotExistsAsync(
        IReadOnlyDictionary<string, string>? metadata = null,
        CancellationToken cancellationToken = default
    )
    {
        var properties = Checked(metadata ?? new Dictionary<string, string>());
        while (await LookAsync(cancellationToken).ConfigureAwait(false) is null)
        {
            newShards.OnCreating(id.Value, properties);
            try
            {
                _journal = await catalog.TryAddAsync(id, properties, cancellationToken).ConfigureAwait(false);
            }
            finally
            {
                // The shard may exist all the same, and this silo may have to take it over.
                if (_journal is null)
                    newShards.Remove(id.Value);
            }
            if (_journal is not null)
                return true;
        }
        return false;
    }

    public async ValueTask<IJournalMetadata?> GetMetadataAsync(CancellationToken cancellationToken = default) =>
        (await catalog.FindAsync(id, cancellationToken).ConfigureAwait(false))?.Metadata;

    public async ValueTask<IJournalMetadata?> UpdateMetadataAsync(
        IReadOnlyDictionary<string, string>? set = null,
        IEnumerable<string>? remove = null,
        string? expectedETag = null,
        CancellationToken cancellationToken = default
    )
    {
        var (added, removed) = (Checked(set ?? new Dictionary<string, string>()), remove?.ToHashSet(StringComparer.Ordinal) ?? []);
        Checked(removed.ToDictionary(static name => name, static _ => ""));
        if (removed.FirstOrDefault(added.ContainsKey) is { } both)
            throw new ArgumentException($"Property '{both}' of journal '{id}' cannot be both set and removed.", nameof(remove));
        while (await catalog.FindAsync(id, cancellationToken).ConfigureAwait(false) is { } journal)
        {
            if (expectedETag is not null && expectedETag != journal.ETag)
                return null;
            var next = journal.Entry.Properties.Where(property => !removed.Contains(property.Key)).ToDictionary();
            foreach (var (name, value) in added)
                next[name] = value;
            if (await catalog.TryUpdateAsync(id, journal, next, cancellationToken).ConfigureAwait(false) is { } updated)
                return updated.Metadata;
        }
        return null;
    }

    public ValueTask AppendAsync(ReadOnlySequence<byte> value, CancellationToken cancellationToken) =>
        WriteAsync(value.Length, (log, token) => log.AppendAsync(value, formatKey, token), cancellationToken);

    public ValueTask ReplaceAsync(ReadOnlySequence<byte> value, CancellationToken cancellationToken) =>
        WriteAsync(value.Length, (log, token) => log.ReplaceAsync(value, formatKey, token), cancellationToken);

    public async ValueTask DeleteAsync(CancellationToken cancellationToken)
    {
        newShards.Remove(id.Value);
        if ((_isRead ? _journal : await LookAsync(cancellationToken).ConfigureAwait(false)) is not { } journal)
            return;
        await journal.Log.EndAsync(cancellationToken).ConfigureAwait(false);
        _journal = null;
        // Finds that the journal has ended, and removes its entry.
        await catalog.FindAsync(id, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>A write goes first: after a failed one, Orleans reads the whole journal again.</summary>
    private async ValueTask WriteAsync(long bytes, Func<JournalLog, CancellationToken, Task> write, CancellationToken cancellationToken)
    {
        var log = (await OpenAsync(cancellationToken).ConfigureAwait(false)).Log;
        await catalog
            .Admission.RunAsync(int.CreateSaturating(bytes), token => write(log, token), CallPriority.Started, cancellationToken)
            .ConfigureAwait(false);
    }

    private async Task<OpenJournal?> LookAsync(CancellationToken cancellationToken)
    {
        _journal = await catalog.FindAsync(id, cancellationToken).ConfigureAwait(false);
        _isRead = true;
        return _journal;
    }

    /// <summary>A write with unknown outcome may still win after a read. That must not happen to its writer, which reads to learn the
    /// outcome. Nor to a silo that takes over a shard of jobs: its first write would conflict, and Orleans never writes that shard
    /// again. A durable grain only deactivates, so its activation is spared the decision.</summary>
    private async Task<OpenJournal?> LookFinallyAsync(CancellationToken cancellationToken)
    {
        var hasOpenWrite = _journal?.Log.HasOpenWrite ?? false;
        var journal = await catalog.FindAsync(id, cancellationToken).ConfigureAwait(false);
        var isTakenOver = journal?.Entry.Properties.ContainsKey(ShardOwners.Owner) == true && !newShards.Contains(id.Value);
        if (journal is not null && (hasOpenWrite || isTakenOver))
        {
            await journal.Log.SettleAsync(formatKey, cancellationToken).ConfigureAwait(false);
            return await LookAsync(cancellationToken).ConfigureAwait(false);
        }
        _isRead = true;
        return _journal = journal;
    }

    /// <summary>The journal to write to, which is created if this object has found none.</summary>
    private async Task<OpenJournal> OpenAsync(CancellationToken cancellationToken)
    {
        newShards.Remove(id.Value);
        if (!_isRead)
            await LookAsync(cancellationToken).ConfigureAwait(false);
        return _journal ??= await catalog.TryAddAsync(id, new Dictionary<string, string>(), cancellationToken).ConfigureAwait(false)
            ?? throw new InconsistentStateException($"Another writer has created journal '{id}'. Read it.");
    }

    /// <summary>Orleans' own type refuses names that no caller may use.</summary>
    private static IReadOnlyDictionary<string, string> Checked(IReadOnlyDictionary<string, string> properties) =>
        new JournalMetadata(null, null, properties).Properties;
}
