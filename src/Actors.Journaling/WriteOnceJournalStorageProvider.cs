using System.Runtime.CompilerServices;
using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Journaling;

namespace Actors.Journaling;

/// <summary>Journals in the registers of the silos themselves. Each <see cref="ClusterOptions.ServiceId"/> and name has a catalog of its
/// own.</summary>
internal sealed class WriteOnceJournalStorageProvider : IJournalStorageProvider, IJournalStorageCatalog, IAsyncDisposable
{
    private readonly Lazy<JournalCatalog> _catalog;
    private readonly NewShards _newShards = new();
    private readonly string _formatKey;

    public WriteOnceJournalStorageProvider(string name, MachineQuota? quota, IServiceProvider services)
    {
        _formatKey = services.GetRequiredService<IOptions<JournaledStateManagerOptions>>().Value.JournalFormatKey;
        // Made on demand, because the registers need the silo, which may need this provider.
        _catalog = new(() =>
        {
            var registers = services.GetRequiredService<IRegisters>();
            var time = services.OwnClock();
            var service = services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId;
            return new JournalCatalog(
                registers,
                new KeyValueMap(registers, $"journals/{service}/{name}", quota: quota, loggers: services.GetService<ILoggerFactory>()),
                time,
                services.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default,
                services.GetService<IMembershipTable>() is { } table
                    ? new(services.GetRequiredService<IClusterMembershipService>(), table)
                    : null
            );
        });
    }

    public IJournalStorage CreateStorage(JournalId journalId) =>
        KeyValueMap.ProblemOfKey(journalId.Value) is { } problem
            ? throw new ArgumentException($"Journal '{journalId}': {problem}", nameof(journalId))
            : new WriteOnceJournalStorage(journalId, _formatKey, _catalog.Value, _newShards);

    public async IAsyncEnumerable<JournalCatalogEntry> ListAsync(
        JournalCatalogListOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var (prefix, min, max) = (options?.Prefix.Value ?? "", options?.MinId.Value, options?.MaxId.Value);
        foreach (var id in await _catalog.Value.ListAsync(cancellationToken).ConfigureAwait(false))
            if (
                id.StartsWith(prefix, StringComparison.Ordinal)
                && (min is null || string.CompareOrdinal(id, min) >= 0)
                && (max is null || string.CompareOrdinal(id, max) <= 0)
                && !_newShards.Contains(id)
            )
                yield return new JournalCatalogEntry(new JournalId(id), null);
    }

    public ValueTask DisposeAsync() => _catalog.IsValueCreated ? _catalog.Value.DisposeAsync() : default;
}
