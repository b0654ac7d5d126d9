using System.CommandLine;
using System.CommandLine.Parsing;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The ids of grains as people type them, and as Orleans writes them.</summary>
internal static class GrainNames
{
    /// <summary>Explains why another id is offered.</summary>
    public const string Rules =
        "Orleans writes a grain type in lower case without 'Grain', a number in hexadecimal, and a GUID without hyphens.";

    private const string Help = $"{Rules} A number may begin with 0x, as in cart/0x42.";

    /// <summary>The argument that names one grain.</summary>
    public static Argument<string> Grain() =>
        new("GRAIN") { Description = $"The id of the grain: TYPE/KEY. {Help}", CustomParser = result => IdsOf(result)[0] };

    /// <summary>The argument that names any number of grains.</summary>
    public static Argument<string[]> SomeGrains() =>
        new("GRAIN")
        {
            Description = $"The ids of the grains: TYPE/KEY. {Help}",
            Arity = ArgumentArity.ZeroOrMore,
            CustomParser = IdsOf,
        };

    /// <summary>The argument that selects grains. Read it with <see cref="PrefixOf"/>.</summary>
    public static Argument<string> Grains() =>
        new("GRAINS")
        {
            Description = "A grain type, such as cart, or an id prefix, such as cart/eu-. Default: all grains.",
            DefaultValueFactory = _ => "",
        };

    public static string PrefixOf(string grains) => ((StateQuery)grains).Prefix;

    public static string TypeOf(string grain) => grain.Split('/')[0].TrimEnd('[');

    /// <summary>A type ends after its class's name, after its type arguments, or else at the first slash.</summary>
    public static string KeyOf(string grain, GrainClass? known)
    {
        var slash = grain.IndexOf('/', known?.Type.Length ?? 0);
        var isGeneric = slash > 0 && grain.AsSpan(0, slash).Contains('[');
        return grain[(isGeneric && grain.IndexOf("]/", StringComparison.Ordinal) is > 0 and var end ? end + 2 : slash + 1)..];
    }

    /// <summary>What else a person may mean by an id or a prefix.</summary>
    public static IEnumerable<string> Spellings(string typed) =>
        typed.Split('/', 2) is [var type, var key]
            ? GrainKeys
                .TypesLike(type)
                .SelectMany(_ => KeysLike(key), (left, right) => $"{left}/{right}")
                .Distinct()
                .Where(id => id != typed)
            : [];

    /// <summary>The id that Orleans gives a grain whose key is this decimal number; null if the key is none, or reads the same.</summary>
    public static string? AsNumber(string grain) =>
        grain.Split('/', 2) is [var type, var key] && GrainKeys.OfNumber(key) is { } other && other != key ? $"{type}/{other}" : null;

    private static string[] IdsOf(ArgumentResult result)
    {
        string[] ids = [.. result.Tokens.Select(token => token.Value)];
        foreach (var text in ids.Where(text => text.IndexOf('/') <= 0))
            result.AddError($"'{text}' is not a grain id: write TYPE/KEY, as in cart/ada. 'actors state list' shows ids.");
        return ids;
    }

    private static IEnumerable<string> KeysLike(string key) =>
        [key, GrainKeys.OfGuid(key) ?? GrainKeys.OfNumber(key) ?? GrainKeys.OfHexadecimal(key) ?? PaddedNames.Trim(key)];
}
