using System.Globalization;
using System.Numerics;
using System.Text.Json;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.Log.GrainStorage.Json;

/// <summary>A type that is stored as a number, a boolean or a string.</summary>
/// <param name="type">The type.</param>
/// <param name="isText">Whether Json.NET has no primitive for it, and converts it to a string.</param>
internal sealed class ScalarShape(Type type, bool isText) : Shape(type)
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

    public bool IsText => isText;

    /// <summary>Whether each value reads back. Otherwise that depends on a conversion to text.</summary>
    public bool IsExact { get; } = Type.GetTypeCode(type) > TypeCode.DBNull || Exact.Contains(type);

    /// <summary>The type that Json.NET makes of a value's JSON where the place does not tell one.</summary>
    public Type Untyped(object value) =>
        value switch
        {
            string text => LooksLikeDate(text) ? typeof(DateTime) : typeof(string),
            double number when !double.IsFinite(number) => typeof(string),
            bool or double or DateTime => Type,
            _ => _code is >= TypeCode.SByte and <= TypeCode.UInt64 ? typeof(long) : typeof(string),
        };

    public void Write(JsonWriter writer, object value, Func<JsonSerializer> json)
    {
        // Json.NET would add a decimal place to a whole number.
        if (value is decimal number)
            writer.WriteRawValue(number.ToString(CultureInfo.InvariantCulture));
        else if (IsExact && !isText)
            writer.WriteValue(value);
        else
            json().Serialize(writer, value);
    }

    public object? Read(JsonElement node, Func<JsonSerializer> json)
    {
        if (node.ValueKind is JsonValueKind.String)
            return Type == typeof(string) ? node.Text() : json().Deserialize(new JValue(node.Text()).CreateReader(), Type);
        return ReadCommon(node) ?? json().Deserialize(node.NewReader(), Type);
    }

    public bool AreSame(object one, object other) =>
        (one, other) switch
        {
            (byte[] a, byte[] b) => a.AsSpan().SequenceEqual(b),
            (DateTimeOffset a, DateTimeOffset b) => a.EqualsExact(b),
            // A local time that the clocks skip comes back as the same instant.
            (DateTime a, DateTime b) => a.Kind == b.Kind && a.ToUniversalTime() == b.ToUniversalTime(),
            _ => one.Equals(other) || (!IsExact && !HasEquality && one.ToString() == other.ToString()),
        };

    /// <summary>Whether Json.NET reads a string as a date where the place does not tell its type.</summary>
    public static bool LooksLikeDate(string text) =>
        ((text.Length >= 19 && text[10] == 'T') || text.StartsWith("/Date(", StringComparison.Ordinal))
        && JToken.Parse(JsonConvert.ToString(text)).Type is JTokenType.Date;

    private bool HasEquality => Type.GetMethod(nameof(Equals), [typeof(object)])?.DeclaringType != typeof(object);

    /// <summary>Without a reader of Json.NET, which allocates 2 KB; null for other values.</summary>
    private object? ReadCommon(JsonElement node) =>
        (node.ValueKind, _code) switch
        {
            (JsonValueKind.True or JsonValueKind.False, TypeCode.Boolean) => node.GetBoolean(),
            (JsonValueKind.Number, TypeCode.Double) when node.TryGetDouble(out var number) => number,
            (JsonValueKind.Number, TypeCode.Single) when node.TryGetSingle(out var number) => number,
            (JsonValueKind.Number, TypeCode.Decimal) when node.TryGetDecimal(out var number) => number,
            (JsonValueKind.Number, >= TypeCode.SByte and <= TypeCode.UInt64) when node.TryGetInt64(out var number) => Type.IsEnum
                ? Enum.ToObject(Type, number)
                : Convert.ChangeType(number, _code, CultureInfo.InvariantCulture),
            _ => null,
        };
}
