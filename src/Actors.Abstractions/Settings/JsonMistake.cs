using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;

namespace Actors.Settings;

/// <summary>Says what is wrong with JSON that a person has written: in which line, in which field, and what may stand there. The
/// framework's own texts name types of .NET.</summary>
internal static partial class JsonMistake
{
    private const string NoJson =
        "this is not valid JSON. Put names and texts in \"straight quotes\", put a comma only between two items, and close every "
        + "bracket.";

    /// <summary>A whole sentence that begins with the line.</summary>
    /// <param name="mistake">What the serializer has thrown.</param>
    /// <param name="expected">What the JSON describes; null if it may be any JSON.</param>
    /// <param name="json">How it was read.</param>
    public static string Of(JsonException mistake, Type? expected, JsonSerializerOptions json)
    {
        var line = $"Line {mistake.LineNumber + 1 ?? 1}";
        // What the reader itself has refused is within.
        return expected is null || mistake.InnerException is JsonException
            ? $"{line}, byte {mistake.BytePositionInLine + 1 ?? 1}: {NoJson}"
            : $"{line}: {ProblemAt(mistake, json.GetTypeInfo(expected))}";
    }

    /// <summary>What may stand where a type is expected.</summary>
    public static string Allowed(Type expected, JsonSerializerOptions json) => Allowed(json.GetTypeInfo(expected));

    private static string ProblemAt(JsonException mistake, JsonTypeInfo here)
    {
        var path = mistake.Path?.TrimStart('$').TrimStart('.') ?? "";
        foreach (Match step in Steps().Matches(path))
        {
            var type = step.Groups["name"] is { Success: true, Value: var name } ? FieldOf(here, name)?.PropertyType : here.ElementType;
            if (type is null)
                return $"{path} is unknown. {FieldsOf(here)}.";
            here = here.Options.GetTypeInfo(type);
        }
        return mistake.Message.StartsWith("Duplicate", StringComparison.Ordinal)
            ? $"{path} occurs twice."
            : $"{(path.Length > 0 ? path : "the JSON")} must be {Allowed(here)}.";
    }

    private static JsonPropertyInfo? FieldOf(JsonTypeInfo type, string name) =>
        type.Properties.FirstOrDefault(field => field.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private static string Allowed(JsonTypeInfo info)
    {
        var type = Nullable.GetUnderlyingType(info.Type) ?? info.Type;
        return type.IsEnum ? $"one of {string.Join(", ", Enum.GetNames(type).Select(JsonNamingPolicy.CamelCase.ConvertName))}"
            : type == typeof(string) ? "a text in quotes, in valid Unicode"
            : type == typeof(bool) ? "true or false"
            : type == typeof(int) ? $"a whole number of at most {int.MaxValue}"
            : type == typeof(long) ? $"a whole number of at most {long.MaxValue}"
            : info.Kind == JsonTypeInfoKind.Enumerable ? $"a list in [], and each item {Allowed(info.ElementType!, info.Options)}"
            : info.Kind == JsonTypeInfoKind.Object ? $"an object in {{}}. {FieldsOf(info)}"
            : "a number";
    }

    private static string FieldsOf(JsonTypeInfo type)
    {
        var needed = string.Join(", ", type.Properties.Where(field => field.IsRequired).Select(field => field.Name));
        return $"Its fields are {string.Join(", ", type.Properties.Select(field => field.Name))}"
            + (needed.Length > 0 ? $". Required: {needed}" : "");
    }

    [GeneratedRegex(@"\[\d+\]|\['(?<name>.*?)'\]|(?<name>[^.\[]+)")]
    private static partial Regex Steps();
}
