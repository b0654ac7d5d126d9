using Actors.Protocol.Register;
using Actors.Simulation.Purges;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>A named mistake, made only in the simulation, that the checkers must catch.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="Mistake">A description of the mistake.</param>
/// <param name="Make">Makes the boundary of one world.</param>
internal sealed record Sabotage(string Name, string Mistake, Func<Boundary> Make)
{
    public static readonly IReadOnlyList<Sabotage> All =
    [
        // Ballots.cs
        new("accept-any-ballot", "accept without comparing ballots", () => new AcceptAnyBallot()),
        new("accept-without-promising", "accept without raising the promise", () => new AcceptWithoutPromising()),
        new("accept-fast-after-promise", "accept a fast proposal after a promise", () => new AcceptFastAfterPromise()),
        new("confirm-whatever-is-held", "take the accepted proposal for the decision, whichever it is", () => new ConfirmWhateverIsHeld()),
        new("take-lowest-ballot", "take the lowest instead of the highest ballot", () => new TakeLowestBallot()),
        new("reuse-incarnation", "reuse a ballot after a restart", () => new ReuseIncarnation()),
        new("one-name-for-all-clients", "give all clients the same name", () => new OneNameForAllClients()),
        new("match-replies-by-round", "match replies by round only", () => new MatchRepliesByRound()),
        new("one-ballot-for-two-attempts", "use one ballot for two attempts", () => new OneBallotForTwoAttempts()),
        new("raise-round-before-accept", "raise the round between prepare and accept", () => new RaiseRoundBeforeAccept()),
        // Quorums.cs
        new("small-fast-quorum", "fast quorum too small", () => new SmallFastQuorum()),
        new("small-classic-quorum", "classic quorum too small", () => new SmallClassicQuorum()),
        new("miscount-fast-votes", "miscount the fast votes", () => new MiscountFastVotes()),
        new("propose-own-value", "propose one's own value after promises that held another", () => new ProposeOwnValue()),
        new("count-suspect-as-answered", "count a suspected node as having answered", () => new CountSuspectAsAnswered()),
        new("read-minority", "read from a minority", () => new ReadMinority()),
        new("queue-is-no-quorum", "tell a call that still waits in a queue at its deadline that there is no quorum", () =>
            new QueueIsNoQuorum()
        ),
        // Stores.cs
        new("forget-promise", "forget the promise at restart", () => new ForgetPromise()),
        new("answer-before-write", "answer before the write is durable", () => new AnswerBeforeWrite()),
        new("answer-though-write-failed", "answer though the write failed", () => new AnswerThoughWriteFailed()),
        new("forget-floor", "delete the slots of a log that is trimmed, and forget that", () => new ForgetFloor()),
        new("delete-before-floor", "delete the slots before it is noted that they are forgotten", () => new DeleteBeforeFloor()),
        new("recover-past-hole", "recover what stands in a log after a write that a power loss left out", () => new RecoverPastHole()),
        // Starts.cs
        new("vote-with-foreign-store", "vote with whatever store is there: the gate is not there", () => new VoteWithForeignStore()),
        new("ignore-store-sequence", "vote with a store that is behind what others have seen of it", () => new IgnoreStoreSequence()),
        new("believe-any-mark", "believe marks of stores that no store can reach", () => new BelieveAnyMark()),
        new("keep-own-marks", "tell no other node, with what is sent, how far stores are known to have come", () => new KeepOwnMarks()),
        new("keep-boot", "try a start that was not shown again under the same boot id", () => new KeepBoot()),
        new("vote-before-open", "vote when a start is shown, before it is opened", () => new VoteBeforeOpen()),
        new("start-as-if-alone", "take one's own votes for a quorum at a start, as a cluster of one does", () => new StartAsIfAlone()),
        new("stop-after-own-attempt", "take an attempt that crashed for a start, in a cluster of one", () => new StopAfterOwnAttempt()),
        new("stay-in-setup", "go on in the epoch in which the cluster was set up", () => new StayInSetup()),
        new("serve-in-setup", "vote on registers of callers before the cluster has left that epoch", () => new ServeInSetup()),
        new("forget-stop", "start without looking at what was recorded when nodes stopped", () => new ForgetStop()),
        new("two-node-lists", "work with another node list than the others", () => new TwoNodeLists()),
        new("accept-any-store", "vote with whatever store is there in place of one that was added later", () => new AcceptAnyStore()),
        new("vote-before-bound", "vote with a store that was added later before it is bound", () => new VoteBeforeBound()),
        // Epochs.cs
        new("ignore-epoch", "answer requests of another epoch", () => new IgnoreEpoch()),
        new("leave-at-once", "take acceptors from a register before the others have inherited", () => new LeaveAtOnce()),
        new("follow-own-proposal", "move to the configuration that a node has proposed, whatever was decided", () =>
            new FollowOwnProposal()
        ),
        new("count-old-votes", "count votes of a store that was replaced since", () => new CountOldVotes()),
        new("skip-settled", "replace the next node before the last one has inherited", () => new SkipSettled()),
        new("keep-marks-of-lost-stores", "hold a new store to what was seen of the lost one", () => new KeepMarksOfLostStores()),
        new("let-old-store-vote", "vote with a disk that was replaced", () => new LetOldStoreVote()),
        // Inheritance.cs
        new("inherit-no-promise", "inherit what was accepted and no promise", () => new MergeWrongly(MergeWrongly.WithoutPromise)),
        new("inherit-any-fast-pair", "inherit any value of the fast round", () => new MergeWrongly(MergeWrongly.AnyFastPair)),
        new("inherit-from-minority", "inherit from one old acceptor", () => new InheritFromMinority()),
        new("inherit-no-floors", "inherit no floors of logs", () => new InheritNoFloors()),
        new("inherit-past-gap", "go on inheriting after a failed write has taken a part of it", () => new InheritPastGap()),
        new("answer-before-inheriting", "vote with a new store before it has inherited", () => new AnswerBeforeInheriting()),
        new("answer-awaited", "answer about the registers of a removed node before they are inherited", () => new AnswerAwaited()),
        new("keep-stale-registers", "go on with what a store held of a register before other nodes kept it", () =>
            new KeepStaleRegisters()
        ),
        new("read-unsealed", "inherit from acceptors that still vote in the epoch before", () => new ReadUnsealed()),
        new("revote-after-promise", "vote for an inherited fast value after a promise", () => new RevoteAfterPromise()),
        new("count-inherited-pairs", "count what acceptors have inherited as votes", () => new CountInheritedPairs()),
        // Owners.cs
        new("second-value-of-owner", "send another value as the owner after an unknown outcome", () => new Usurp(Arrival.Unanswered)),
        new("own-what-was-read", "own the slot after a version that was only read, as from an ETag", () => new Usurp(Arrival.Read)),
        new("own-what-was-lost", "own the slot after one that another writer has won", () => new Usurp(Arrival.Lost)),
        new("owner-over-fast", "accept the owner's value after a fast one", () => new OwnerOverFast()),
        new("ballot-below-owner", "accept the owner's value after a promise of round 1", () => new BallotBelowOwner()),
        new("owner-among-five", "let three of five decide for an owner", () => new OwnerAmongFive()),
        new("recover-against-owner", "pick a fast value that ties with the owner's", () => new OwnerLosesTie(OwnerLosesTie.In.Recovery)),
        new("inherit-against-owner", "inherit such a value", () => new OwnerLosesTie(OwnerLosesTie.In.Inheritance)),
        new("back-up-against-owner", "back up such a value", () => new OwnerLosesTie(OwnerLosesTie.In.Backup)),
        // Tables.cs
        new("skip-a-version", "propose the table version after the next one", () => new SkipAVersion()),
        new("forget-latest-version", "forget the latest table version with those before it", () => new ForgetTooManyVersions(1)),
        new("forget-open-version", "forget a table version that is not decided", () => new ForgetTooManyVersions(2)),
        new("forget-version-floor", "take a table version that was forgotten for an open one", () => new ForgetVersionFloor()),
        new("forgotten-is-undecided", "stop looking for the latest table version at a forgotten one", () => new ForgottenIsUndecided()),
        new("forgotten-is-lost", "tell that a change is not in a table version that was forgotten", () => new ForgottenIsLost()),
        new("stale-rows", "write the next table version from older rows", () => new StaleRows()),
        // LastSlots.cs
        new("two-fast-votes", "take fast votes of a majority for the decision of the last slot", () => new TwoFastVotes()),
        new("last-slot-of-minority", "take a node that is skipped for one without a later slot", () => new LastSlotOfMinority()),
        new("last-slot-without-floor", "report no last slot of a log whose slots were all forgotten", () => new LastSlotWithoutFloor()),
        new("last-slot-before-inheriting", "report no last slot of a log that is yet to be inherited", () =>
            new LastSlotBeforeInheriting()
        ),
        // Digests.cs
        new("trust-the-source", "take the vote of the one acceptor that sends a slot for the decision", () => new TrustTheSource()),
        new("any-digest-fits", "count the digest of another value as a vote for the one that was sent", () => new AnyDigestFits()),
        new("digest-is-nothing", "take an acceptor that shows a digest for one without a vote", () => new DigestIsNothing()),
        // Colocation.cs
        new("ride-after-part", "let a trim ride on an accept whose slot follows a part of a state", () => new RideAfterPart()),
        new("floor-at-proposed", "trim a state below the slot of an accept, which may lose", () => new FloorAtProposed()),
        new("inherit-state-without-floor", "inherit the slots of a colocated state, and not its floor", () => new StateWithoutFloor()),
        // Purges.cs
        new("late-accept", "accept a value that was meant for a purged life of its log", () => new LateMessage<Accept>()),
        new("late-learn", "learn a decision of a purged life", () => new LateMessage<Learn>()),
        new("late-trim", "trim a log by the floor of a purged life", () => new LateMessage<Trim>()),
        new("answer-while-lagging", "answer about a log before the purge that the sender knows of", () => new AnswerWhileLagging()),
        new("write-in-any-life", "write the next slot of an old activation in a log that was purged", () => new WriteInAnyLife()),
        new("purge-without-closed", "purge a log that a writer has taken", () => new PurgeWithoutClosed()),
        new("ignore-closed", "read and write a closed log without a look at the list", () => new IgnoreClosed()),
        new("forget-votes", "report a conflict for a trimmed or purged slot that the write may have won", () => new ForgetVotes()),
        new("clear-by-read", "confirm a clear because a majority shows no state", () => new ClearByRead()),
        new("closed-needs-no-seal", "confirm the clear of a closed log without a look at the list", () => new ClosedNeedsNoSeal()),
        new("purge-without-all", "begin a purge before all nodes have applied the last one", () => new PurgeWithoutAll()),
        new("inherit-two-lives", "inherit from a store that lags by a purge", () => new MergeTwoLives(PageUse.Inheritance)),
        new("back-up-two-lives", "back up such a store as it is", () => new MergeTwoLives(PageUse.Backup)),
        new("recover-two-lives", "recover from such a store as it is", () => new MergeTwoLives(PageUse.Recovery)),
        new("list-two-lives", "list such a store beside the others", () => new MergeTwoLives(PageUse.List)),
        // Zones.cs
        new("label-without-heirs", "give a node another zone, and let no node inherit", () => new LabelWithoutHeirs()),
        new("label-all-at-once", "give all nodes their zones in one epoch", () => new LabelAllAtOnce()),
        new("cap-follows-zones", "let a zone hold fewer acceptors if there are more zones", () => new CapFollowsZones()),
        new("zones-from-settings", "propose by the zones in the settings, whatever is decided", () => new ZonesFromSettings()),
        new("keep-displaced-vote", "go on with a vote from before another node took the register", () => new KeepDisplacedVote()),
        new("clean-up-unsettled", "delete displaced copies before the heirs have inherited", () => new CleanUpUnsettled()),
        new("remove-into-lost-zone", "remove a node whose heirs are lost with it", () => new RemoveIntoLostZone()),
        new("inherit-from-empty-store", "inherit from another node of the zone that has lost its disk", () => new InheritFromEmptyStore()),
        // Chains.cs
        new("notes-of-one-source", "limit an increment to what one source has noted", () => new NotesOfOneSource()),
        new("read-where-noted", "read a key only from the sources that have noted it", () => new ReadWhereNoted()),
        new("forget-open-registers", "keep an undecided value when the sources change", () => new ForgetOpenRegisters()),
        new("outrun-the-base", "go on without a source before the open registers of the base are known", () => new OutrunTheBase()),
        new("ignore-lost-notes", "go on with a source that has dropped its notes", () => new SourceWithoutNotes(withCursor: true)),
        new("source-without-cursor", "take a source that the base has not read", () => new SourceWithoutNotes(withCursor: false)),
        new("note-after-batch", "note a change in a write of its own", () => new NoteAfterBatch()),
        new("trim-without-note", "note no trim", () => new TrimWithoutNote()),
        new("purge-without-note", "note no purge", () => new PurgeWithoutNote()),
        new("cut-before-purge", "go on with sources that all lack a purge that the chain has", () => new CutBeforePurge()),
        // Callers.cs
        new("repeat-under-a-new-id", "repeat a call that was not answered as a new proposal", () => new RepeatUnderANewId()),
        new("join-sent-reads", "join a read that has been sent already", () => new JoinSentReads()),
        new("unbounded-batches", "send all that waits for a node together, however many bytes that is", () => new UnboundedBatches()),
        new("won-by-value", "report \"won\" by comparing values instead of proposal ids", () => new WonByValue()),
        new("empty-is-nothing", "treat an empty value as no value", () => new EmptyIsNothing()),
    ];

    /// <summary>The sabotage with a name; null if there is none.</summary>
    public static Sabotage? Find(string name) => All.FirstOrDefault(sabotage => sabotage.Name == name);
}
