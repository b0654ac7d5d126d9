using System.Text.Json;
using Actors.Log.Locks;
using Actors.Protocol.Log;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Node;

namespace Actors.Server.Singletons;

/// <summary>Finds the names of locks that the stores have. The name of a released lock stays until its slots are trimmed.</summary>
internal static class StoredLocks
{
    private const string Service = "locks";

    /// <inheritdoc cref="Operations.ErasureOperations.ListLocks"/>
    public static async Task<string[]> ListAsync(SiloRegisters silo, ShownLocks locks, CancellationToken cancellationToken)
    {
        var names = (await locks.Of(Service).Leases.FindHeldAsync(cancellationToken)).ToHashSet();
        await foreach (var page in silo.PagesAsync(RangeKind.Rows, $"{KeySpace.Log}{Service}/0", cancellationToken))
        foreach (var (key, row) in page.Registers)
            if (SlotKey.TryParse(key, out var slot) && slot.Log == Service && row.Held is { } held)
                names.UnionWith(SlotBatch.Decode(held.Value).Entries.Select(NameOf).OfType<string>());
        return [.. names.Where(name => name != "")];
    }

    /// <summary>Null for an entry that is no command of a lock, such as a change of the rules.</summary>
    private static string? NameOf(LogEntry entry)
    {
        try
        {
            return JsonSerializer.Deserialize<LockCommand>(entry.Payload.Span, ReflectedJson.Web)?.Name;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
