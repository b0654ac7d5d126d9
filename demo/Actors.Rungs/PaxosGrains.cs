using System.Diagnostics;
using Actors.Protocol.Register;
using Orleans.Concurrency;

namespace Actors.Rungs;

/// <summary>
/// Rung four: Paxos (Lamport, <i>Paxos Made Simple</i>, section 2), in a file to read from top to bottom. A variable takes one value,
/// permanently, whichever silos and calls fail. Its acceptors remember, its proposer numbers the attempts, and the variable itself, whose
/// string key is its name, has a majority of the acceptors choose.
/// <code>
/// var outcome = new PaxosRegisters(grains).WriteOnce&lt;OrderState&gt;("orders/17/outcome");
/// </code>
/// </summary>
/// <remarks>
/// Orleans may run two activations of any of these grains, for example until all silos know that one is dead. Two guarantees of the grain
/// storage make that harmless. A write that has succeeded is never lost. And a write succeeds only if the record is still the one that this
/// activation last read or wrote: that is what its ETag is for.
/// </remarks>
[Alias("actors.rungs.write-once")]
internal interface IPaxosGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="IRegisters.ProposeAsync"/>
    [Alias("propose")]
    Task<Outcome> ProposeAsync(Proposal proposal);

    /// <inheritdoc cref="IRegisters.ReadAsync"/>
    [Alias("read")]
    Task<Outcome> ReadAsync();
}

/// <summary>One of the three acceptors of a variable; the string key is its number, a slash, and the variable's key.</summary>
[Alias("actors.rungs.acceptor")]
internal interface IPaxosAcceptorGrain : IGrainWithStringKey
{
    /// <summary>Answers a prepare request (phase 1b), an accept request (phase 2b), or the news of a decision.</summary>
    [Alias("handle")]
    Task<AcceptorReply> HandleAsync(AcceptorMessage message);
}

/// <summary>Begins with nothing promised and nothing accepted: the state without a record. It is not reentrant, so no message is answered
/// while the state of another is being written.</summary>
[GrainType("rungs-acceptor")]
internal sealed class PaxosAcceptorGrain([PersistentState("acceptor", PaxosRegisters.Storage)] IPersistentState<AcceptorState> storage)
    : Grain,
        IPaxosAcceptorGrain
{
    private bool _isStored;

    public async Task<AcceptorReply> HandleAsync(AcceptorMessage message)
    {
        // After a failed write, memory has the new state, but the storage may have the old one, or that of another activation. An answer
        // from memory could be a promise that the next activation breaks. The first message reads too: an activation that Orleans has moved
        // from another silo brings its memory along.
        if (!_isStored)
            await storage.ReadStateAsync();
        _isStored = false;

        // The paper's rules P1a, 1b and 2b, with the reason for each guard. The product and its simulation run the same method.
        var step = Acceptor.Handle(storage.State, message);

        // Stored before it is answered. Otherwise the proposer could count a vote that a crash takes back, and a second value could win.
        // If another activation has written since the last read, the ETag makes this write fail, and the proposer gets no answer.
        if (step.Next is { } next)
        {
            storage.State = next;
            await storage.WriteStateAsync();
        }
        _isStored = true;

        // A reply without a write needs no ETag: it repeats a promise, a vote or a refusal that was stored, and these stay true.
        return step.Reply;
    }
}

/// <summary>Numbers the attempts to decide one variable, whose key is also its own.</summary>
[Alias("actors.rungs.proposer")]
internal interface IPaxosProposerGrain : IGrainWithStringKey
{
    /// <summary>The request that begins a round (phase 1a). Its ballot was never used before.</summary>
    /// <param name="round">The round, at least 1. Ballots of a greater round are greater.</param>
    [Alias("prepare")]
    Task<Prepare> PrepareAsync(long round);
}

/// <summary>A ballot is (round, incarnation, sequence). Each activation has an incarnation of its own, and counts its ballots.</summary>
[GrainType("rungs-proposer")]
internal sealed class PaxosProposerGrain([PersistentState("incarnation", PaxosRegisters.Storage)] IPersistentState<long> storage)
    : Grain,
        IPaxosProposerGrain
{
    private long _incarnation;
    private long _sequence;

    public async Task<Prepare> PrepareAsync(long round)
    {
        // Stored before the first ballot. Otherwise this activation could repeat a ballot of an earlier one. Acceptors would take the two
        // for one proposer, and count votes for two values together. Of two activations that read the same number, the ETag lets one write.
        if (_incarnation == 0)
        {
            await storage.ReadStateAsync();
            storage.State++;
            await storage.WriteStateAsync();
            _incarnation = storage.State;
        }
        return new Prepare(new Ballot(round, new ProposerId(this.GetPrimaryKeyString(), _incarnation, ++_sequence)));
    }
}

