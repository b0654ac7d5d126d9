using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>A grain class of a running silo.</summary>
/// <param name="Type">Its grain type, without type arguments.</param>
/// <param name="Key">How Orleans writes the keys of its grains.</param>
/// <param name="States">Those of <c>[PersistentState]</c> and <c>Grain&lt;T&gt;</c>.</param>
internal sealed record GrainClass(string Type, GrainKeyKind Key, IReadOnlyList<ClassState> States)
{
    /// <summary>The class of the grain with an id; null if it is not among these. A type may have slashes.</summary>
    public static GrainClass? Of(string grain, IEnumerable<GrainClass> classes) =>
        classes
            .Where(each => grain.StartsWith(each.Type + (each.Type.Contains('`') ? '[' : '/'), StringComparison.Ordinal))
            .MaxBy(each => each.Type.Length);

    /// <summary>Its states in the registers.</summary>
    public IEnumerable<(string State, string Storage)> OwnStates() =>
        from each in States
        where each.IsOurs
        select (each.State, each.Storage);
}

/// <summary>A state that a grain class declares.</summary>
/// <param name="IsOurs">Whether its storage keeps it in the registers.</param>
internal sealed record ClassState(string State, string Storage, bool IsOurs);

[JsonConverter(typeof(JsonStringEnumConverter<GrainKeyKind>))]
internal enum GrainKeyKind
{
    Text,

    /// <summary>In hexadecimal.</summary>
    Number,

    /// <summary>Without hyphens.</summary>
    Guid,
}
