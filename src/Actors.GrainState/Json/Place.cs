using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>The place of a value in a state: a member, an item, or the state itself.</summary>
/// <param name="type">Its declared type.</param>
/// <param name="converter">The converter that an attribute gives it.</param>
/// <param name="itemConverter">The same for its items or members.</param>
internal sealed class Place(Type type, JsonConverter? converter = null, JsonConverter? itemConverter = null)
{
    private Shape? _declared;

    public Type Type => type;

    public JsonConverter? Converter => converter;

    public JsonConverter? ItemConverter => itemConverter;

    /// <summary>The shape of its declared type.</summary>
    public Shape In(Shapes shapes) => _declared ??= shapes.Of(type);

    /// <summary>Whether Json.NET or a converter writes and reads each of its values.</summary>
    public bool IsForeignIn(Shapes shapes) => converter is not null || In(shapes) is ForeignShape;

    /// <summary>A place inside the value at this one.</summary>
    public Place Inside(Place inner) =>
        inner.Converter is null && itemConverter is not null ? new(inner.Type, itemConverter, inner.ItemConverter) : inner;
}
