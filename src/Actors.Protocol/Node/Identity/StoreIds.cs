using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The stores of a node by name. A node that comes back with other stores may have forgotten promises.</summary>
internal sealed class StoreIds(IReadOnlyDictionary<string, Guid> ids)
{
    /// <summary>The name of the store with the membership and the identity registers.</summary>
    public const string Clustering = "clustering";

    /// <summary>The name of the store with the application's registers.</summary>
    public const string Registers = "registers";

    private const string ContentType = "application/vnd.actors.stores+json";

    /// <summary>No stores.</summary>
    public static StoreIds None { get; } = new(new Dictionary<string, Guid>());

    /// <summary>The id of each store.</summary>
    public IReadOnlyDictionary<string, Guid> Ids => ids;

    /// <summary>The value of the register that binds the stores.</summary>
    public RegisterValue Encode() =>
        new(
            JsonSerializer.SerializeToUtf8Bytes(
                new SortedDictionary<string, Guid>(ids.ToDictionary()),
                NodeJson.Default.SortedDictionaryStringGuid
            ),
            ContentType
        );

    /// <exception cref="JsonException">The value binds no stores.</exception>
    public static StoreIds Decode(RegisterValue value) =>
        new(JsonSerializer.Deserialize(value.Bytes.Span, NodeJson.Default.SortedDictionaryStringGuid) ?? []);

    /// <summary>How these stores differ from the bound ones; null if all bound stores are present. A store that the binding does not name
    /// is ignored: see <see cref="Beyond"/>.</summary>
    public string? DifferenceTo(StoreIds bound)
    {
        var differences = bound
            .Ids.Where(store => Of(store.Key) != store.Value)
            .OrderBy(store => store.Key, StringComparer.Ordinal)
            .Select(store =>
                $"store '{store.Key}' is {Of(store.Key)?.ToString() ?? "missing"}, but the cluster has registered {store.Value}"
            )
            .ToList();
        return differences.Count == 0 ? null : string.Join("; ", differences);
    }

    /// <summary>The stores that a binding does not name, in ordinal order. They were added later.</summary>
    public IEnumerable<(string Name, StoreIds Store)> Beyond(StoreIds bound) =>
        from name in ids.Keys.Except(bound.Ids.Keys).Order(StringComparer.Ordinal)
        select (name, new StoreIds(new Dictionary<string, Guid> { [name] = ids[name] }));

    private Guid? Of(string name) => ids.TryGetValue(name, out var id) ? id : null;
}
