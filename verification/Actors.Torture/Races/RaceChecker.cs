using Actors.Protocol.Register;

namespace Actors.Torture.Races;

/// <summary>Checks the answers to the callers of one register.</summary>
internal static class RaceChecker
{
    /// <summary>Checks the answers to a race, and returns all problems.</summary>
    /// <param name="proposals">The proposal of each caller.</param>
    /// <param name="outcomes">The answer to each caller.</param>
    public static IReadOnlyList<string> CheckRace(IReadOnlyList<Proposal> proposals, IReadOnlyList<Outcome> outcomes)
    {
        var problems = new List<string>();
        var told = outcomes.Select(outcome => outcome.Proposal).OfType<Proposal>().Distinct().ToList();
        if (told.Count > 1)
            problems.Add($"the callers learned {told.Count} different values");
        if (told.Except(proposals).Any())
            problems.Add("a caller learned a value that no caller proposed");
        var winners = proposals.Zip(outcomes).Count(pair => pair.First.Id == pair.Second.Proposal?.Id);
        if (winners > 1)
            problems.Add($"{winners} callers were told that they won");
        if (outcomes.Any(outcome => outcome.Kind == OutcomeKind.Undecided))
            problems.Add("a proposal was answered with 'undecided'");
        if (winners == 0 && outcomes.All(outcome => outcome.Kind == OutcomeKind.Decided))
            problems.Add("no caller was told that it won");
        return problems;
    }

    /// <summary>Checks a read after the race, and returns all problems.</summary>
    /// <param name="proposals">The proposal of each caller.</param>
    /// <param name="winner">The proposal that the callers learned; null if none of them got an answer.</param>
    /// <param name="read">The answer to the read.</param>
    public static IReadOnlyList<string> CheckRead(IReadOnlyList<Proposal> proposals, Proposal? winner, Outcome read) =>
        read switch
        {
            { Kind: OutcomeKind.Undecided } when winner is not null => ["a later read says 'undecided'"],
            { Proposal: { } value } when winner is not null && value != winner => ["a later read says another value"],
            { Proposal: { } value } when !proposals.Contains(value) => ["a later read says a value that no caller proposed"],
            _ => [],
        };
}
