using System.Text.Json.Serialization;
using Actors.Log.Machines;

namespace Actors.Log.KeyValues;

/// <summary>Sets or removes an item, with or without a condition. Or, from the second version of the rules on, another action: then there
/// is no key, so that the first version refuses it.</summary>
/// <param name="Value">The new value; null to remove the item.</param>
/// <param name="ContentType">The media type of the value.</param>
/// <param name="IfVersion">Only if the item exists with this version; null for any.</param>
/// <param name="IfAbsent">Only if there is no item.</param>
/// <param name="Quota">The most that the map may hold after the command, set by the map that sends it. Null in entries of earlier versions,
/// which have no bounds.</param>
internal sealed record KeyValueCommand(
    string Key,
    byte[]? Value,
    string ContentType = "",
    long? IfVersion = null,
    bool IfAbsent = false,
    MachineQuota? Quota = null
)
{
    /// <summary>See <see cref="KeyValueItem.ExpiresAfter"/>. The first version of the rules ignores it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimeSpan? ExpiresAfter { get; init; }

    /// <summary>The action: end these items, if they still have these versions. The sender has seen each of them for its whole
    /// time.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, long>? Expired { get; init; }

    /// <summary>The action: change several items together.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public KeyValueChoice? Choice { get; init; }

    /// <summary>Whether it may set an item that expires.</summary>
    public bool SetsExpiry() =>
        ExpiresAfter is not null || (Choice is { } choice && choice.Then.Concat(choice.Else).Any(set => set.ExpiresAfter is not null));
}

/// <summary>Conditions, and what to change if all of them hold, or if one does not.</summary>
internal sealed record KeyValueChoice(
    IReadOnlyList<KeyValueCondition> If,
    IReadOnlyList<KeyValueOperation> Then,
    IReadOnlyList<KeyValueOperation> Else
);

/// <summary>A condition on an item.</summary>
/// <param name="Version">The version of the item; 0 if there must be none, and null if any version will do.</param>
internal sealed record KeyValueCondition(string Key, long? Version)
{
    public bool Holds(KeyValueItem? item) => Version is { } version ? (item?.Version ?? 0) == version : item is not null;
}

/// <summary>Sets an item, or removes it if the value is null.</summary>
internal sealed record KeyValueOperation(
    string Key,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] byte[]? Value = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? ContentType = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] TimeSpan? ExpiresAfter = null
);
