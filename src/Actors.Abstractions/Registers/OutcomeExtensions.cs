using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors;

/// <summary>From named results to exceptions.</summary>
public static class OutcomeExtensions
{
    /// <summary>The winner of a register, null if it was undecided.</summary>
    /// <param name="outcome">What an operation on the register ended with.</param>
    /// <param name="key">The register.</param>
    /// <exception cref="NoQuorumException">Too few acceptors answered.</exception>
    /// <exception cref="UnknownOutcomeException">No answer before the deadline.</exception>
    public static Proposal? Winner(this Outcome outcome, RegisterKey key) =>
        outcome.Kind switch
        {
            OutcomeKind.Decided => outcome.Proposal!,
            OutcomeKind.Undecided => null,
            OutcomeKind.NoQuorum when outcome.LacksRoom => throw ClusterRoom.Refusal(outcome.Missing!),
            OutcomeKind.NoQuorum => throw new NoQuorumException(
                $"Register '{key}': too few nodes answered. {outcome.Missing ?? $"{outcome.Answered} acceptors did."}",
                "Try again with the same proposal id when more nodes are up."
            ),
            _ when outcome.IsOverloaded => throw UnknownOutcomeException.Overloaded($"Register '{key}'"),
            _ => throw new UnknownOutcomeException(
                $"Register '{key}': no decision before the deadline, after {outcome.Rounds} classic rounds."
                    + (outcome.Missing is { } missing ? $" {missing}" : ""),
                "The proposal may still win: retry with the same proposal id."
            ),
        };
}
