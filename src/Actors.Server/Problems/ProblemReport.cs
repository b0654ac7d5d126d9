using System.Globalization;
using System.Text;
using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Problems;

/// <summary>The problems of one silo or of many, in a bounded size.</summary>
/// <param name="Listed">The oldest ones of each name, so that no kind of problem pushes another one out.</param>
/// <param name="Rest">By name, the hashes of the other subjects: a problem that many silos see counts once.</param>
internal sealed record ProblemReport(IReadOnlyList<ClusterProblem> Listed, IReadOnlyDictionary<string, uint[]> Rest)
{
    /// <summary>How many of each name are listed.</summary>
    public const int ListedMax = 10;

    private const int RestMax = 10_000,
        TextMax = 1000;

    /// <summary>The same for operators.</summary>
    public ProblemList ToList() => new(Listed, Rest.ToDictionary(rest => rest.Key, rest => rest.Value.Length));

    public static ProblemReport Of(params IEnumerable<ClusterProblem> problems) =>
        Join([new([.. problems], new Dictionary<string, uint[]>())]);

    /// <summary>The result does not depend on the order of the reports, so all nodes make the same one.</summary>
    public static ProblemReport Join(IReadOnlyCollection<ProblemReport> reports)
    {
        var (listed, rest) = (new List<ClusterProblem>(), new SortedDictionary<string, uint[]>(StringComparer.Ordinal));
        var hashes = reports.SelectMany(report => report.Rest).ToLookup(named => named.Key, named => named.Value);
        var all = reports.SelectMany(report => report.Listed).GroupBy(problem => (problem.Name, problem.Subject)).Select(OneOf);
        var ordered = all.OrderBy(problem => problem.IsNotice)
            .ThenBy(problem => ProblemOrder.RankOf(problem.Name))
            .ThenBy(problem => problem.Name, StringComparer.Ordinal)
            .ThenBy(problem => problem.Since)
            .ThenBy(problem => problem.Subject, StringComparer.Ordinal);
        foreach (var named in ordered.GroupBy(problem => problem.Name))
        {
            listed.AddRange(named.Take(ListedMax));
            var others = named.Select(HashOf).Concat(hashes[named.Key].SelectMany(some => some));
            if (others.Except(named.Take(ListedMax).Select(HashOf)).Take(RestMax).ToArray() is { Length: > 0 } more)
                rest[named.Key] = more;
        }
        return new(listed, rest);
    }

    /// <summary>A finding as the list has it: each text is one line of a bounded length.</summary>
    /// <param name="finding">Its texts may come from the application.</param>
    /// <param name="since">Counts if the finding has no time.</param>
    /// <param name="silos">Where it is.</param>
    public static ClusterProblem ProblemOf(Finding finding, DateTimeOffset since, params IReadOnlyList<string> silos) =>
        new()
        {
            Name = finding.Kind,
            Subject = LineOf(finding.Subject),
            Since = DateTimeOffset.FromUnixTimeSeconds((finding.Since ?? since).ToUnixTimeSeconds()),
            Silos = [.. finding.Silos ?? silos],
            Detail = LineOf(finding.Detail),
            Remedy = RemedyOf(finding.Remedy),
            IsNotice = ProblemNames.IsNotice(finding.Kind),
        };

    private static ClusterProblem OneOf(IEnumerable<ClusterProblem> same) =>
        same.OrderBy(problem => problem.Since).ThenBy(problem => problem.Detail, StringComparer.Ordinal).First() with
        {
            Silos = [.. same.SelectMany(problem => problem.Silos).Distinct().Order(StringComparer.Ordinal)],
        };

    private static uint HashOf(ClusterProblem problem) => StableHash.ComputeHash(problem.Subject);

    /// <summary>A part of a command would be another command.</summary>
    private static string RemedyOf(string remedy) =>
        remedy.Length > TextMax && ShellText.Split(remedy) is (var advice, not null)
            ? $"{LineOf(advice)} (the command is too long for this list)"
            : LineOf(remedy);

    /// <summary>A text that is cut ends with its hash, so that different subjects stay different.</summary>
    private static string LineOf(string text)
    {
        var line = string.Concat(
            text.EnumerateRunes().Take(TextMax).Select(rune => Rune.IsControl(rune) ? $"\\u{rune.Value:x4}" : rune.ToString())
        );
        return text.EnumerateRunes().Skip(TextMax).Any()
            ? string.Create(CultureInfo.InvariantCulture, $"{line}… ({StableHash.ComputeHash(text):x8})")
            : line;
    }
}
