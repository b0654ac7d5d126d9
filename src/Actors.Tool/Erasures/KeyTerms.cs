using System.Globalization;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>How much of a grain's key a <see cref="KeyTerm"/> is.</summary>
internal enum KeyReach
{
    /// <summary>The whole key.</summary>
    Key,

    /// <summary>The whole key, or what stands between separators.</summary>
    Part,

    /// <summary>The beginning, with its separator.</summary>
    Prefix,
}

/// <summary>A key or a piece of keys, as a person types it.</summary>
internal sealed record KeyTerm(KeyReach Reach, string Text)
{
    public bool IsNumber => GrainKeys.OfNumber(Text) is not null;

    /// <summary>As on a command line.</summary>
    public string[] Words => [$"--{$"{Reach}".ToLowerInvariant()}", Text];
}

/// <summary>A term that occurs in a stored key.</summary>
/// <param name="Typed">What the operator has asked for.</param>
/// <param name="Needed">The term that selects the stored key: the same, or a part in place of a key.</param>
/// <param name="IsCertain">False if only the class could tell: <c>cart/42</c> has the text 42, or the number 66.</param>
internal readonly record struct KeyMatch(KeyTerm Typed, KeyTerm Needed, bool IsCertain);

/// <summary>Finds terms in stored keys and names, in each form that Orleans or an application may give a number or a GUID.</summary>
internal sealed class KeyTerms(IReadOnlyCollection<KeyTerm> terms)
{
    private readonly ILookup<string, KeyTerm> _byForm = terms
        .SelectMany(term => FormsOf(term.Text).Union(CapitalFormsOf(term.Text)), (term, form) => (term, form))
        .ToLookup(each => each.form, each => each.term);

    private readonly int _lengthMax = terms.SelectMany(term => FormsOf(term.Text)).Select(form => form.Length).Append(0).Max();

    public IReadOnlyCollection<KeyTerm> All => terms;

    /// <summary>Whether a character ends a part of a key: all but letters, their marks, and digits.</summary>
    public static bool IsSeparator(char c) =>
        !char.IsLetterOrDigit(c)
        && char.GetUnicodeCategory(c)
            is not (UnicodeCategory.Surrogate or UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark);

    /// <summary>The keys that a typed key may have in a class.</summary>
    public static IEnumerable<string> FormsOf(string key, GrainKeyKind kind) => FormsOf(key).Where(form => Means(key, form, kind) == true);

    /// <summary>Looks up each run of whole parts, so the time does not grow with the number of terms.</summary>
    /// <param name="kind">How the class writes the key up to a plus; null if that is not known.</param>
    public IEnumerable<KeyMatch> FindIn(string key, GrainKeyKind? kind)
    {
        var firstEnd = GrainKeys.Split(key).First.Length;
        for (var start = 0; start < key.Length; start++)
        {
            if (start > 0 && !IsSeparator(key[start - 1]))
                continue;
            for (var end = start + 1; end <= Math.Min(key.Length, start + _lengthMax); end++)
            {
                var endsPart = end == key.Length || IsSeparator(key[end]);
                if (!endsPart && !IsSeparator(key[end - 1]))
                    continue;
                var form = key[start..end];
                foreach (var term in _byForm[form])
                {
                    var means = Means(term.Text, form, start == 0 && end >= firstEnd ? kind : GrainKeyKind.Text);
                    if (means == false || !(term.Reach is KeyReach.Prefix ? start == 0 : endsPart))
                        continue;
                    var isPart = term.Reach is KeyReach.Key && form.Length < key.Length;
                    yield return new(term, isPart ? term with { Reach = KeyReach.Part } : term, IsCertain: means == true);
                }
            }
        }
    }

    private static IEnumerable<string> FormsOf(string key) =>
        new[] { key, GrainKeys.OfNumber(key), GrainKeys.OfGuid(key), Guid.TryParse(key, out var guid) ? $"{guid}" : null }
            .OfType<string>()
            .Distinct();

    private static IEnumerable<string> CapitalFormsOf(string key) =>
        Guid.TryParse(key, out _) ? FormsOf(key).Select(form => form.ToUpperInvariant()) : [];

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
}
