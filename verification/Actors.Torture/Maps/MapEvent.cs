using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Log.KeyValues;

namespace Actors.Torture.Maps;

/// <summary>What a process did with a map or saw of it: a line of JSON in its history.</summary>
/// <param name="Kind">The kind of event.</param>
/// <param name="By">The watch, list or caller.</param>
/// <param name="Began">The moment before the call: nanoseconds of the machine's monotonic clock, so that all its processes compare.</param>
/// <param name="Ended">The moment after it.</param>
/// <param name="Version">Of the map after the call. Of a watch that begins: where, or null if nothing was there.</param>
/// <param name="Prefix">Of a watch or list: what the keys begin with.</param>
/// <param name="Cells">The items of a list, or the changes of a write or a watch. A watch that goes on behind a version has none.</param>
/// <param name="ExpiresAfter">Of a write: how long its items stay.</param>
internal sealed record MapEvent(
    MapEventKind Kind,
    string By,
    long Began,
    long Ended,
    long? Version,
    string Prefix = "",
    IReadOnlyList<MapCell>? Cells = null,
    TimeSpan? ExpiresAfter = null
)
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerOptions.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters = { new JsonStringEnumConverter() },
    };

    public string Write() => JsonSerializer.Serialize(this, Options);

    /// <summary>Reads a line; null if it is none, as the last one of a process that was killed.</summary>
    public static MapEvent? Parse(string line)
    {
        try
        {
            return JsonSerializer.Deserialize<MapEvent>(line, Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

internal enum MapEventKind
{
    /// <summary>A watch begins, with the items that are present or behind a version.</summary>
    Watch,

    /// <summary>A watch shows a change.</summary>
    Change,

    /// <summary>A list.</summary>
    List,

    /// <summary>A change or a transaction that was confirmed.</summary>
    Write,
}

/// <summary>An item, or a change of it.</summary>
/// <param name="Key">The key.</param>
/// <param name="Version">Of the item or the change; null for a removal of nothing.</param>
/// <param name="Value">The value as text; null if there is none.</param>
/// <param name="Change">Null for an item of a list.</param>
internal sealed record MapCell(string Key, long? Version, string? Value, KeyValueChangeKind? Change = null);
