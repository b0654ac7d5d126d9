using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>Something in a cluster that needs the attention of a person. No text has the value of a setting or the content of a
/// state.</summary>
public sealed record ClusterProblem
{
    /// <summary>Its kind, such as <c>certificate-expiring</c>. Names never change; later versions may add some.</summary>
    public required string Name { get; init; }

    /// <summary>What is affected, such as a node, a stream or the state of a grain. A list has each name and subject once.</summary>
    public required string Subject { get; init; }

    /// <summary>When it began, to the second. If that is not known, when a silo first saw it.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>The names of the nodes and guests that have or see it; none for a problem of the cluster as a whole.</summary>
    public required IReadOnlyList<string> Silos { get; init; }

    /// <summary>What is wrong, for people.</summary>
    public required string Detail { get; init; }

    /// <summary>What to do, for people.</summary>
    public required string Remedy { get; init; }

    /// <summary>Whether it is only worth knowing. A notice fails no check and raises no alert.</summary>
    public bool IsNotice { get; init; }

    /// <summary>Since when and where, for people.</summary>
    internal string Place =>
        FormattableString.Invariant($"since {Since.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC")
        + (Silos.Count == 0 || Silos.SequenceEqual([Subject]) ? "" : $", on {string.Join(", ", Silos.Take(5))}")
        + (Silos.Count > 5 ? $" and {Silos.Count - 5} more" : "");
}

/// <summary>The problems of a cluster, without the rest of its status.</summary>
/// <param name="Problems">See <see cref="ClusterStatus.Problems"/>.</param>
/// <param name="MoreProblems">See <see cref="ClusterStatus.MoreProblems"/>.</param>
internal sealed record ProblemList(IReadOnlyList<ClusterProblem> Problems, IReadOnlyDictionary<string, int> MoreProblems)
{
    /// <summary>Whether there is a problem that is no notice.</summary>
    [JsonIgnore]
    public bool NeedsAttention => Problems.Any(problem => !problem.IsNotice);

    /// <summary>For people, as in "12 problems, 1 notice".</summary>
    [JsonIgnore]
    public string Summary =>
        (Count(notices: false) is > 0 and var problems ? Of(problems, "problem") : "No problems")
        + (Count(notices: true) is > 0 and var notices ? $", {Of(notices, "notice")}" : "");

    /// <summary>How many there are of a name, listed or not.</summary>
    public int CountOf(string name) => Problems.Count(problem => problem.Name == name) + MoreProblems.GetValueOrDefault(name);

    private int Count(bool notices) =>
        Problems.Where(problem => problem.IsNotice == notices).Select(problem => problem.Name).Distinct().Sum(CountOf);

    private static string Of(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";
}
