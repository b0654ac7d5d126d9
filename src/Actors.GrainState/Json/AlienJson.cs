using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Actors.GrainState.Json;

/// <summary>Recognizes JSON of which no member is read, and which shows a removed decorator or resolver. Unknown members alone prove
/// nothing, because an application may remove all members of a class.</summary>
internal static partial class AlienJson
{
    /// <summary>Whether a state is in an envelope, or has one prefix or suffix on all names that a resolver can change.</summary>
    /// <param name="expectsIds">Whether the present serializer would have given the state an id. Otherwise an encrypted payload looks like
    /// a removed token.</param>
    public static bool Is(Header header, ObjectShape shape, List<StoredMember> body, bool expectsIds)
    {
        if (
            shape.Contract.ExtensionDataSetter is not null
            || body.Exists(each => each.IsTaken || each.Member is { Access: not Access.Marked })
        )
            return false;
        var unknown = body.FindAll(each => each.Member is null && shape.Contract.Properties.GetClosestMatchProperty(each.Name) is null);
        return (
                header.Id is null
                && unknown.Count == body.Count
                && unknown.Exists(each => HasState(each.Node, shape) || (expectsIds && IsEncoded(each.Node)))
            ) || (unknown.Count > 1 && unknown.Select(each => AffixesOf(each.Name, shape)).Aggregate(Enumerable.Intersect).Any());
    }

    private static IEnumerable<string> AffixesOf(string name, ObjectShape shape) =>
        shape.Members.Select(member => name.Replace(member.Name, "*", StringComparison.OrdinalIgnoreCase)).Where(rest => rest != name);

    /// <summary>Whether a value is an object of the class: as it is, as a text, or in Base64.</summary>
    private static bool HasState(JsonElement node, ObjectShape shape)
    {
        if (node.ValueKind is JsonValueKind.Object)
            return node.EnumerateObject().Select(each => each.Key()).Where(name => name is not ['$', ..]).ToList() is [_, ..] names
                && names.TrueForAll(name => shape.Find(name) is not null);
        if (node.ValueKind is not JsonValueKind.String)
            return false;
        var text = node.Text();
        using var payload = PlainJson.Parse(Base64.IsValid(text) ? Convert.FromBase64String(text) : Encoding.UTF8.GetBytes(text));
        return payload?.RootElement is { ValueKind: JsonValueKind.Object } state && HasState(state, shape);
    }

    private static bool IsEncoded(JsonElement node) =>
        node.ValueKind is JsonValueKind.Object ? node.EnumerateObject().Any(each => IsEncodedText(each.Value)) : IsEncodedText(node);

    private static bool IsEncodedText(JsonElement node) => node.ValueKind is JsonValueKind.String && JsonOrBase64().IsMatch(node.Text());

    [GeneratedRegex("""^\{\s*"|[A-Za-z0-9+/=_]{24}""")]
    private static partial Regex JsonOrBase64();
}
