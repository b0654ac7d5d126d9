using Actors.GrainState.Versions;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Node.Tables;
using Actors.Protocol.Register;
using Actors.Simulation.Purges;

namespace Actors.Simulation.Worlds;

/// <summary>
/// All that passes between the product's classes and the world: messages, replies, states, restarts, verdicts. As it stands it changes
/// nothing; a sabotage overrides one of these and so makes a mistake that the product does not make.
/// </summary>
internal class Boundary
{
    /// <summary>Makes the world one in which the mistake can show: its shape, never its faults.</summary>
    public virtual void Prepare(WorldPlan plan) { }

    /// <summary>What the nodes believe to be the quorums of <paramref name="acceptors"/> acceptors.</summary>
    public virtual QuorumSystem Quorums(int acceptors) => QuorumSystem.Of(acceptors);

    /// <summary>The rules of an acceptor.</summary>
    public virtual AcceptorStep Handle(AcceptorState state, AcceptorMessage message) => Acceptor.Handle(state, message);

    /// <summary>The store that a node's acceptor is given.</summary>
    public virtual IRegisterStore Open(SimulatedDisk disk) => disk;

    /// <summary>A node that crashed is about to read its disk back.</summary>
    public virtual void OnRestart(SimulatedDisk disk, SeededRandom random) { }

    /// <summary>The incarnation that a proposer is given, after the disk has raised it to <paramref name="raised"/>.</summary>
    public virtual long Incarnation(long raised) => raised;

    /// <summary>Whose luck a proposer has: no other's, whatever its machine has forgotten.</summary>
    public virtual string Luck(Machine machine, long incarnation) => $"{machine.Index}/{machine.Life}/{incarnation}";

    /// <summary>The name of a client in one of its lives.</summary>
    public virtual string ClientName(int client, int life) => $"c{client}.{life}";

    /// <summary>What a node sends instead of the messages of this batch: as many.</summary>
    public virtual RegisterMessage OnSend(string node, RegisterMessage message) => message;

    /// <summary>A batch leaves.</summary>
    public virtual void OnLeaving(Batch batch) { }

