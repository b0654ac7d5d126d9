using System.Globalization;
using System.Numerics;
using System.Text.Json;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.GrainState.Json;

/// <summary>A type that is stored as a number, a boolean or a string.</summary>
/// <param name="type">The type.</param>
/// <param name="isText">Whether Json.NET has no primitive for it, and converts it to a string.</param>
/// <param name="json">Converts the less common types. Scalars have no ids, so all states share it.</param>
internal sealed class ScalarShape(Type type, bool isText, JsonSerializer json) : Shape(type)
{
    private static readonly Type[] Exact =
    [
        typeof(DateTimeOffset),
        typeof(DateOnly),
        typeof(TimeOnly),
        typeof(TimeSpan),
        typeof(Guid),
        typeof(BigInteger),
        typeof(byte[]),
    ];

    private readonly TypeCode _code = Type.GetTypeCode(type);
    private readonly bool _isEnum = type.IsEnum;

    /// <summary>Times are written in ISO 8601, which loses nothing. Json.NET may have stored them in the format of the settings.</summary>
    private readonly bool _hasOwnFormat =
        (type == typeof(DateTime) || type == typeof(DateTimeOffset)) && json.DateFormatString != new JsonSerializer().DateFormatString;

    public bool IsText => isText;

    /// <summary>Whether each value reads back. Otherwise that depends on a conversion to text.</summary>
    public bool IsExact { get; } = Type.GetTypeCode(type) > TypeCode.DBNull || Exact.Contains(type);

    /// <summary>The type that Json.NET makes of a value's JSON where the place does not tell one.</summary>
    /// <param name="hasIds">Whether the state has an id, which identifies its writer. Without one, a reader takes a text in the date
    /// format of the settings for a time that Json.NET has stored.</param>
    public Type Untyped(object value, bool hasIds) =>
        value switch
        {
            string text when LooksLikeDate(text) => typeof(DateTime),
            string text when !hasIds && Conversions.HasDateFormat(text, json) => GuessOf(text),
            double number when !double.IsFinite(number) => typeof(string),
            bool or double or DateTime => Type,
            _ => _code is >= TypeCode.SByte and <= TypeCode.UInt64 ? typeof(long) : typeof(string),
        };

    public void Write(JsonWriter writer, object value)
    {
        // The overload for an object looks up its type.
        if (value is string text)
            writer.WriteValue(text);
        else if (value is DateTime time)
            writer.WriteValue(InZone(time));
        else if (value is Guid id)
            writer.WriteValue(id);
        else if (_code is TypeCode.Int32)
            writer.WriteValue((int)value);
        else if (_code is TypeCode.Int64)
            writer.WriteValue((long)value);
        // Json.NET would add a decimal place to a whole number.
        else if (value is decimal number)
            writer.WriteRawValue(number.ToString(CultureInfo.InvariantCulture));
        else if (IsExact && !isText)
            writer.WriteValue(value);
        else
            json.Serialize(writer, value);
    }

    public object? Read(JsonElement node) =>
        node.ValueKind is JsonValueKind.String && !_hasOwnFormat
            ? ReadCommonText(node) ?? json.Deserialize(new JValue(node.Text()).CreateReader(), Type)
            : ReadCommon(node) ?? json.Deserialize(node.NewReader(json), Type);

    public bool AreSame(object one, object other) =>
        (one, other) switch
        {
            (byte[] a, byte[] b) => a.AsSpan().SequenceEqual(b),
            (DateTimeOffset a, DateTimeOffset b) => a.EqualsExact(b),
            // A local time that the clocks skip comes back as the same instant.
            (DateTime a, DateTime b) => InZone(a).Kind == InZone(b).Kind && InZone(a).ToUniversalTime() == InZone(b).ToUniversalTime(),
            _ => one.Equals(other) || (!IsExact && !HasEquality(Type) && one.ToString() == other.ToString()),
        };

    /// <summary>Whether Json.NET reads a string as a date where the place does not tell its type.</summary>
    public static bool LooksLikeDate(string text) =>
        ((text.Length >= 19 && text[10] == 'T') || text.StartsWith("/Date(", StringComparison.Ordinal))
        && JToken.Parse(JsonConvert.ToString(text)).Type is JTokenType.Date;

    private Type GuessOf(string text) => json.Deserialize(new StringReader(JsonConvert.ToString(text)), typeof(object))!.GetType();

    /// <summary>A time with the kind that the settings demand.</summary>
    private DateTime InZone(DateTime time) =>
        (json.DateTimeZoneHandling, time.Kind) switch
        {
            (DateTimeZoneHandling.Utc, DateTimeKind.Local) => time.ToUniversalTime(),
            (DateTimeZoneHandling.Utc, _) => DateTime.SpecifyKind(time, DateTimeKind.Utc),
            (DateTimeZoneHandling.Local, DateTimeKind.Utc) => time.ToLocalTime(),
            (DateTimeZoneHandling.Local, DateTimeKind.Unspecified) => DateTime.SpecifyKind(time, DateTimeKind.Local),
            (DateTimeZoneHandling.Unspecified, _) => DateTime.SpecifyKind(time, DateTimeKind.Unspecified),
            _ => time,
        };

    /// <summary>Without a reader of Json.NET, which takes several times as long; null for other values.</summary>
    private object? ReadCommonText(JsonElement node) =>
        _code is TypeCode.String ? node.Text()
        : _code is TypeCode.DateTime && node.TryGetDateTime(out var time) ? InZone(time)
        : Type == typeof(byte[]) && node.TryGetBytesFromBase64(out var bytes) ? bytes
        : Type == typeof(Guid) && node.TryGetGuid(out var id) ? id
        : Type == typeof(DateTimeOffset) && node.TryGetDateTimeOffset(out var moment) ? moment
        : Type == typeof(TimeSpan) && TimeSpan.TryParseExact(node.Text(), "c", CultureInfo.InvariantCulture, out var span) ? span
        : Type == typeof(DateOnly) && DateOnly.TryParseExact(node.Text(), "O", out var day) ? day
        : null;

    /// <inheritdoc cref="ReadCommonText"/>
    private object? ReadCommon(JsonElement node) =>
        (node.ValueKind, _code) switch
        {
            (JsonValueKind.True or JsonValueKind.False, TypeCode.Boolean) => node.GetBoolean(),
            (JsonValueKind.Number, TypeCode.Double) when node.TryGetDouble(out var number) => number,
            (JsonValueKind.Number, TypeCode.Single) when node.TryGetSingle(out var number) => number,
            (JsonValueKind.Number, TypeCode.Decimal) when node.TryGetDecimal(out var number) => number,
            (JsonValueKind.Number, _) when _isEnum && node.TryGetInt64(out var number) => Enum.ToObject(Type, number),
            (JsonValueKind.Number, TypeCode.Int32) when node.TryGetInt32(out var number) => number,
            (JsonValueKind.Number, >= TypeCode.SByte and <= TypeCode.UInt64) when node.TryGetInt64(out var number) => Convert.ChangeType(
                number,
                _code,
                CultureInfo.InvariantCulture
            ),
            // Json.NET reads at most 380 digits.
            (JsonValueKind.Number, _)
                when Type == typeof(BigInteger) && BigInteger.TryParse(node.GetRawText(), CultureInfo.InvariantCulture, out var number) =>
                number,
            _ => null,
        };
}
