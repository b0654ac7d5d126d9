using System.Reflection;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Actors.Values;

namespace Actors.GrainState.Json;

/// <summary>
/// The values of a state that are handed to System.Text.Json. Each is stored as <c>{"$type":"System.Text.Json","$value":…}</c>, so a
/// reader needs no option to tell the two forms of a type apart, and Json.NET refuses the value instead of reading an empty one.
/// </summary>
internal static partial class SystemTextJson
{
    /// <summary>The <c>$type</c> of such a value. A colon and the class follow if the place does not declare the class.</summary>
    public const string Mark = "System.Text.Json";

    /// <summary>Types that hold only JSON, and so may stand in any place.</summary>
    public static readonly Type[] Documents = [typeof(JsonElement), typeof(JsonDocument), typeof(JsonObject), typeof(JsonArray)];

    private static readonly byte[] QuotedMark = Encoding.UTF8.GetBytes($"\"{Mark}\",");
    private static readonly Assembly Library = typeof(JsonElement).Assembly;
    private static readonly JsonSerializerOptions Options = new(ReflectedJson.Default)
    {
        IncludeFields = true,
        MaxDepth = 256,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static string Write(object value, Type type) => JsonSerializer.Serialize(value, type, Options);

    public static object? Read(JsonElement node, Type type) => node.Deserialize(type, Options);

    /// <summary>Compares a value with what was read back. Grain state trusts no converter of System.Text.Json.</summary>
    public static Difference? Compare(object written, object? read, Func<FieldInfo?, object, object, bool> excuses) =>
        new ValueDifference(Options) { TrustsConverters = false, Excuses = excuses }.Find(written, read);

    /// <summary>Whether a state has such a value.</summary>
    public static bool IsIn(ReadOnlySpan<byte> json) =>
        json.IndexOf(QuotedMark) is >= 0 and var at && json[..at].TrimEnd((byte)' ').EndsWith("\"$type\":"u8);

    /// <summary>Whether two values have the same JSON. An unset <see cref="JsonElement"/> has none.</summary>
    public static bool AreSame(object one, object other)
    {
        return TextOf(one) == TextOf(other);

        static string? TextOf(object value) =>
            value is JsonElement { ValueKind: JsonValueKind.Undefined }
                ? null
                : Write(JsonSerializer.SerializeToElement(value, Options), typeof(JsonElement));
    }

    /// <summary>Whether a type tells System.Text.Json how to write its values as a whole.</summary>
    public static bool HasConverter(Type type) =>
        ValueDifference.IsText(type)
        || (!type.IsEnum && (type.IsDefined(typeof(JsonConverterAttribute)) || type.IsDefined(typeof(JsonDerivedTypeAttribute))));

    /// <summary>Whether a type is made for System.Text.Json, and not for Orleans.</summary>
    public static bool HasAttributes(Type type) =>
        HasConverter(type)
        || (
            !type.IsDefined(typeof(GenerateSerializerAttribute))
            && type.GetMembers().Any(member => member.CustomAttributes.Any(attribute => attribute.AttributeType.Assembly == Library))
        );

    /// <summary>The C# that hands some types over.</summary>
    public static string SetupLine(string storage, List<Type> types)
    {
        var list = string.Join(", ", types.Select(type => $"typeof({SourceOf(type)})"));
        var call = types is [_] ? $"Add({list})" : $"UnionWith([{list}])";
        return $"silo.AddWriteOnceGrainStorage(\"{storage}\", o => o.SystemTextJsonTypes.{call})";
    }

    private static string SourceOf(Type type) =>
        Arity().Replace(type.ToString(), "").Replace('+', '.').Replace('[', '<').Replace(']', '>').Replace("<>", "[]");

    [GeneratedRegex(@"`\d+")]
    private static partial Regex Arity();
}