    /// <summary>What a node takes from a reply that <paramref name="acceptor"/> sent to a message.</summary>
    public virtual AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) => reply;

    /// <summary>What a node takes from the silence of <paramref name="acceptor"/>; null for a missing vote.</summary>
    public virtual AcceptorReply? OnSilence(string node, string acceptor, RegisterMessage message) => null;

    /// <summary>What a node takes from an acceptor that it suspects and skips; null for a missing vote.</summary>
    public virtual AcceptorReply? OnSuspect(RegisterMessage message) => null;

    /// <summary>What a caller is told, by a proposer that works with these quorums.</summary>
    public virtual Outcome OnOutcome(Outcome outcome, QuorumSystem quorums) => outcome;

    /// <summary>The boot id under which a node tries to start, where <paramref name="drawn"/> was drawn for it.</summary>
    public virtual Guid Boot(SimulatedNode node, Guid drawn) => drawn;

    /// <summary>What a node that starts takes from the answer of another one.</summary>
    public virtual NodeIntroduction OnIntroduction(NodeIntroduction answer) => answer;

    /// <summary>A node has noted that its start was shown.</summary>
    /// <returns>When it opens it.</returns>
    public virtual TimeSpan OnNoted(VotingGate gate) => TimeSpan.Zero;

    /// <summary>A node is about to take this step of its start.</summary>
    public virtual void OnStep(VotingGate gate, StartStep step) { }

    /// <summary>Whether nodes vote on the registers of callers in the epoch in which the cluster was set up, and stay in it.</summary>
    public virtual bool StaysInSetup => false;

    /// <summary>What a node that starts takes from a register that it had decided.</summary>
    public virtual Proposal OnDecided(StartStep.Decide decide, Proposal winner) => winner;

    /// <summary>What a node that starts makes of what was recorded when nodes stopped.</summary>
    public virtual IReadOnlyList<StoreMark> Recalls(IReadOnlyList<StoreMark> recorded) => recorded;

    /// <summary>Whether a node's acceptors answer a batch that its rules refuse, or do not.</summary>
    public virtual bool Admits(string? refusal) => refusal is null;

    /// <summary>What a node's port makes of a request that any sender may have made; null if it refuses it.</summary>
    public virtual AcceptorRequest? OnPort(AcceptorRequest request, ClusterLayout layout)
    {
        try
        {
            return BatchCodec.DecodeRequest(BatchCodec.Encode(request, layout), layout);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>The mark of its store that an acceptor is told to have been seen.</summary>
    public virtual StoreMark Seen(StoreMark seen) => seen;

    /// <summary>What a machine tells, with what it sends, of the stores of all nodes.</summary>
    public virtual IReadOnlyList<StoreMark> Tells(Machine machine, IReadOnlyList<StoreMark> marks) => marks;

    /// <summary>What a node that works with the layouts <paramref name="own"/> says and checks instead of it, where the right ones are
    /// others.</summary>
    public virtual Layouts Bound(Layouts own, Layouts right) => own;

    /// <summary>What a silo proposes the second time, and later ones, when it was not answered.</summary>
    public virtual Proposal OnRepeat(Proposal proposal, SeededRandom random) => proposal;

    /// <summary>The rows that a silo changes, where it knows the latest ones and has known earlier ones.</summary>
    public virtual VersionedTable<int, Cell> RowsOf(VersionedTable<int, Cell> earlier, VersionedTable<int, Cell> latest) => latest;

    /// <summary>The version that a silo proposes its change for, where <paramref name="next"/> is the next one.</summary>
    public virtual int VersionOf(int next) => next;

    /// <summary>What a silo takes from what it is told of a table version: who won, null for none yet.</summary>
    public virtual Proposal? OnVersion(Proposal? winner) => winner;

    /// <summary>What a silo makes of the answer to a proposal: whether its change is that version, null where no node can tell any
    /// more.</summary>
    public virtual bool? OnAppended(bool? won) => won;

    /// <summary>Below which version of the table a node's acceptor forgets all, where it may below <paramref name="first"/>.</summary>
    public virtual SlotKey Forgets(SlotKey first) => first;

    /// <summary>Refuses a request of another epoch than the acceptors are in.</summary>
    public virtual void RequireEpoch(AcceptorEngine acceptors, AcceptorRequest request) => acceptors.RequireEpoch(request);

    /// <summary>Whether a node's acceptors answer, where its store is the one that votes, or not.</summary>
    public virtual bool MayVote(Changes changes, SimulatedNode node, bool isBound) => isBound;

    /// <summary>Whether a change is over, where it is, or is only <paramref name="decided"/>.</summary>
    public virtual bool IsSettled(bool decided, bool isSettled) => isSettled;

    /// <summary>The nodes whose stores a proposer is told to have been replaced.</summary>
    public virtual IReadOnlyCollection<string> Replaced(IReadOnlyCollection<string> replaced) => replaced;

    /// <summary>What has a store inherit.</summary>
    public virtual InheritanceSweep Sweep(Succession succession, string node, InheritanceRecord? noted) => new(succession, node, noted);

    /// <summary>The registers about which a node that has voted before says nothing until it has inherited them.</summary>
    public virtual Predicate<RegisterKey>? Awaited(Predicate<RegisterKey>? awaited) => awaited;

    /// <summary>The configuration that a node proposes.</summary>
    public virtual ClusterConfiguration Proposes(ClusterConfiguration next) => next;

    /// <summary>The configuration that a node goes on to, where it has proposed one and a register holds one.</summary>
    public virtual Proposal Follows(Proposal own, Proposal decided) => decided;

    /// <summary>Whether a node gives pages of its store, where it has left the epoch before, or not.</summary>
    public virtual bool GivesPages(bool isSealed) => isSealed;

    /// <summary>What the store of a node takes of a part of what it inherits.</summary>
    public virtual InheritanceStep OnInherit(SimulatedNode node, InheritanceStep step) => step;

    /// <summary>Whether a node gives pages of its store, where that votes, or not.</summary>
    public virtual bool IsSource(SimulatedNode node, bool votes) => votes;

    /// <summary>Where all nodes believe the registers of a decided layout to be.</summary>
    public virtual ClusterLayout Places(ClusterLayout decided) => decided;

    /// <summary>The layout by which a proposer finds the acceptors of a register.</summary>
    public virtual ClusterLayout ProposesIn(ClusterLayout decided) => decided;

    /// <summary>The registers that a node waits for before it deletes what it no longer accepts.</summary>
    public virtual IReadOnlyList<RegisterKey> BeforeCleanup(IReadOnlyList<RegisterKey> proofs) => proofs;

    /// <summary>Whether the removal of a node is refused, where some of its heirs do not vote.</summary>
    public virtual bool RefusesRemoval(IReadOnlyList<string> silentHeirs) => silentHeirs.Count > 0;

    /// <summary>Whether a writer acts as the owner of a slot to which it has come so, whatever its key says.</summary>
    public virtual bool Usurps(Arrival arrival) => false;

    /// <summary>What a backup has of the same page of some stores.</summary>
    public virtual StorePage BackUp(ClusterLayout layout, IReadOnlyDictionary<string, StorePage> pages) => BackupPages.Merge(layout, pages);

    /// <summary>What acceptors whose store is in a generation take a message for.</summary>
    public virtual RegisterMessage OnArrival(RegisterMessage message, long generation) => message;

    /// <summary>The key under which a writer or collector of states proposes.</summary>
    public virtual SystemKey OnWrite(SystemKey key) => key;

    /// <summary>What a reader, writer or collector of states is told.</summary>
    public virtual Outcome OnAnswer(RegisterKey key, Proposal? own, Outcome outcome) => outcome;

    /// <summary>How an activation clears a state that it knows as absent.</summary>
    public virtual Task<bool> TryClearAbsentAsync(StateLog log, StatePosition position) => log.TryClearAbsentAsync(position);

    /// <summary>What a collector takes for the generations of the nodes.</summary>
    public virtual IReadOnlyDictionary<string, long?> OnGenerations(IReadOnlyDictionary<string, long?> generations) => generations;

    /// <summary>What is merged of the pages of some nodes.</summary>
    public virtual IReadOnlyDictionary<string, StorePage> OnPages(PageUse use, IReadOnlyDictionary<string, StorePage> pages) => pages;

    /// <summary>What an increment takes for the position of its chain.</summary>
    public virtual ChainPosition OnParent(ChainPosition parent) => parent;

    /// <summary>Whether a node that cannot tell its changes is a source of an increment, where it has a cursor, or not.</summary>
    public virtual bool IsSourceWithoutNotes(bool hasCursor) => false;

    /// <summary>What an increment takes for changed, of what each source has noted.</summary>
    public virtual IEnumerable<string> Changed(IReadOnlyDictionary<string, List<string>> noted) => noted.Values.SelectMany(keys => keys);

    /// <summary>Whether a caller is told that it won.</summary>
    public virtual bool Won(Proposal own, Proposal holds) => own.Id == holds.Id;
}
