using System.Runtime.InteropServices;
using System.Text.Json;
using IReferenceResolver = Newtonsoft.Json.Serialization.IReferenceResolver;

namespace Actors.GrainState.Json;

/// <summary>The objects of a state that is being read, by their ids.</summary>
/// <param name="root">The state.</param>
/// <param name="read">Reads an object whose type is not declared.</param>
internal sealed class StoredObjects(JsonElement root, Func<JsonElement, object?> read) : IReferenceResolver
{
    private readonly Dictionary<string, object> _made = [];
    private Dictionary<string, JsonElement>? _nodes;
    private HashSet<string>? _followed;

    /// <summary>Whether Json.NET may have written the state, as in releases 0.3 and 0.4: it counts objects from 1, and leaves defaults
    /// out.</summary>
    public bool IsEarlier { get; } = FromFirstId(JsonMarshal.GetRawUtf8Value(root)) is var id && (id.IsEmpty || id.StartsWith("\"1\""u8));

    public bool HasIds => !FromFirstId(JsonMarshal.GetRawUtf8Value(root)).IsEmpty;

    /// <summary>The JSON from the value of the first id on; empty if there is no id.</summary>
    public static ReadOnlySpan<byte> FromFirstId(ReadOnlySpan<byte> json) =>
        json.IndexOf("\"$id\":"u8) is >= 0 and var first ? json[(first + "\"$id\":".Length)..].TrimStart((byte)' ') : [];

    /// <summary>The object with an id; null if it was not read yet.</summary>
    public object? Find(string id) => _made.GetValueOrDefault(FirstOf(id));

    public void Add(string? id, object value)
    {
        if (id is not null)
            _made[FirstOf(id)] = value;
    }

    /// <summary>The JSON of the object with an id; null if there is none. A reference may lead into a member that is skipped.</summary>
    public JsonElement? NodeOf(string id) => (_nodes ??= Index()).TryGetValue(id, out var node) ? node : null;

    /// <summary>Json.NET notes an object only after its constructor, whose arguments may refer to it. So each is followed once.</summary>
    object IReferenceResolver.ResolveReference(object context, string reference) =>
        Find(reference)
        ?? (
            NodeOf(reference) is { } node && Header.Of(node).TypeName is not null && (_followed ??= []).Add(reference) ? read(node) : null
        )!;

    void IReferenceResolver.AddReference(object context, string reference, object value) => _made.TryAdd(FirstOf(reference), value);

    bool IReferenceResolver.IsReferenced(object context, object value) => throw new NotSupportedException();

    string IReferenceResolver.GetReference(object context, object value) => throw new NotSupportedException();

    /// <inheritdoc cref="WrittenObjects"/>
    public static string FirstOf(string id) => id[(id.IndexOf('=') + 1)..];

    private Dictionary<string, JsonElement> Index()
    {
        var (nodes, open) = (new Dictionary<string, JsonElement>(), new Stack<JsonElement>([root]));
        while (open.TryPop(out var node))
        {
            if (Header.Of(node).Id is { } id)
                nodes.TryAdd(id, node);
            foreach (var child in node.Children())
                open.Push(child);
        }
        return nodes;
    }
}
