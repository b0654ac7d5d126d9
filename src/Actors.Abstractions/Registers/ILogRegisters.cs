using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Infrastructure;

/// <summary>
/// Registers that can also hold logs, which <c>Actors.Log</c> needs. An application uses a log, never this interface. A class that wraps
/// <see cref="IRegisters"/> implements it if logs are to run on the wrapper.
/// </summary>
public interface ILogRegisters : IRegisters
{
    /// <summary>Gets a slot of a log decided. Only this library can make the key; a wrapper passes on the key that it receives.</summary>
    /// <inheritdoc cref="IRegisters.ProposeAsync" path="/returns"/>
    Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default);

    /// <summary>
    /// Makes every node forget the slots of a log below one, permanently. The nodes then show <see cref="TrimmedSlot.Proposal"/> as the
    /// winner of those slots. Trim only slots that no reader needs.
    /// </summary>
    /// <returns>How many nodes have forgotten the slots. The other nodes do so when the log is trimmed again.</returns>
    Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default);

    /// <summary>The nodes that append to logs for this process; null if it always proposes by itself.</summary>
    internal ILogPeers? Peers => null;

    /// <summary>Admits the calls of the application; null if nothing limits them.</summary>
    internal AdmissionGate? Gate => null;

    /// <summary>Where machines tell of their health; null if nothing asks for it.</summary>
    internal RunningMachines? Machines => null;

    /// <summary>Logs the failures of background loops that have no logger of their own.</summary>
    internal ILogger Logger => NullLogger.Instance;

    /// <inheritdoc cref="ClusterRoom.WhyNotAsync" path="/summary"/>
    internal ValueTask<string?> WhyNoRoomAsync() => default;

    /// <summary>Cancelled once the cluster whose logs this process has used is known to be gone, and another one answers in its place.
    /// From then on each call about a log throws <see cref="EndedCluster.Refusal"/>. Default: never, as on a node.</summary>
    internal CancellationToken Ended => CancellationToken.None;

    /// <summary>Picks the slots that a search for the end of a log reads. The simulation gives a seeded one.</summary>
    internal Random Random => Random.Shared;

    /// <summary>Whether a node tells this process when a slot is decided, and has shown no gap at it. Then a follower that waits for the
    /// slot need not read. Asks no other node.</summary>
    internal bool IsRelayed(SlotKey slot) => false;

    /// <summary>Whether a process that waits through a relay has the winner of a slot in memory, so that a wait costs no poll.</summary>
    internal bool HasArrived(SlotKey slot) => false;

    /// <summary>Lets slots gather at the relay, so that the next poll brings several. Default: completes at once.</summary>
    internal Task GatherAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Reads one page of a list from the stores of a quorum: see <see cref="RangeMerge.Merge"/>. Writes nothing.</summary>
    /// <exception cref="NoQuorumException">Too few nodes answer.</exception>
    internal Task<StorePage> ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken) =>
        throw RegisterListing.NotImplementedBy(this);

    /// <summary>A format that the cluster is known to have reached. Asks no other node. New rules of maps and locks wait for their
    /// format.</summary>
    /// <value>Default: the first format in which nodes serve, which is always right.</value>
    int Format => FormatRange.Present.Min;

    /// <summary>Whether the log of a cleared state may be deleted, so that its slots are decided anew. Nothing is purged while a silo's
    /// registers say no. A wrapper may say yes if it caches no slot, and passes each <see cref="Outcome"/> on unchanged.</summary>
    /// <value>Default: false.</value>
    bool AllowsPurges => false;

    /// <summary>Trims in the background, and skips nodes that do not answer. So trim the log again later. Default: calls
    /// <see cref="TrimAsync"/> and does not wait.</summary>
    void TrimSoon(SlotKey below) => _ = TrimAsync(below);

    /// <summary>Whether <see cref="ReadLastAsync"/> asks the nodes. Then no search needs old slots to find the end of a log.</summary>
    internal bool ReadsLast => false;

    /// <summary>The last decided slot of a log without gaps, if one round trip proves it; otherwise a guess: see
    /// <see cref="Outcome.Slot"/>. Linearizable.</summary>
    /// <param name="log">Any slot of the log.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    internal Task<Outcome> ReadLastAsync(SlotKey log, CancellationToken cancellationToken) => Task.FromResult(Outcome.NoLastSlot);

    /// <summary>What this node's own store holds for some registers; null if it lacks one, or if there is no store. A value may have lost,
    /// so the caller needs a proof of its own, such as a decided hash.</summary>
    internal Task<Proposal[]?> PeekAsync(RegisterKey[] keys) => Task.FromResult<Proposal[]?>(null);

    /// <summary>Like <see cref="TrimSoon"/>, but may notify only the acceptors of the last <paramref name="slots"/> slots below the
    /// floor.</summary>
    internal void TrimRecent(SlotKey below, int slots) => TrimSoon(below);

    /// <summary>A slot of a log. All slots below it are known to be forgotten. Asks no other node. Searches for the latest slots begin
    /// there.</summary>
    /// <param name="log">Any slot of the log.</param>
    /// <returns>Default: 0, which is always right.</returns>
    long FloorOf(SlotKey log) => 0;
}
