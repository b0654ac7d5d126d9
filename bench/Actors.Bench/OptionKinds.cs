using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;

namespace Actors.Bench;

/// <summary>The kinds of options that this program has.</summary>
internal static class OptionKinds
{
    /// <summary>An option that takes some of several names, all by default.</summary>
    public static Option<string[]> Names(
        string name,
        string help,
        string description,
        IReadOnlyList<string> names,
        ArgumentArity? arity = null
    )
    {
        var option = new Option<string[]>(name)
        {
            Description = $"{description} [default: all]",
            HelpName = string.Join('|', names),
            Arity = arity ?? ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        option.AcceptOnlyFromAmong([.. names]);
        return option;
    }

    /// <summary>An option that takes a whole number from 1.</summary>
    public static Option<int?> Count(string name, string description, string standard, int most) =>
        new(name)
        {
            Description = $"{description} [default: {standard}]",
            HelpName = "N",
            CustomParser = result => Within(result, 1, most) is { } number ? (int)number : null,
        };

    /// <summary>An option that takes a time of up to an hour.</summary>
    public static Option<double?> Seconds(string name, string description, string standard) =>
        new(name)
        {
            Description = $"{description} [default: {standard}]",
            HelpName = "SECONDS",
            CustomParser = result => Within(result, 1, 3600),
        };

    public static string[] NamesOf<T>()
        where T : struct, Enum => [.. Enum.GetNames<T>().Select(name => name.ToLowerInvariant())];

    public static T[] Chosen<T>(string[]? names)
        where T : struct, Enum =>
        names is [_, ..] ? [.. names.Select(name => Enum.Parse<T>(name, ignoreCase: true)).Distinct()] : Enum.GetValues<T>();

    private static double? Within(ArgumentResult result, double least, double most)
    {
        var text = result.Tokens[0].Value;
        if (double.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
            return number;
        result.AddError($"'{text}' is no number from {least} to {most}.");
        return null;
    }
}
