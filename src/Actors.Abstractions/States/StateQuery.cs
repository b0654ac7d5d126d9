namespace Actors;

/// <summary>Names one state of one grain.</summary>
/// <param name="Grain">The grain, as in <c>GrainId.Parse("cart/ada")</c> or <c>cart.GetGrainId()</c>.</param>
/// <param name="State">The first argument of <c>[PersistentState]</c>, or <c>state</c> for a <see cref="Grain{TGrainState}"/>.</param>
/// <param name="Storage">The name of the grain storage.</param>
[GenerateSerializer, Immutable, Alias("actors.grain-state-id")]
public readonly record struct GrainStateId(
    [property: Id(0)] GrainId Grain,
    [property: Id(1)] string State,
    [property: Id(2)] string Storage = "Default"
)
{
    /// <summary>For messages: the state, the grain and the storage.</summary>
    public override string ToString() => $"state '{State}' of {Grain} in '{Storage}'";
}

/// <summary>Selects states of grains. An empty query selects all.</summary>
public sealed record StateQuery
{
    /// <summary>What the ids of the grains begin with: <c>cart/</c> for a grain type, <c>cart/eu-</c> for some of its keys. Orleans writes
    /// a key that is a number in hexadecimal, and a GUID without hyphens. Default: empty, all grains.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>See <see cref="GrainStateId.State"/>. Default: null, any name.</summary>
    public string? State { get; init; }

    /// <summary>The name of the grain storage. Default: null, any storage.</summary>
    public string? Storage { get; init; }

    /// <summary>Whether <see cref="Prefix"/> is the whole id of a grain.</summary>
    internal bool IsExact { get; init; }

    /// <summary>Selects the states of a grain type, such as <c>cart</c> for the class <c>CartGrain</c>. <c>box`1</c> selects those
    /// of <c>BoxGrain&lt;T&gt;</c> with any type argument, and so does <c>box</c> if no other type has that name. A text with a slash is a
    /// <see cref="Prefix"/>.</summary>
    public static implicit operator StateQuery(string grainType) =>
        new()
        {
            Prefix =
                grainType.Length == 0 || grainType.Contains('/') ? grainType
                : grainType.Contains('`') && char.IsAsciiDigit(grainType[^1]) ? $"{grainType}["
                : $"{grainType}/",
        };

    /// <summary>Selects one state.</summary>
    internal static StateQuery Of(GrainStateId id) =>
        new()
        {
            Prefix = id.Grain.ToString(),
            State = id.State,
            Storage = id.Storage,
            IsExact = true,
        };

    internal bool Selects(GrainStateId id) =>
        (Storage ?? id.Storage) == id.Storage
        && (State ?? id.State) == id.State
        && (IsExact ? id.Grain.ToString() == Prefix : id.Grain.ToString().StartsWith(Prefix, StringComparison.Ordinal));
}
