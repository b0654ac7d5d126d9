using System.Text.Json;

namespace Actors.GrainState.Json;

/// <summary>The names that Json.NET reserves at the beginning of an object.</summary>
internal static class Metadata
{
    public const string Id = "$id",
        Ref = "$ref",
        Type = "$type",
        Value = "$value",
        Values = "$values";

    /// <summary>Stands before the name of a member that has its default, where Json.NET would fail on a null under the plain
    /// name.</summary>
    public const string DefaultPrefix = "$default:";

    /// <summary>Whether a text has the form of an object's id: see <see cref="WrittenObjects"/>.</summary>
    public static bool IsId(string? text) => text is [_, ..] && text.All(each => each is (>= '0' and <= '9') or '=');
}

/// <summary>The <see cref="Metadata"/> with which a stored value begins. Each name counts once: the next is a key of a
/// dictionary.</summary>
/// <param name="Id">The id of the object.</param>
/// <param name="TypeName">The name of its class.</param>
/// <param name="Reference">The id of the object that it stands for.</param>
/// <param name="Content">The items or the scalar inside.</param>
internal readonly record struct Header(string? Id, string? TypeName, string? Reference, JsonElement? Content)
{
    /// <summary>Whether <see cref="SystemTextJson"/> has written the content.</summary>
    public bool IsHanded => Id is null && Content is not null && TypeName?.Split(':', 2)[0] is SystemTextJson.Mark;

    public static Header Of(JsonElement node)
    {
        if (node.ValueKind is not JsonValueKind.Object)
            return default;
        var properties = node.EnumerateObject();
        var hasMore = properties.MoveNext();
        if (Take(Metadata.Ref) is { } reference)
            return hasMore ? default : new(null, null, reference, null);
        var (id, typeName) = (Take(Metadata.Id), Take(Metadata.Type));
        var hasContent = hasMore && (properties.Current.Is(Metadata.Value) || properties.Current.Is(Metadata.Values));
        return new(id, typeName, null, hasContent ? properties.Current.Value : null);

        string? Take(string name)
        {
            if (!hasMore || !properties.Current.Is(name) || properties.Current.Value.ValueKind is not JsonValueKind.String)
                return null;
            var text = properties.Current.Value.Text();
            hasMore = properties.MoveNext();
            return text;
        }
    }

    /// <summary>Stands before the members or entries of an object.</summary>
    public JsonElement.ObjectEnumerator BodyOf(JsonElement node)
    {
        var properties = node.EnumerateObject();
        for (var skipped = (Id is null ? 0 : 1) + (TypeName is null ? 0 : 1); skipped > 0; skipped--)
            properties.MoveNext();
        return properties;
    }
}