/// <summary>Has a value chosen, and learns it. It remembers nothing between calls, so any number of activations and calls may run at
/// once.</summary>
[GrainType("rungs-write-once"), StatelessWorker, Reentrant]
internal sealed class PaxosGrain : Grain, IPaxosGrain
{
    private const int Acceptors = 3,
        Majority = Acceptors / 2 + 1,
        RoundsMax = 20;

    public Task<Outcome> ProposeAsync(Proposal proposal) => DecideAsync(proposal);

    // A read is a round without a value of its own. To ask the acceptors without a promise would not do: activations that were replaced
    // could all answer "nothing accepted" after a decision. A promise is a write, and the ETag stops them.
    public Task<Outcome> ReadAsync() => DecideAsync(null);

    private async Task<Outcome> DecideAsync(Proposal? own)
    {
        var (key, round, answered) = (this.GetPrimaryKeyString(), 0L, 0);
        for (var rounds = 1; rounds <= RoundsMax; rounds++)
        {
            // Phase 1: a majority promises to accept nothing below this ballot, and says what it has accepted. Any two majorities share an
            // acceptor. So if a value was chosen at a lower ballot, at least one of these promises has it.
            var prepare = await GrainFactory.GetGrain<IPaxosProposerGrain>(key).PrepareAsync(++round);
            var began = Stopwatch.GetTimestamp();
            var replies = await AskAsync(key, prepare);
            if (replies.OfType<Chosen>().FirstOrDefault() is { } known)
                return new Outcome(OutcomeKind.Decided, known.Proposal, replies.Count, rounds);

            var promises = replies.OfType<Promise>().ToList();
            if (promises.Count >= Majority)
            {
                // The accepted value with the highest ballot may have been chosen: to propose another one would decide twice. Only if there
                // is none, the proposer is free (P2c).
                var value = promises.MaxBy(promise => promise.Accepted?.Ballot ?? default)!.Accepted?.Proposal ?? own;
                if (value is null)
                    return new Outcome(OutcomeKind.Undecided, null, replies.Count, rounds);

                // Phase 2: the value is chosen once a majority has accepted it at this ballot. Fewer votes prove nothing, and votes of
                // different ballots do not add up.
                replies = await AskAsync(key, new Accept(prepare.Ballot, value));
                if (replies.OfType<Accepted>().Count() >= Majority)
                {
                    // The acceptors learn it, so that later callers need one phase. If this is lost, a later round finds the value again.
                    AskAsync(key, new Learn(value)).Ignore();
                    return new Outcome(OutcomeKind.Decided, value, replies.Count, rounds);
                }
            }

            // Another proposer is ahead, or acceptors are silent. The next round is above all that was promised. The pause is random, since
            // two proposers in step could overtake each other without end. It grows with the time of a round, which is the storage's.
            answered = replies.Count;
            round = replies.OfType<Nack>().Select(nack => nack.Promised.Round).Append(round).Max();
            await Task.Delay(Random.Shared.Next((int)Math.Clamp(Stopwatch.GetElapsedTime(began).TotalMilliseconds, 10, 1000) * rounds));
        }
        // The last accept request may still reach a majority. So neither result says that the proposal has lost.
        return new Outcome(answered < Majority ? OutcomeKind.NoQuorum : OutcomeKind.Unknown, null, answered, RoundsMax);
    }

    /// <summary>Asks all acceptors, and returns the replies of the first majority, or fewer if the other acceptors fail.</summary>
    private async Task<List<AcceptorReply>> AskAsync(string key, AcceptorMessage message)
    {
        var replies = new List<AcceptorReply>();
        var calls = Enumerable
            .Range(1, Acceptors)
            .Select(number => GrainFactory.GetGrain<IPaxosAcceptorGrain>($"{number}/{key}").HandleAsync(message));
        await foreach (var call in Task.WhenEach(calls))
        {
            // A failed call is silence, not a refusal: the acceptor may have stored its vote.
            if (call.IsCompletedSuccessfully)
                replies.Add(await call);
            // To wait for all would let one dead acceptor stop the variable.
            if (replies.Count == Majority)
                break;
        }
        return replies;
    }
}
