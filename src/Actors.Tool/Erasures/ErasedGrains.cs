using System.Globalization;
using Actors.GrainState.Storage;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The grains that an erasure means: some ids, and the grains whose keys match some terms.</summary>
/// <param name="ids">As Orleans writes them.</param>
/// <param name="terms">A part or a prefix selects grains only in the named types.</param>
/// <param name="types">The only types in which the terms select grains; empty for all.</param>
/// <param name="classes">Tell how a type writes its keys.</param>
internal sealed class ErasedGrains(IReadOnlySet<string> ids, KeyTerms terms, IReadOnlySet<string> types, IReadOnlyList<GrainClass> classes)
{
    public IReadOnlySet<string> Ids => ids;

    public KeyTerms Terms => terms;

    public IReadOnlySet<string> Types => types;

    /// <summary>The numbers that select grains in all types, because no type is named.</summary>
    public IReadOnlyList<KeyTerm> UntypedNumbers { get; } =
    [.. terms.All.Where(term => types.Count == 0 && term is { Reach: KeyReach.Key, IsNumber: true })];

    /// <summary>The types of the running classes with integer keys.</summary>
    public IEnumerable<string> NumberedClasses => classes.Where(each => each.Key is GrainKeyKind.Number).Select(each => each.Type);

    /// <summary>The grains that may be active without any stored trace: the ids, and a grain for each key in each running class.</summary>
    public IEnumerable<string> Possible =>
        ids.Union(
            from grainClass in classes
            where !grainClass.Type.Contains('`')
            from term in terms.All
            where term.Reach is not KeyReach.Prefix && Selects(term, grainClass.Type)
            from form in KeyTerms.FormsOf(term.Text, grainClass.Key)
            select $"{grainClass.Type}/{form}"
        );

    /// <summary>The same classes, and only these grains.</summary>
    public ErasedGrains Only(IEnumerable<string> grains) => new(grains.ToHashSet(), new([]), new HashSet<string>(), classes);

    /// <summary>The grains to erase after a search has found some. A number stays in the type in which it was found: a grain of another
    /// type may get the number at any time.</summary>
    public ErasedGrains Around(IReadOnlyCollection<string> found)
    {
        var numbered = found.Where(IsByNumber).Select(TypeOf).ToHashSet();
        return Only(Possible.Where(grain => !IsByNumber(grain) || numbered.Contains(TypeOf(grain))).Union(found));

        bool IsByNumber(string grain) => !ids.Contains(grain) && TermsOf(grain).Any(UntypedNumbers.Contains);
    }

    /// <summary>Whether the key of an application's grain is a number: in decimal, or in hexadecimal if no class tells otherwise.</summary>
    public bool HasNumberKey(string grain)
    {
        var known = ClassOf(grain);
        var key = GrainKeys.Split(GrainNames.KeyOf(grain, known)).First;
        var isHexadecimal = long.TryParse(key, NumberStyles.AllowHexSpecifier, null, out var number) && key == $"{number:X}";
        return !IsStreamList(grain) && (GrainKeys.OfNumber(key) is not null || (known is null && isHexadecimal));
    }

    public GrainClass? ClassOf(string grain) => GrainClass.Of(grain, classes);

    public bool HasClass(string type) => classes.Any(each => each.Type == type);

    /// <summary>Without type arguments.</summary>
    public string TypeOf(string grain) => ClassOf(grain)?.Type ?? grain.Split('/', '[')[0];

    /// <summary>Whether a stored id is meant; null if only its class could tell.</summary>
    public bool? Has(string grain) =>
        ids.Contains(grain) || TermsOf(grain).Any() ? true
        : MatchesOf(grain).Any(match => Selects(match, grain)) ? null
        : false;

    /// <summary>The terms that select a grain.</summary>
    public IEnumerable<KeyTerm> TermsOf(string grain) =>
        from match in MatchesOf(grain)
        where match.IsCertain && Selects(match, grain)
        select match.Typed;

    /// <summary>The terms in the key of a grain, whether they select it or not. The list of a stream is not the application's
    /// grain.</summary>
    public IEnumerable<KeyMatch> MatchesOf(string grain) =>
        terms.All.Count == 0 || IsStreamList(grain) ? [] : terms.FindIn(GrainNames.KeyOf(grain, ClassOf(grain)), ClassOf(grain)?.Key);

    /// <summary>The keys of the streams that are named after one of some grains, as those of implicit subscriptions are. A stream has a
    /// number in decimal.</summary>
    public HashSet<string> StreamKeysOf(IEnumerable<string> grains) =>
        [
            .. from term in terms.All where term.Reach is KeyReach.Key select term.Text,
            .. from grain in grains
            let key = GrainNames.KeyOf(grain, ClassOf(grain))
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

    private static bool IsStreamList(string grain) => grain.StartsWith(SubscriptionLists.ListType + "/", StringComparison.Ordinal);

    private bool Selects(KeyMatch match, string grain) => match.Needed == match.Typed && Selects(match.Typed, TypeOf(grain));

    private bool Selects(KeyTerm term, string type) => types.Contains(type) || (types.Count == 0 && term.Reach is KeyReach.Key);
}
