using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>Adds carried members to the JSON of one write, each at the end of the object at its path.</summary>
/// <param name="carried">The members, at their paths in the written state.</param>
internal sealed class CarriedWrite(CarriedMembers carried)
{
    /// <summary>The members that the JSON has got; null if there are none. Those of an object that the grain has removed are gone with
    /// it.</summary>
    public CarriedMembers? Kept { get; private set; }

    /// <param name="idOf">The id under which an object was written; null if the writer does not tell.</param>
    public BinaryData AddTo(BinaryData json, Func<object, string?>? idOf = null)
    {
        Kept = null;
        using var document = StateJson.Parse(json);
        if (document?.RootElement is not { } root)
        {
            carried.Warn();
            return json;
        }
        var text = new Splice(json, new(root, static _ => null), carried.Links, idOf);
        var owners =
            from owned in carried.Members.GroupBy(member => member.Owner)
            let nodes = CarriedOwner.Follow(owned.Key.Path, root, text.Written)
            where nodes is not null && owned.Key.Is(nodes[0])
            orderby text.EndOf(nodes[0])
            select (nodes, owned);
        var kept = new List<CarriedMember>();
        foreach (var (nodes, owned) in owners)
            kept.AddRange(text.Add(owned, nodes));
        Kept = kept is [] ? null : carried with { Members = kept };
        return text.Finish();
    }

    /// <summary>Copies the JSON from its start to its end, and adds members on the way.</summary>
    private sealed class Splice(ReadOnlyMemory<byte> json, StoredObjects written, CarriedLinks links, Func<object, string?>? idOf)
    {
        private readonly ArrayBufferWriter<byte> _text = new(json.Length + 256);
        private readonly HashSet<string> _taken = [];

        /// <summary>The names in the present object. Two paths may lead to it.</summary>
        private readonly HashSet<string> _names = new(StringComparer.OrdinalIgnoreCase);

        /// <summary>The present id of each stored one. Each prepared value of a transactional state has objects of its own.</summary>
        private readonly Dictionary<(object? Copy, string Stored), string> _ids = [];
        private Dictionary<string, string> _above = [];
        private object? _copy;
        private int _copied;

        // A first id of 0 or 1 would tell a reader the writer of the state.
        private int _nextId = 2;

        public StoredObjects Written => written;

        /// <summary>The offset of an object's closing brace.</summary>
        public int EndOf(JsonElement node) =>
            JsonMarshal.GetRawUtf8Value(node) is var value && json.Span.Overlaps(value, out var start) ? start + value.Length - 1 : -1;

        /// <param name="nodes">The object that gets the members, and those above it.</param>
        /// <returns>The members that the object has lacked.</returns>
        public List<CarriedMember> Add(IGrouping<CarriedOwner, CarriedMember> members, List<JsonElement> nodes)
        {
            if (EndOf(nodes[0]) is var end && end != _copied)
            {
                _text.Write(json.Span[_copied..end]);
                _names.Clear();
                _names.UnionWith(nodes[0].EnumerateObject().Select(property => property.Key()));
            }
            (_copied, _copy, _above) = (end, members.Key.Path.FirstOrDefault(step => step is int), []);
            foreach (var (stored, node) in members.Key.Ids.Zip(nodes))
                if (stored is not null && Header.Of(node).Id is { } id)
                    _above[StoredObjects.FirstOf(stored)] = id;
            var added = new List<CarriedMember>();
            foreach (var member in members.Where(member => _names.Add(member.Name)))
            {
                var name = JsonConvert.ToString(member.IsDefault ? Metadata.DefaultPrefix + member.Name : member.Name);
                Append(_names.Count > 1 ? $",{name}:" : $"{name}:");
                Append(member.Value);
                added.Add(member);
            }
            return added;
        }

        public BinaryData Finish()
        {
            _text.Write(json.Span[_copied..]);
            return new(_text.WrittenMemory);
        }

        private void Append(string text) => Encoding.UTF8.GetBytes(text, _text);

        /// <summary>Without recursion, because a value may have thousands of levels.</summary>
        private void Append(JsonElement value)
        {
            var open = new Stack<(string Before, JsonElement? Node)>([("", value)]);
            while (open.TryPop(out var next))
            {
                Append(next.Before);
                if (next.Node is not { } node)
                    continue;
                if (PartsOf(node) is not { } parts)
                    _text.Write(JsonMarshal.GetRawUtf8Value(node));
                else
                    foreach (var part in parts.Reverse())
                        open.Push(part);
            }
        }

        /// <summary>The texts and values that stand for a value; null if it stays as it is.</summary>
        private IEnumerable<(string Before, JsonElement? Node)>? PartsOf(JsonElement node)
        {
            if (!CarriedLinks.AreIn(node) || Header.Of(node) is not { IsHanded: false } header)
                return null;
            if (node.ValueKind is JsonValueKind.Array)
                return
                [
                    ("[", null),
                    .. node.EnumerateArray().Select((item, index) => (index > 0 ? "," : "", (JsonElement?)item)),
                    ("]", null),
                ];
            if ((header.Reference ?? header.Id) is not { } id || !Metadata.IsId(id))
                return [("{", null), .. PropertiesOf(node, skipped: 0), ("}", null)];
            var (shared, mayBeData) = (links.Find(id), header.Id is not null && links.IsRepeated(id));
            if (shared is null ? header.Reference is not null : mayBeData)
                return null;
            if (!mayBeData && Find(StoredObjects.FirstOf(id), shared) is { } present)
                return [($"{{\"{Metadata.Ref}\":\"{present}\"}}", null)];
            // The state no longer has the object elsewhere, so this place gets its stored value.
            var content = header.Reference is null ? node : shared!.Node;
            var type =
                header.Reference is not null && Header.Of(content).TypeName is null && shared!.TypeName is { } name
                    ? $",\"{Metadata.Type}\":{JsonConvert.ToString(name)}"
                    : "";
            return
            [
                ($"{{\"{Metadata.Id}\":\"{NewId(StoredObjects.FirstOf(id))}\"{type}", null),
                .. PropertiesOf(content, skipped: 1),
                ("}", null),
            ];
        }

        private static IEnumerable<(string Before, JsonElement? Node)> PropertiesOf(JsonElement node, int skipped) =>
            node.EnumerateObject()
                .Select(
                    (property, index) =>
                        (
                            $"{(index > 0 ? "," : "")}\"{Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8PropertyName(property))}\":",
                            (JsonElement?)property.Value
                        )
                )
                .Skip(skipped);

        /// <summary>The present id of a stored object: the same object, or else the copy of it that has the carried member.</summary>
        private string? Find(string stored, SharedObject? shared)
        {
            if (_ids.TryGetValue((_copy, stored), out var id) || _above.TryGetValue(stored, out id))
                return id;
            // A reader that meets the reference first takes the class from its place.
            return
                shared?.Read is { } read
                && idOf?.Invoke(read) is { } same
                && written.NodeOf(same) is { } node
                && (shared.TypeName is null || EndOf(node) < _copied || Header.Of(node).TypeName is not null)
                ? same
                : null;
        }

        /// <summary>The stored id if it is free, because it may be data.</summary>
        private string NewId(string stored)
        {
            var id = stored;
            while (written.NodeOf(id) is not null || !_taken.Add(id))
                id = (_nextId++).ToString(CultureInfo.InvariantCulture);
            return _ids[(_copy, stored)] = id;
        }
    }
}
