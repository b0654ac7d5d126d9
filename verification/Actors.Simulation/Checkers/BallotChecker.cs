using Actors.Protocol.Register;

namespace Actors.Simulation.Checkers;

/// <summary>A classic ballot belongs to one attempt, and carries one value, permanently.</summary>
/// <remarks>The second rests on the first, and needs much more luck to break: both users of a ballot must get a quorum of promises, the
/// second one from acceptors that have missed the first one's value.</remarks>
internal sealed class BallotChecker
{
    private readonly Dictionary<(RegisterKey, Ballot), object?> _senders = [];
    private readonly Dictionary<(RegisterKey, Ballot), Proposal> _values = [];

    /// <summary>A proposer sends a message.</summary>
    /// <param name="sender">Stands for the attempt.</param>
    /// <param name="key">The register.</param>
    /// <param name="message">The message.</param>
    public string? OnSent(object? sender, RegisterKey key, AcceptorMessage message) =>
        message switch
        {
            Prepare { Ballot: var ballot } when !_senders.TryAdd((key, ballot), sender) && _senders[(key, ballot)] != sender =>
                $"ballot {ballot} of {key} was used by another attempt before",
            Accept { Ballot: { IsFast: false } ballot, Proposal: var proposal }
                when !_values.TryAdd((key, ballot), proposal) && _values[(key, ballot)] != proposal =>
                $"ballot {ballot} of {key} carried {Name.Of(_values[(key, ballot)])} and then {Name.Of(proposal)}",
            _ => null,
        };
}
