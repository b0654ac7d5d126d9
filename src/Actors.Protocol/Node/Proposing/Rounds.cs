using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>
/// Brings operations to their ends: sends the messages of each round, takes the replies, goes on when they are late or a node is skipped,
/// and pauses at random after a lost round. Which callers an end is told, <see cref="ProposerEngine"/> knows.
/// </summary>
internal sealed class Rounds(Peers peers, Timers timers, ProposerOptions options, Random random)
{
    private readonly Queue<Operation> _ended = new();

    /// <summary>Takes an operation that has ended by itself since the last call; null if there is none.</summary>
    public Operation? TakeEnded() => _ended.TryDequeue(out var operation) ? operation : null;

    /// <summary>Sends the first messages of an operation.</summary>
    /// <param name="owned">Its key, if its caller owns the slot.</param>
    public void Begin(Operation operation, SystemKey? owned, TimeSpan now)
    {
        // Proposals that never wait for a silent node would never notice that it is silent.
        SuspectSilent(operation, now);
        var fast = peers.Reachable(operation) >= peers.Layout.Quorums.Fast;
        if (fast && operation.Own is not null && !peers.IsFastRoundBest(operation, static (peer, _) => peer.RoundTrips.Distance, now))
            // This classic round is the round of choice, so it does not count: rounds are signs of contention or loss.
            (fast, operation.Rounds) = (false, -1);
        else if (fast && operation.Own is not null)
            fast = peers.IsFastRoundBest(operation, static (peer, now) => peer.Distance(now), now);
        var asOwner = owned is not null && !(fast && owned.IsShared) && peers.Layout.Quorums.AllowsOwners;
        if (asOwner)
            operation.Rounds = 0;
        Apply(operation, asOwner ? operation.Proposer.BeginAsOwner() : operation.Proposer.Begin(fast), toldBy: null, now);
    }

    /// <summary>An acceptor has replied to a message of an operation.</summary>
    public void OnReply(Operation operation, int acceptor, AcceptorMessage message, AcceptorReply reply, TimeSpan now)
    {
        operation.NoteReply(acceptor, message, reply);
        if (operation is { IsOvertaken: true, MayProveNoVotes: false })
            GiveUp(operation);
        if (operation.IsOvertaken)
            return;
        if (operation.Digests is { } digests && message is Read read)
            foreach (var (sender, whole) in digests.OnReply(acceptor, read, reply))
                if (operation.Done)
                    OnLateReply(operation, sender, whole);
                else
                    Advance(operation, sender, whole, now);
        else
            Advance(operation, acceptor, reply, now);
        if (reply is Report)
            Hasten(operation, now);
        else
            FetchValue(operation, now);
    }

    /// <summary>An acceptor has replied after the end. If it has voted for the decision, its hint need not carry the value again.</summary>
    public static void OnLateReply(Operation operation, int acceptor, AcceptorReply reply)
    {
        if (operation.Straggler is var (straggler, hint) && straggler == acceptor)
            hint.IsHeld |= operation.Proposer.IsVoteForDecision(operation.Digests?.Restore(reply) ?? reply);
    }

    /// <summary>No replies will come to a batch: its node is skipped from now on.</summary>
    public void OnFailure(Batch batch, TimeSpan now)
    {
        Suspect(batch.Peer, now);
        foreach (var envelope in batch.Envelopes)
        {
            (envelope.Operation as Operation)?.Digests?.OnOver(envelope.Acceptor, envelope.Message.Message);
            Hasten(envelope.Operation, now);
        }
    }

    /// <summary>An operation needs attention: its round may be late, or the pause after a lost one is over.</summary>
    public void Attend(Operation operation, TimeSpan now)
    {
        var rounds = operation.Rounds;
        if (now >= operation.LateAt)
            SuspectSilent(operation, now);
        if (operation.Done || operation.Rounds != rounds)
            return;
        if (now < operation.LateAt)
            SetTimer(operation, operation.LateAt, now);
        else if (FetchValue(operation, now) || peers.Queues(operation, now))
            SetTimer(operation, now + peers.AnswerTimeout(operation, random), now);
        else
            GoOn(operation, now);
    }

    private void GoOn(Operation operation, TimeSpan now)
    {
        if (operation.IsOvertaken)
            GiveUp(operation);
        else
            Advance(operation, acceptor: 0, reply: null, now);
    }

    /// <summary>Contradictory replies end only the operation on their register, so a forged reply cannot stop the node.</summary>
    private void Advance(Operation operation, int acceptor, AcceptorReply? reply, TimeSpan now)
    {
        ProposerStep step;
        try
        {
            step = reply is null ? operation.Proposer.GoOn() : operation.Proposer.Handle(acceptor, reply);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            operation.Failure = new InvariantException($"Register '{operation.Key}': {exception.Message}", exception);
            End(operation);
            return;
        }
        Apply(operation, step, reply, now);
    }

    private void Apply(Operation operation, ProposerStep step, AcceptorReply? toldBy, TimeSpan now)
    {
        if (step.Decided is { } proposal)
        {
            operation.Decided = proposal;
            End(operation);
            // Safety does not need this and no caller waits for it: it only spares the next caller the search. The marks of the stores
            // behind the decision travel with it: see AcceptorRequest.Heard.
            if (toldBy is not Chosen)
                Tell(operation, proposal, now);
        }
        else if (step.Undecided)
            End(operation);
        else if (step.RoundLost)
            SetTimer(operation, now + random.NextDouble() * peers.AnswerTimeout(operation, random), now);
        else if (step.Send is { } message)
            Send(operation, message, now);
    }

