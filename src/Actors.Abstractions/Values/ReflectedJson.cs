using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Actors;

/// <summary>The framework's default options, also in an application that has switched their reflection off.</summary>
internal static class ReflectedJson
{
    public static JsonSerializerOptions Default { get; } = Reflecting(JsonSerializerOptions.Default);

    public static JsonSerializerOptions Web { get; } = Reflecting(JsonSerializerOptions.Web);

    private static JsonSerializerOptions Reflecting(JsonSerializerOptions options)
    {
        if (JsonSerializer.IsReflectionEnabledByDefault)
            return options;
        var copy = new JsonSerializerOptions(options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
        copy.MakeReadOnly();
        return copy;
    }
}
