using System.Text.Json;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Json;

internal sealed partial class StateReader
{
    private bool _showsStateWriter;

    public FormattedDates Formatted { get; init; }

    private bool _hasReadTextAsTime;

    /// <summary>Whether texts were read as times, and then a state without ids showed that Json.NET has not written it. Release 0.7 stored
    /// such texts bare, so the state must be read again.</summary>
    public bool HasMistakenTexts => _hasReadTextAsTime && _showsStateWriter && !_objects.HasIds;

    /// <summary>Whether only <see cref="StateWriter"/> makes an object without an id of such a value.</summary>
    private bool IsUnlikeJsonNet(Shape shape) =>
        shape switch
        {
            ScalarShape => shape.Type != typeof(byte[]),
            ObjectShape members => ExpectsIds && shape.Type.IsValueType && members.Contract.IsReference is not false,
            _ => ExpectsIds && shape is IDictionaryShape and CollectionShape { IsMutable: false },
        };

    /// <summary>Whether nothing tells the type of a value. An object with only an id is an <c>object</c>, such as a lock.</summary>
    private static bool IsUntyped(JsonElement node, Header header, Shape declared, Present present) =>
        node.ValueKind switch
        {
            JsonValueKind.Object => declared.Type == typeof(object)
                && (header.BodyOf(node).MoveNext() || (header.Id is null && present.Value?.GetType() != typeof(object))),
            JsonValueKind.Array => declared.Type == typeof(object),
            _ => declared is CollectionShape
                ? declared.Type.IsAssignableFrom(typeof(string))
                : declared.Type == typeof(object) || declared.Type.IsAbstract,
        };

    private object? ReadUntyped(JsonElement node) =>
        node.ValueKind switch
        {
            JsonValueKind.Object or JsonValueKind.Array => node.ToToken(Serializer),
            JsonValueKind.String when node.Text() is var text && !ScalarShape.LooksLikeDate(text) && !TakesForTime(text) => text,
            JsonValueKind.Number when node.TryGetInt64(out var number) => number,
            // StateWriter names each type that Json.NET would not guess with its usual settings.
            _ when !_objects.IsEarlier
                    && Serializer is not { DateParseHandling: DateParseHandling.DateTime, FloatParseHandling: FloatParseHandling.Double } =>
                ((JValue)JToken.Parse(node.GetRawText())).Value,
            _ => Serializer.Deserialize(node.NewReader(Serializer)),
        };

    private bool TakesForTime(string text)
    {
        var isTime = Formatted.HasFlag(FormattedDates.Untyped) && _objects.IsEarlier && Conversions.HasDateFormat(text, _shapes.Formats);
        _hasReadTextAsTime |= isTime;
        return isTime;
    }

    /// <summary>A null may stand for a value, such as an empty option.</summary>
    private object? ReadNull(JsonElement node, Place place)
    {
        var converter = place.Converter ?? (place.In(_shapes) as ForeignShape)?.Converter;
        if (converter is not { CanRead: true } || ForeignShape.IsExact(converter))
        {
            var value = place.Type == typeof(JToken) || place.Type == typeof(JValue) ? JValue.CreateNull() : DefaultOf(place.Type);
            // An ImmutableArray that is not set is stored as null.
            if (value is ValueType && place.In(_shapes) is not CollectionShape)
                Report.MisplacedNull ??= $"{Path}";
            return value;
        }
        try
        {
            return ReadForeign(node, place, place.In(_shapes), default) ?? DefaultOf(place.Type);
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            // Many converters expect no null.
            return DefaultOf(place.Type);
        }
    }

    private object? ReadForeign(JsonElement node, Place place, Shape shape, Present present)
    {
        using var reader = node.NewReader(Serializer);
        var converter = place.Converter ?? (shape as ForeignShape)?.Converter;
        // Orleans' converters would print the key of a grain anew if it looks like a date.
        if (ForeignShape.IsExact(converter))
            reader.DateParseHandling = DateParseHandling.None;
        if (converter is { CanRead: true } && reader.Read())
            return converter.ReadJson(
                reader,
                place.Converter is null ? shape.Type : place.Type,
                present.IsOwn ? present.Value : null,
                Serializer
            );
        if (shape.Type.IsAssignableTo(typeof(JToken)) && shape.Type != typeof(JRaw))
            return node.ToToken(Serializer);
        if (!present.IsFixed)
            return Serializer.Deserialize(reader, place.Type);
        Serializer.Populate(reader, present.Value!);
        return present.Value;
    }

    private object? ReadHanded(Header header, Shape declared, Present present)
    {
        var type = header.TypeName!.Split(':', 2) is [_, var name] ? _shapes.FindHanded(name) : declared.Type;
        if (present.IsFixed)
            throw new JsonSerializationException($"System.Text.Json makes a new {type}. Give the member a setter.");
        return declared.Type.IsAssignableFrom(type)
            ? SystemTextJson.Read(header.Content!.Value, type)
            : throw Mismatch(header.Content!.Value, declared);
    }

    private object? ReadUnion(JsonElement node, UnionShape shape)
    {
        if (node.ValueKind is not JsonValueKind.Object || Part(shape.CaseName) is not { ValueKind: JsonValueKind.String } name)
            throw Mismatch(node, shape);
        JsonElement[] fields = Part(shape.FieldsName) is { ValueKind: JsonValueKind.Array } stored ? [.. stored.EnumerateArray()] : [];
        var (chosen, values) = (shape.Find(name.Text(), fields.Length), new object?[fields.Length]);
        foreach (var (index, field) in fields.Index())
        {
            Path.Enter(index);
            values[index] = Read(field, chosen.Places[index]);
            Path.Leave();
        }
        return chosen.Constructor.Invoke(null, values);

        JsonElement Part(string key) => node.EnumerateObject().FirstOrDefault(each => ClassMembers.AreAlike(each.Key(), key)).Value;
    }

    private static object? DefaultOf(Type type) => type.IsValueType ? Array.CreateInstance(type, 1).GetValue(0) : null;
}
