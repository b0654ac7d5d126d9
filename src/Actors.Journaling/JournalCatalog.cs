using System.Globalization;
using System.Text.Json;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Protocol.Register;
using Orleans.Journaling;

namespace Actors.Journaling;

/// <summary>All journals of a storage: a map from their ids to the logs of their contents and to their properties.</summary>
internal sealed class JournalCatalog(
    IRegisters registers,
    KeyValueMap map,
    TimeProvider time,
    CancellationToken stopping,
    ShardOwners? owners = null
) : IAsyncDisposable
{
    /// <summary>Admits the reads and writes of the journals' contents. Both wait out an outage, so they have no real deadline.</summary>
    public AdmissionLane Admission { get; } =
        new((registers as ILogRegisters)?.Gate, new(TimeSpan.FromDays(30), IsDefault: false), "Journal");

    /// <summary>Finds a journal; null if there is none.</summary>
    public async Task<OpenJournal?> FindAsync(JournalId id, CancellationToken cancellationToken)
    {
        while (true)
        {
            if (await FindItemAsync(id, cancellationToken).ConfigureAwait(false) is not { } item)
                return null;
            var entry = JsonSerializer.Deserialize<JournalEntry>(item.Value, ReflectedJson.Default)!;
            if (owners is not null)
                entry = await owners.InThisClusterAsync(entry, cancellationToken).ConfigureAwait(false);
            var log = LogOf(entry);
            if (await log.OpenAsync(cancellationToken).ConfigureAwait(false))
                return new OpenJournal(entry, item.Version, log);
            // The journal was deleted, and its entry is left.
            await RemoveAsync(id, item.Version, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Creates a journal without content.</summary>
    /// <returns>Null if there is one already.</returns>
    public Task<OpenJournal?> TryAddAsync(
        JournalId id,
        IReadOnlyDictionary<string, string> properties,
        CancellationToken cancellationToken
    ) => ChangeAsync(id, new JournalEntry(Guid.NewGuid(), properties, Guid.NewGuid()), null, cancellationToken);

    /// <summary>Sets the properties of a journal.</summary>
    /// <returns>Null if another caller was first.</returns>
    public Task<OpenJournal?> TryUpdateAsync(
        JournalId id,
        OpenJournal journal,
        IReadOnlyDictionary<string, string> properties,
        CancellationToken cancellationToken
    ) => ChangeAsync(id, journal.Entry with { Properties = properties, Change = Guid.NewGuid() }, journal, cancellationToken);

    /// <summary>Removes an entry, if it still has a version.</summary>
    public Task RemoveAsync(JournalId id, long version, CancellationToken cancellationToken) =>
        UntilKnownAsync(token => map.RemoveAsync(id.Value, version, null, token), cancellationToken);

    /// <summary>The ids of all journals.</summary>
    public Task<IEnumerable<string>> ListAsync(CancellationToken cancellationToken) => UntilKnownAsync(map.KeysAsync, cancellationToken);

    public ValueTask DisposeAsync() => map.DisposeAsync();

    private async Task<OpenJournal?> ChangeAsync(
        JournalId id,
        JournalEntry entry,
        OpenJournal? present,
        CancellationToken cancellationToken
    )
    {
        var value = JsonSerializer.SerializeToUtf8Bytes(entry, ReflectedJson.Default);
        var result = await UntilKnownAsync(
                token =>
                    present is null
                        ? map.TryAddAsync(id.Value, value, cancellationToken: token)
                        : map.TryUpdateAsync(id.Value, value, present.Version, cancellationToken: token),
                cancellationToken
            )
            .ConfigureAwait(false);
        // If the answer to an attempt was lost, the next attempt finds its change made.
        if (!result.Done && (await FindItemAsync(id, cancellationToken).ConfigureAwait(false))?.Value.AsSpan().SequenceEqual(value) != true)
            return null;
        return new OpenJournal(entry, result.Version!.Value, present?.Log ?? LogOf(entry));
    }

    private Task<KeyValueItem?> FindItemAsync(JournalId id, CancellationToken cancellationToken) =>
        UntilKnownAsync(token => map.GetAsync(id.Value, token), cancellationToken);

    private JournalLog LogOf(JournalEntry entry) => new(new LogSlots(registers, $"{GrainLogKinds.Journals}{entry.Log:N}"), time, stopping);

    private Task<T> UntilKnownAsync<T>(Func<CancellationToken, Task<T>> call, CancellationToken cancellationToken) =>
        JournalRetry.UntilKnownAsync(call, time, stopping, cancellationToken);
}

/// <summary>A journal in the catalog.</summary>
/// <param name="Log">Names the log of its content. A journal that is created again has another one.</param>
/// <param name="Properties">What the callers keep with the journal.</param>
/// <param name="Change">Names the latest change of the entry, so that its maker recognises it if the answer was lost.</param>
internal sealed record JournalEntry(Guid Log, IReadOnlyDictionary<string, string> Properties, Guid Change);

/// <summary>A journal that exists.</summary>
/// <param name="Entry">Its entry in the catalog.</param>
/// <param name="Version">The version of the entry.</param>
/// <param name="Log">Its content.</param>
internal sealed record OpenJournal(JournalEntry Entry, long Version, JournalLog Log)
{
    /// <summary>The ETag is the version of the properties. Writes to the content do not change it.</summary>
    public string ETag => Version.ToString(CultureInfo.InvariantCulture);

    public IJournalMetadata Metadata => new JournalMetadata(Log.FormatKey, ETag, Entry.Properties);
}
