using System.Runtime.InteropServices;
using System.Text.Json;

namespace Actors.GrainState.Json;

/// <summary>What the ids and references in carried members mean. Each write numbers its objects anew.</summary>
internal sealed class CarriedLinks
{
    private readonly Dictionary<string, SharedObject> _shared = [];

    /// <summary>The ids that occur twice, so that one is data, as in a <c>JObject</c>.</summary>
    private readonly HashSet<string> _repeated = [];

    /// <param name="root">The stored state.</param>
    /// <param name="values">The values of the carried members.</param>
    /// <param name="objects">Its objects, after the read.</param>
    /// <param name="nameOf">See <see cref="SharedObject.TypeName"/>.</param>
    public CarriedLinks(JsonElement root, IEnumerable<JsonElement> values, StoredObjects objects, Func<object, string?> nameOf)
    {
        var open = new Stack<JsonElement>(values.Where(AreIn));
        if (open.Count == 0)
            return;
        _repeated = [.. HeadersIn(new([root])).Select(each => each.Id).OfType<string>().CountBy(id => id).Where(IsRepeated).Select(IdOf)];
        foreach (var header in HeadersIn(open))
        {
            if ((header.Reference ?? header.Id) is not { } id || !Metadata.IsId(id) || _shared.ContainsKey(StoredObjects.FirstOf(id)))
                continue;
            var read = objects.Find(id);
            if ((header.Reference is null && read is null) || objects.NodeOf(id) is not { } node)
                continue;
            _shared[StoredObjects.FirstOf(id)] = new(node.Clone(), read, read is null ? null : nameOf(read));
            open.Push(node);
        }

        static bool IsRepeated(KeyValuePair<string, int> id) => id.Value > 1;
        static string IdOf(KeyValuePair<string, int> id) => id.Key;
    }

    /// <summary>Whether a value may have an id or a reference.</summary>
    public static bool AreIn(JsonElement value) =>
        value.ValueKind is JsonValueKind.Object or JsonValueKind.Array
        && JsonMarshal.GetRawUtf8Value(value) is var json
        && (json.IndexOf("\"$id\""u8) >= 0 || json.IndexOf("\"$ref\""u8) >= 0);

    /// <summary>The object with a stored id; null if it occurs only once.</summary>
    public SharedObject? Find(string id) => _shared.GetValueOrDefault(StoredObjects.FirstOf(id));

    public bool IsRepeated(string id) => _repeated.Contains(id);

    /// <summary>Walks the values on a stack, to which the caller may add more.</summary>
    private static IEnumerable<Header> HeadersIn(Stack<JsonElement> open)
    {
        while (open.TryPop(out var node))
        {
            // System.Text.Json has its own ids.
            if (Header.Of(node) is not { IsHanded: false } header)
                continue;
            yield return header;
            foreach (var child in node.Children())
                open.Push(child);
        }
    }
}

/// <summary>An object that occurs in a carried member, and elsewhere in the state too.</summary>
/// <param name="Node">Its stored JSON.</param>
/// <param name="Read">What the reader has made of it; null if it is only in carried members.</param>
/// <param name="TypeName">The name of its class if two places may declare different types for it; else null.</param>
internal sealed record SharedObject(JsonElement Node, object? Read, string? TypeName);
