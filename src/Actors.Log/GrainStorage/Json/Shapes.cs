using System.Collections.Concurrent;
using System.Dynamic;
using Newtonsoft.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Serialization;

namespace Actors.Log.GrainStorage.Json;

/// <summary>How the values of each type are stored. Json.NET's contracts decide it, so its attributes and converters apply.</summary>
/// <param name="settings">The settings of Json.NET.</param>
internal sealed class Shapes(JsonSerializerSettings settings)
{
    private readonly ConcurrentDictionary<Type, Shape> _shapes = new();
    private readonly DefaultContractResolver _contracts = new();
    private readonly JsonConverterCollection _converters = JsonSerializer.CreateDefault(settings).Converters;

    public Shape Of(Type type) => _shapes.TryGetValue(type, out var shape) ? shape : _shapes.GetOrAdd(type, Create(type));

    public Shape Of(object value) => Of(value.GetType());

    /// <summary>Whether stored content can be put into a value.</summary>
    public bool IsFillable(object? value) =>
        value is not (null or ValueType)
        && Of(value) switch
        {
            CollectionShape collection => collection.CanFill(value),
            var shape => shape is not ScalarShape,
        };

    /// <summary>Whether Json.NET, and so release 0.4, reads into the value of a member that it cannot set. It skips stacks and
    /// queues.</summary>
    public bool IsFilledByJsonNet(object? value) => IsFillable(value) && Of(value!) is not CollectionShape { HasAdd: false };

    /// <summary>Json.NET for a part of a state, with the ids of the whole state.</summary>
    public JsonSerializer NewSerializer(IReferenceResolver ids)
    {
        var json = JsonSerializer.CreateDefault(settings);
        json.ReferenceResolver = ids;
        return json;
    }

    private Shape Create(Type type)
    {
        var contract = _contracts.ResolveContract(type);
        if ((contract.Converter ?? _converters.FirstOrDefault(converter => converter.CanConvert(type))) is { } converter)
            return new ForeignShape(type, converter);
        if (Nullable.GetUnderlyingType(type) is { } value)
            return Of(value);
        if (contract.InternalConverter is { } own and not KeyValuePairConverter && type != typeof(ExpandoObject))
            return new ForeignShape(type, own);
        return contract switch
        {
            { OnErrorCallbacks.Count: > 0 } => null,
            JsonPrimitiveContract or JsonStringContract => new ScalarShape(type, isText: contract is JsonStringContract),
            JsonObjectContract members => new ObjectShape(members),
            JsonContainerContract items => (Shape?)CollectionShape.Of(items),
            _ => null,
        } ?? new ForeignShape(type, null);
    }
}

/// <summary>How the values of one type are stored.</summary>
internal abstract class Shape(Type type)
{
    public Type Type => type;

    /// <summary>Whether the type is one of .NET, which an application cannot change.</summary>
    public bool IsFramework { get; } = IsOfFramework(type);

    protected static bool IsOfFramework(Type type) => type.Namespace is "System" || type.Namespace?.StartsWith("System.") is true;
}

/// <summary>A type that Json.NET writes and reads by itself: it has a converter, or is a <c>JToken</c> or <c>ISerializable</c>.</summary>
/// <param name="type">The declared or actual type of a value.</param>
/// <param name="converter">Its converter; null for none.</param>
internal sealed class ForeignShape(Type type, JsonConverter? converter) : Shape(type)
{
    public JsonConverter? Converter => converter;

    /// <summary>Whether a converter is known to read all that it writes.</summary>
    public static bool IsExact(JsonConverter? converter) =>
        converter is StringEnumConverter || converter?.GetType().Assembly == typeof(Orleans.Serialization.GrainIdConverter).Assembly;
}

/// <summary>The place of a value in a state: a member, an item, or the state itself.</summary>
/// <param name="Type">Its declared type.</param>
/// <param name="Converter">The converter that an attribute gives it.</param>
/// <param name="ItemConverter">The same for its items or members.</param>
internal readonly record struct Place(Type Type, JsonConverter? Converter = null, JsonConverter? ItemConverter = null)
{
    /// <summary>A place inside the value at this one.</summary>
    public Place Inside(Place inner) =>
        inner.Converter is null && ItemConverter is not null ? inner with { Converter = ItemConverter } : inner;
}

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
}
