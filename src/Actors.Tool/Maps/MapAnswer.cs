using Actors.Log.KeyValues;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The answers about the map.</summary>
internal static class MapAnswer
{
    public static Answer Of(string key, KeyValueResult result, string done)
    {
        var json = new
        {
            Key = key,
            result.Done,
            result.Version,
        };
        var now = result.Version is { } version ? $"the key has version {version}" : "the key does not exist";
        return result.Done
            ? Answer.Line(ExitCode.Done, json, $"{done}: {now}")
            : Answer.Without(ExitCode.Lost, json, $"not done: The condition does not hold; {now}.");
    }

    public static Answer Missing(string key) =>
        Answer.Without(ExitCode.Lost, new { Key = key, Exists = false }, $"missing: '{key}' has no value.");

    /// <summary>An item in one line.</summary>
    public static string LineOf(MapItem item) => $"{item.Key} = {TextOf(item)}";

    /// <summary>The value, or a description of the bytes if they are not text.</summary>
    public static string TextOf(MapItem item) =>
        item.Value
        ?? $"({item.ValueBase64?.Length ?? 0} bytes{(item.ContentType is { Length: > 0 } type ? $" of {type}" : "")}; see --json)";
}