    private void Tell(Operation operation, Proposal chosen, TimeSpan now)
    {
        // An owner's votes prove its decision to any majority if all acceptors have one. A hint that queues anyway takes the marks along.
        var votesTell =
            operation.Proposer.Ballot == Ballot.Owner
            && SlotKey.IsOfGrain(operation.Key)
            && peers.Reachable(operation) == operation.Acceptors.Length;
        for (var i = 0; i < operation.Acceptors.Length; i++)
        {
            if (votesTell && operation.IsAsked(i) && !operation.IsQueued(i) && peers.All[operation.Acceptors[i]].HasHint)
                continue;
            var learn = new Learn(chosen) { IsHeld = operation.Proposer.HasVoted(i) };
            if (!learn.IsHeld)
                operation.Straggler = (i, learn);
            peers.Hint(operation.Acceptors.AsSpan(i, 1), new RegisterMessage(operation.Key, learn, operation.Generation), now);
            if (operation.IsAwaited)
                peers.HurryIfIdle(operation.Acceptors[i]);
        }
    }

    private void GiveUp(Operation overtaken)
    {
        overtaken.Decided = overtaken.IsRefused ? null : TrimmedSlot.Proposal;
        End(overtaken);
    }

    private void End(Operation operation)
    {
        operation.Close();
        _ended.Enqueue(operation);
    }

    private void Send(Operation operation, AcceptorMessage message, TimeSpan now)
    {
        if (message is Prepare)
            operation.Rounds++;
        else if (operation.Latest is Read)
            operation.Repeats++;
        if (operation.Trims && message is Accept accept)
            message = accept with { Trims = true };
        operation.Begin(message);
        SetTimer(operation, now + peers.AnswerTimeout(operation, random), now);
        // Skipping the suspects would leave no quorum, so they are asked too: the suspicion may be wrong.
        var all = peers.Reachable(operation) < peers.Layout.Quorums.Classic;
        var digests = message is Read ? BeginDigests(operation, now) : null;
        for (var i = 0; i < operation.Acceptors.Length; i++)
            Post(operation, i, digests is null || digests.Source == i ? message : digests.OfDigest!, all, now);
    }

    private void Post(Operation operation, int acceptor, AcceptorMessage message, bool suspectsToo, TimeSpan now) =>
        peers.Post(
            operation.Acceptors[acceptor],
            new Envelope(operation, acceptor, new(operation.Key, message, operation.Generation), now),
            suspectsToo,
            now
        );

    /// <summary>Logs are read in bulk, so a slot travels once. Null if all acceptors are to send the value.</summary>
    private DigestRead? BeginDigests(Operation operation, TimeSpan now)
    {
        if (KeySpace.KindOfAny(operation.Key) != KeyKind.System)
            return null;
        (operation.Digests ??= new(operation.Acceptors.Length)).Begin(peers.Quickest(operation, static _ => true, now) ?? 0);
        return operation.Digests;
    }

    /// <summary>If the source of a read lacks a value that others have shown, or is skipped, asks one of those.</summary>
    /// <returns>Whether such a value is under way. Then the read is not late: asking again would only bring more copies.</returns>
    private bool FetchValue(Operation operation, TimeSpan now)
    {
        if (operation is not { Done: false, Proposer.Phase: ProposerPhase.Reading, Digests: { LacksValue: true } digests })
            return false;
        if (digests.Source is { } source && operation.IsAsked(source) && !peers.All[operation.Acceptors[source]].Suspected)
            return true;
        if (peers.Quickest(operation, digests.MayAsk, now) is not { } next)
            return false;
        digests.Ask(next);
        Post(operation, next, operation.Latest!, suspectsToo: false, now);
        return true;
    }

    /// <summary>Skips those of the nodes that are asked which have owed an answer for long.</summary>
    public void SuspectSilent(Question operation, TimeSpan now)
    {
        foreach (var acceptor in operation.Acceptors)
            if (peers.All[acceptor] is { Suspected: false } peer && peer.IsSilent(now))
                Suspect(peer, now);
    }

    private void Suspect(Peer peer, TimeSpan now)
    {
        foreach (var envelope in peers.Suspect(peer, now))
            Hasten(envelope.Operation, now);
    }

    /// <summary>Turns to another source of a value, or begins a classic round if a fast quorum has become impossible: a dead node costs a
    /// round trip, not a timeout.</summary>
    private void Hasten(Question? question, TimeSpan now)
    {
        if (
            question is Operation { Done: false } operation
            && !FetchValue(operation, now)
            && operation.Proposer is { Phase: ProposerPhase.FastAccepting } or { SeesFastVotes: true }
            && peers.Reachable(operation) < peers.Layout.Quorums.Fast
        )
            GoOn(operation, now);
    }

    private void SetTimer(Operation operation, TimeSpan lateAt, TimeSpan now)
    {
        operation.LateAt = lateAt;
        foreach (var waiter in operation.Waiters)
            if (waiter.NextCheck(options.NoQuorumAfter, now) is var check && check < lateAt)
                lateAt = check;
        timers.Set(operation, lateAt);
    }
}
