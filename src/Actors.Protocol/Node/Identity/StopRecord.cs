using System.Globalization;
using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// The marks of all stores that a node knew at a graceful stop. Nodes keep marks in memory, so a stop of all nodes would lose them. With
/// this record, the cluster detects a stale copy of a store as if the other nodes had never stopped.
/// </summary>
/// <param name="Marks">For each store by its name (see <see cref="StoreIds"/>), the marks of all nodes in the order of the layout. After
/// epoch 0, the name is followed by '@' and the epoch. If the nodes are not the initial ones, '@' and their names follow.</param>
internal sealed record StopRecord(IReadOnlyDictionary<string, IReadOnlyList<StoreMark>> Marks)
{
    private const string ContentType = "application/vnd.actors.stop+json";

    /// <summary>A record without marks.</summary>
    public static StopRecord Empty { get; } = new(new Dictionary<string, IReadOnlyList<StoreMark>>());

    /// <summary>The marks of the stores with one name; empty if the record has none.</summary>
    public IReadOnlyList<StoreMark> Of(string store) => Marks.GetValueOrDefault(store, []);

    /// <summary>A copy whose store names carry the epoch and nodes of a configuration.</summary>
    public StopRecord RecordedIn(ClusterConfiguration configuration)
    {
        var where =
            configuration.Epoch == 0 ? ""
            : configuration.Members is not { } members ? $"@{configuration.Epoch}"
            : $"@{configuration.Epoch}@{string.Join(',', members.Nodes.Keys.Order(StringComparer.Ordinal))}";
        return new(Marks.ToDictionary(store => $"{store.Key}{where}", store => store.Value));
    }

    /// <summary>
    /// The marks of the stores that vote in a configuration. Marks of replaced stores are dropped: they would make the new store look
    /// stale.
    /// </summary>
    /// <param name="configuration">The current configuration.</param>
    /// <param name="first">The names of the initial nodes, in the order of the layout.</param>
    /// <param name="nodes">The names of the current nodes.</param>
    public StopRecord In(ClusterConfiguration configuration, IReadOnlyList<string> first, IReadOnlyList<string> nodes)
    {
        var present = Empty;
        foreach (var (recorded, marks) in Marks)
        {
            var name = recorded.Split('@');
            var epoch =
                name.Length > 1 && long.TryParse(name[1], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
            var replaced = configuration.ReplacedSince(epoch).ToHashSet();
            var known = (name.Length > 2 ? name[2].Split(',') : first).Zip(marks).DistinctBy(known => known.First).ToDictionary();
            var kept = nodes.Select(node => replaced.Contains(node) ? default : known.GetValueOrDefault(node)).ToList();
            present = present.With(new StopRecord(new Dictionary<string, IReadOnlyList<StoreMark>> { [name[0]] = kept }));
        }
        return present;
    }

    /// <summary>Merges two records.</summary>
    public StopRecord With(StopRecord other) =>
        new(Marks.Keys.Union(other.Marks.Keys).ToDictionary(store => store, store => Join(Of(store), other.Of(store))));

    /// <summary>The value of the stop's register.</summary>
    public RegisterValue Encode() =>
        new(JsonSerializer.SerializeToUtf8Bytes(Marks, NodeJson.Default.IReadOnlyDictionaryStringIReadOnlyListStoreMark), ContentType);

    /// <summary>
    /// Decodes a record. The result is empty if the value is malformed or has an implausible mark. The value need not come from the node:
    /// an untrusted caller may have decided the register first, and could just as well have written an empty record.
    /// </summary>
    public static StopRecord Decode(RegisterValue value)
    {
        try
        {
            var marks = JsonSerializer.Deserialize(value.Bytes.Span, NodeJson.Default.IReadOnlyDictionaryStringIReadOnlyListStoreMark);
            return marks is not null && marks.Values.All(each => each is not null && each.All(mark => mark.IsPlausible))
                ? new StopRecord(marks)
                : Empty;
        }
        catch (JsonException)
        {
            return Empty;
        }
    }

    /// <summary>Merges two lists of marks, node by node.</summary>
    public static IReadOnlyList<StoreMark> Join(IReadOnlyList<StoreMark> one, IReadOnlyList<StoreMark> other) =>
        [
            .. Enumerable
                .Range(0, Math.Max(one.Count, other.Count))
                .Select(i => StoreMark.Join(one.ElementAtOrDefault(i), other.ElementAtOrDefault(i))),
        ];
}
