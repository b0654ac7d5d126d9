using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Actors.GrainState.Transactions;

namespace Actors.GrainState.Json;

/// <summary>A state's JSON for queries: without ids and wrappers, and with a copy in the place of each reference. It needs no class, so a
/// tool makes it too. docs/feeds.md states the form.</summary>
internal sealed class PlainJson
{
    public const string Cycle = "$cycle",
        Omitted = "$omitted";

    private const int DepthMax = 1000,
        MiB = 1024 * 1024;

    private readonly ArrayBufferWriter<byte> _json = new();
    private readonly StoredObjects _objects;
    private readonly int _bytesMax;
    private readonly bool _isOwn;

    /// <summary>The depth of each object that is being written, by its id.</summary>
    private readonly Dictionary<string, int> _open = [];

    private PlainJson(JsonElement root, ReadOnlyMemory<byte> stored) =>
        (_objects, _bytesMax, _isOwn) = (
            new(root, static _ => null),
            (int)Math.Min(MiB + (16L * stored.Length), 64 * MiB),
            StateJson.IsOwn(new(stored))
        );

    /// <summary>Null if the state is not JSON, or has too many levels.</summary>
    public static byte[]? Of(ReadOnlyMemory<byte> stored)
    {
        using var document = Parse(stored);
        if (document?.RootElement is not { } root)
            return null;
        var plain = new PlainJson(root, stored);
        // Each attempt treats all references alike, so no answer depends on the order of the members.
        foreach (var hops in (ReadOnlySpan<int>)[DepthMax, 1, 0])
        {
            plain._json.ResetWrittenCount();
            plain._open.Clear();
            if (plain.TryWrite(CommittedIn(root) ?? root, depth: 0, hops))
                return plain._json.WrittenSpan.ToArray();
        }
        return null;
    }

    /// <inheritdoc cref="Of"/>
    public static JsonDocument? Parse(ReadOnlyMemory<byte> stored)
    {
        try
        {
            return Utf8.IsValid(stored.Span) ? JsonDocument.Parse(stored, new() { MaxDepth = DepthMax }) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>The committed value in Orleans' record of a transactional state; null for any other state.</summary>
    public static JsonElement? CommittedIn(JsonElement root)
    {
        return
            root.ValueKind is JsonValueKind.Object
            && Find(TransactionRecords.PendingStates) is not null
            && Find(TransactionRecords.Metadata) is not null
            ? Find(TransactionRecords.CommittedState)
            : null;

        JsonElement? Find(string name)
        {
            foreach (var member in root.EnumerateObject())
                if (ClassMembers.AreAlike(member.Key(), name))
                    return member.Value;
            return null;
        }
    }

    /// <param name="hops">How many references inside each other may yet be resolved.</param>
    /// <returns>Whether the JSON stays within the limits.</returns>
    private bool TryWrite(JsonElement node, int depth, int hops)
    {
        if (node.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array))
            return TryAppend(JsonMarshal.GetRawUtf8Value(node));
        if (depth >= DepthMax)
            return false;
        if (node.ValueKind is JsonValueKind.Array)
            return TryWriteItems(node, depth, hops);
        var header = HeaderOf(node);
        if (header.IsHanded)
            return TryAppend(JsonMarshal.GetRawUtf8Value(header.Content!.Value));
        var id = (header.Reference ?? header.Id) is { } given ? StoredObjects.FirstOf(given) : null;
        if (id is not null && _open.TryGetValue(id, out var above))
            return TryAppend($"{{\"{Cycle}\":{depth - above}}}");
        if (header.Reference is { } reference)
            return hops > 0 ? TryWrite(_objects.NodeOf(reference)!.Value, depth, hops - 1) : TryAppend($"{{\"{Omitted}\":true}}");
        if (id is not null)
            _open[id] = depth;
        var fits = header.Content is { } content ? TryWrite(content, depth, hops) : TryWriteMembers(node, header, depth, hops);
        if (id is not null)
            _open.Remove(id);
        return fits;
    }

    /// <summary>The header without what is data: a dictionary or an embedded document may have keys such as <c>$ref</c>.</summary>
    private Header HeaderOf(JsonElement node)
    {
        var header = Header.Of(node);
        if (header.Reference is { } reference)
            return Metadata.IsId(reference) && _objects.NodeOf(reference) is not null ? header : default;
        if (header.IsHanded)
            return header;
        if (header is { TypeName: { } name, Content: not { ValueKind: JsonValueKind.Array } } && PlainClass.Of(name) is null)
            header = header with { TypeName = null, Content = null };
        var hasId = Metadata.IsId(header.Id);
        // StateWriter gives an id to a dictionary, and never to a sequence.
        var isWrapper =
            header.Content is { ValueKind: not JsonValueKind.Object and var kind }
            && (hasId ? !_isOwn && kind is JsonValueKind.Array : header.TypeName is not null);
        return isWrapper ? header
            : hasId || header.Id is null ? header with { Content = null }
            : default;
    }

    private bool TryWriteItems(JsonElement node, int depth, int hops)
    {
        _json.Write("["u8);
        var start = _json.WrittenCount;
        foreach (var item in node.EnumerateArray())
        {
            _json.Write(_json.WrittenCount > start ? ","u8 : []);
            if (!TryWrite(item, depth + 1, hops))
                return false;
        }
        return TryAppend("]"u8);
    }

    private bool TryWriteMembers(JsonElement node, Header header, int depth, int hops)
    {
        _json.Write("{"u8);
        var start = _json.WrittenCount;
        if (header.TypeName is { } stored && PlainClass.Of(stored) is { IsCollection: false } named)
            Encoding.UTF8.GetBytes($"\"{Metadata.Type}\":{Newtonsoft.Json.JsonConvert.ToString(named.Name)}", _json);
        for (var body = header.BodyOf(node); body.MoveNext(); )
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(body.Current);
            var isDefault =
                body.Current.Value.ValueKind is JsonValueKind.Null
                && name.Length > Metadata.DefaultPrefix.Length
                && Ascii.Equals(name[..Metadata.DefaultPrefix.Length], Metadata.DefaultPrefix);
            _json.Write(_json.WrittenCount > start ? ",\""u8 : "\""u8);
            _json.Write(isDefault ? name[Metadata.DefaultPrefix.Length..] : name);
            _json.Write("\":"u8);
            if (!TryWrite(body.Current.Value, depth + 1, hops))
                return false;
        }
        return TryAppend("}"u8);
    }

    private bool TryAppend(string json) => TryAppend(Encoding.UTF8.GetBytes(json));

    private bool TryAppend(ReadOnlySpan<byte> json)
    {
        _json.Write(json);
        return _json.WrittenCount <= _bytesMax;
    }
}
