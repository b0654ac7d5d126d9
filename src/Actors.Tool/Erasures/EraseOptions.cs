using System.CommandLine;

namespace Actors.Tool;

/// <summary>Gives <c>erase</c> the argument and the options that select grains.</summary>
internal sealed class EraseOptions
{
    private readonly Argument<string[]> _ids = GrainNames.SomeGrains();

    private readonly Option<string[]> _types = Repeated(
        "--type",
        "TYPE",
        "The grain type in which --key, --part and --prefix erase. Default: --key erases in all types, and the others only list."
    );

    private readonly Dictionary<KeyReach, Option<string[]>> _terms = new()
    {
        [KeyReach.Key] = Repeated(
            "--key",
            "KEY",
            "Erase the grains with this key: a text, a decimal number or a GUID. If several types have numbers as keys, a number needs "
                + "--type."
        ),
        [KeyReach.Part] = Repeated(
            "--part",
            "KEY",
            "Erase the grains of --type whose key is or contains this one between separators, as ada in ada+eu or 2027/ada."
        ),
        [KeyReach.Prefix] = Repeated(
            "--prefix",
            "TEXT",
            "Erase the grains of --type whose key begins with this text, which ends with its separator, as the tenant in 'acme|'."
        ),
    };

    public EraseOptions(ToolCommand command)
    {
        command.Add(_ids);
        foreach (var option in _terms.Values.Append(_types))
            command.Add(option);
    }

    /// <exception cref="UsageException">They select nothing, or would select other customers.</exception>
    public (string[] Ids, KeyTerms Terms, HashSet<string> Types) Read(ParseResult parsed)
    {
        var (ids, types) = (parsed.GetValue(_ids) ?? [], parsed.GetValue(_types) ?? []);
        var terms = _terms.SelectMany(each => parsed.GetValue(each.Value) ?? [], (each, text) => new KeyTerm(each.Key, text)).ToHashSet();
        if (ids.Length + terms.Count == 0 || terms.Any(term => string.IsNullOrWhiteSpace(term.Text)))
            throw new UsageException("Name a grain or a key that is not empty, as in: erase cart/ada, or erase --key ada.");
        if (terms.Count == 0 && types.Length > 0)
            throw new UsageException("--type needs --key, --part or --prefix. An id has its own type.");
        if (terms.Any(term => term.Reach is KeyReach.Prefix && !KeyTerms.IsSeparator(term.Text[^1])))
            throw new UsageException("End --prefix with its separator, as in 'acme|' or 'acme/'. 'acme' would also select 'acme2'.");
        return ([.. ids.Distinct()], new(terms), [.. types]);
    }

    private static Option<string[]> Repeated(string name, string value, string description) =>
        new(name) { Description = $"{description} Can be repeated.", HelpName = value };
}
