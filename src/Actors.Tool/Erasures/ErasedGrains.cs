using System.Globalization;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The grains that an erasure means: some ids, and the grains of any type that have some keys.</summary>
/// <param name="ids">As Orleans writes them.</param>
/// <param name="keys">As a person types them.</param>
/// <param name="classes">Tell how a type writes its keys.</param>
internal sealed class ErasedGrains(IReadOnlySet<string> ids, IReadOnlySet<string> keys, IReadOnlyList<GrainClass> classes)
{
    /// <summary>The typed keys by each form that Orleans may give them.</summary>
    private readonly ILookup<string, string> _typed = keys.SelectMany(FormsOf, (key, form) => (key, form))
        .ToLookup(each => each.form, each => each.key);

    public IReadOnlySet<string> Ids => ids;

    public IReadOnlySet<string> Keys => keys;

    /// <summary>The grains that may be active without any stored trace: the ids, and a grain for each key in each running class.</summary>
    public IEnumerable<string> Possible =>
        ids.Union(
            from grainClass in classes
            where !grainClass.Type.Contains('`')
            from key in keys
            from form in FormsOf(key)
            where Means(key, form, grainClass.Key) == true
            select $"{grainClass.Type}/{form}"
        );

    /// <summary>The same classes, and only these grains.</summary>
    public ErasedGrains Only(IEnumerable<string> grains) => new(grains.ToHashSet(), new HashSet<string>(), classes);

    public GrainClass? ClassOf(string grain) => GrainClass.Of(grain, classes);

    /// <summary>Whether a stored id is meant. Null if only its class could tell: <c>cart/42</c> has the text 42, or the number
    /// 66.</summary>
    public bool? Has(string grain)
    {
        if (ids.Contains(grain))
            return true;
        var form = keys.Count == 0 ? "" : KeyOf(grain);
        var answers = _typed[form].Select(key => Means(key, form, ClassOf(grain)?.Key)).ToList();
        return answers.Contains(true) ? true
            : answers.Contains(null) ? null
            : false;
    }

    /// <summary>Whether an id is that of a typed key.</summary>
    public bool HasKey(string grain, string key) => FormsOf(key).Contains(KeyOf(grain));

    /// <summary>The keys of the streams that are named after one of some grains, as those of implicit subscriptions are. A stream has a
    /// number in decimal.</summary>
    public HashSet<string> StreamKeysOf(IEnumerable<string> grains) =>
        [
            .. keys,
            .. from grain in grains
            let key = KeyOf(grain)
            from form in (string?[])
                [
                    ClassOf(grain)?.Key is GrainKeyKind.Number && long.TryParse(key, NumberStyles.HexNumber, null, out var number)
                        ? number.ToString(CultureInfo.InvariantCulture)
                        : key,
                    Guid.TryParse(key, out var guid) ? $"{guid}" : null,
                ]
            where form is not null
            select form,
        ];

    private static IEnumerable<string> FormsOf(string key) =>
        new[] { key, GrainKeys.OfNumber(key), GrainKeys.OfGuid(key), Guid.TryParse(key, out var guid) ? $"{guid}" : null }
            .OfType<string>()
            .Distinct();

    private static bool? Means(string key, string form, GrainKeyKind? kind) =>
        kind switch
        {
            GrainKeyKind.Number => form == GrainKeys.OfNumber(key),
            GrainKeyKind.Guid => form == GrainKeys.OfGuid(key),
            _ when GrainKeys.OfGuid(key) is not null => true,
            GrainKeyKind.Text => form == key,
            _ when GrainKeys.OfNumber(key) is { } number => number == key ? true : null,
            _ => GrainKeys.OfHexadecimal(key) == key ? null : true,
        };

    /// <summary>A type ends after its class's name, after its type arguments, or else at the first slash.</summary>
    private string KeyOf(string grain)
    {
        var slash = grain.IndexOf('/', ClassOf(grain)?.Type.Length ?? 0);
        var isGeneric = slash > 0 && grain.AsSpan(0, slash).Contains('[');
        return grain[(isGeneric && grain.IndexOf("]/", StringComparison.Ordinal) is > 0 and var end ? end + 2 : slash + 1)..];
    }
}
