using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;
using Actors.Testing.Histories;

namespace Actors.Simulation.Worlds;

/// <summary>Watches a world with all the checkers at once. It leaves slots that may be purged and decided anew to the
/// <see cref="Purges.Ledger"/>.</summary>
/// <param name="registers">The right quorums of what callers ask for.</param>
/// <param name="clustering">Those of the registers of identity and of the membership table.</param>
/// <param name="trimming">What may be forgotten.</param>
/// <param name="changes">Whose stores vote.</param>
/// <param name="report">Takes the checker and what it has found.</param>
internal sealed class Monitor(
    QuorumSystem registers,
    QuorumSystem clustering,
    Trimming trimming,
    Changes changes,
    Action<string, string> report
)
{
    private readonly AgreementChecker _ofRegisters = new(registers),
        _ofClustering = new(clustering);
    private readonly ValidityChecker _validity = new();
    private readonly WinnerChecker _winner = new();
    private readonly PromiseChecker _promise = new();
    private readonly BallotChecker _ballot = new();
    private readonly List<HistoryEntry> _history = [];
    private readonly Dictionary<Proposal, Proposal> _byDigest = [];

    public void OnProposed(RegisterKey key, Proposal proposal)
    {
        _validity.OnProposed(key, proposal);
        if (ValueDigest.Replaces(proposal, Acceptor.DigestFrom))
            _byDigest[ValueDigest.Of(proposal)] = proposal;
    }

    public void OnSent(object? sender, RegisterMessage message)
    {
        if (!PurgeList.Covers(message.Key))
            Note("Ballot", _ballot.OnSent(sender, message.Key, message.Message));
    }

    /// <summary>An acceptor sends a reply to a request of an epoch, while its disk holds <paramref name="durable"/>.</summary>
    public void OnReply(SimulatedNode node, long epoch, RegisterMessage message, AcceptorReply reply, AcceptorState durable)
    {
        if (PurgeList.Covers(message.Key))
            return;
        if (reply is Report { Accepted: { } shown } digest && ValueDigest.Is(shown.Proposal))
            reply = digest with { Accepted = shown with { Proposal = _byDigest[shown.Proposal] } };
        var acceptor = changes.AcceptorsOf(node, epoch, message.Key);
        if (!changes.MayAnswer(node, epoch, message.Key, reply))
            Note("Inheritance", $"{node.Name} has not inherited what its store must know, and yet its acceptor of {message.Key} answers");
        Note("Durability", DurabilityChecker.OnReply(message.Key, message.Message, reply, durable));
        Note("Promise", _promise.OnReply(acceptor, message.Key, message.Message, reply));
        var accepted = reply is Accepted && message.Message is Accept accept ? new AcceptedPair(accept.Ballot, accept.Proposal) : null;
        if (!changes.Any && accepted is not null)
            Note("Agreement", AgreementOn(message.Key).OnAccepted(acceptor, message.Key, accepted.Ballot, accepted.Proposal));
        else if (changes.Any && changes.OnShown(node, epoch, message.Key, accepted ?? PairOf(reply)))
            Note("Agreement", _ofRegisters.OnLearned(message.Key, (accepted ?? PairOf(reply))!.Proposal));
    }

    /// <summary>An acceptor shows its vote for the last slot that it holds of a log.</summary>
    public void OnLastVote(SimulatedNode node, long epoch, RegisterKey key, AcceptedPair vote, AcceptorState durable)
    {
        Note("Durability", DurabilityChecker.OnReply(key, new Read(), new Report(vote.Ballot, vote), durable));
        if (changes.Any && changes.OnShown(node, epoch, key, vote))
            Note("Agreement", _ofRegisters.OnLearned(key, vote.Proposal));
    }

    /// <summary>A node that has forgotten something answers these messages.</summary>
    public void OnForgetfulVote(string node, IReadOnlyList<RegisterMessage> messages) =>
        Note("Amnesia", $"{node} has forgotten, and yet its acceptor of {messages[0].Key} answers");

    public void OnLearned(RegisterKey key, Proposal proposal)
    {
        if (PurgeList.Covers(key))
            return;
        if (proposal == TrimmedSlot.Proposal)
        {
            Note("Trimming", trimming.IsTrimmed(key) ? null : $"{key} is said to be forgotten, and no caller has trimmed it");
            return;
        }
        trimming.OnLearned(key);
        Note("Agreement", AgreementOn(key).OnLearned(key, proposal) ?? changes.OnLearned(key, proposal));
        Note("Validity", _validity.OnLearned(key, proposal));
    }

    /// <summary>A call has ended, or will never.</summary>
    public void OnCall(HistoryEntry call, bool won)
    {
        var isTrimmed = call.Holds == TrimmedSlot.Proposal;
        // It may have taken effect, before the slot was forgotten: that is all that it was told.
        _history.Add(isTrimmed ? call with { Outcome = null } : call);
        if (call.Holds is not { } holds)
            return;
        OnLearned(call.Key, holds);
        if (isTrimmed)
            return;
        if (call.Own is { } own)
            Note("Winner", _winner.OnTold(call.Key, own, won, holds));
    }

    public void OnNoQuorum(QuorumChecker checker, string call, int asked, int[] acceptors, int quorum, TimeSpan began) =>
        Note("Quorum", checker.OnNoQuorum(call, asked, acceptors, quorum, began));

    public void OnEnd()
    {
        var history = new HistoryChecker(Name.Of);
        foreach (var call in _history)
            history.Add(call);
        foreach (var anomaly in history.Check())
            Note("Linearizability", anomaly.Message);
    }

    public void OnConverged(string call, Outcome? outcome, TimeSpan within) =>
        Note("Convergence", ConvergenceChecker.Check(call, outcome, within));

    private static AcceptedPair? PairOf(AcceptorReply reply) =>
        reply switch
        {
            Promise promise => promise.Accepted,
            Nack nack => nack.Pair,
            Report report => report.Accepted,
            _ => null,
        };

    private AgreementChecker AgreementOn(RegisterKey key) =>
        !changes.Any && (StartHost.IsOfSetup(key) || SimulatedSilo.IsOfTable(key)) ? _ofClustering : _ofRegisters;

    private void Note(string checker, string? problem)
    {
        if (problem is not null)
            report(checker, problem);
    }
}
