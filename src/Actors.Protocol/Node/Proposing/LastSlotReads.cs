using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>Brings each <see cref="LastSlotSearch"/> to its end: asks the nodes of its log once, and gives up when no reply is worth
/// waiting for.</summary>
/// <param name="self">The name of this node or client.</param>
/// <param name="peers">The nodes.</param>
/// <param name="rounds">Notices silent nodes.</param>
/// <param name="timers">Where reads wait.</param>
/// <param name="generation">That in which to ask.</param>
/// <param name="onEnded">Gets the caller, the first slot of the log, and the outcome.</param>
internal sealed class LastSlotReads(
    string self,
    Peers peers,
    Rounds rounds,
    Timers timers,
    KnownGeneration generation,
    Action<Caller, SlotKey, Outcome> onEnded
)
{
    /// <summary>For a log on more nodes, reading the latest slots one by one takes fewer messages.</summary>
    private const int NodesMax = 16;

    /// <summary>How many acceptors of any slot send the value. One alone may have missed it, or have just died.</summary>
    private const int Copies = 2;

    /// <summary>From so many reads under way on, a read asks only a quorum at first. Each further reply would cost a read of a disk, and
    /// such a proposer waits for the work of the nodes, not for the slowest of them.</summary>
    private const int BusyMin = 16;

    private static readonly ReadLast OfValue = new(WithValue: true),
        OfDigest = new(WithValue: false);

    // The nodes that a read asks only if the others give no proof.
    private readonly Dictionary<LastSlotRead, Peer[]> _reserves = [];
    private int _underWay;

    public void Begin(Caller caller, SlotKey log, TimeSpan deadline, TimeSpan now)
    {
        var (layout, key) = (peers.Layout, log.Key);
        var nodes = layout.NodesOfLog(key);
        if (nodes.Length > NodesMax)
        {
            onEnded(caller, log, Outcome.NoLastSlot);
            return;
        }
        var read = new LastSlotRead(caller, log, new LastSlotSearch(layout, log.Log), nodes, deadline) { Generation = generation.Of(key) };
        rounds.SuspectSilent(read, now);
        Peer[] nearest = [.. PeersOf(read).OrderBy(peer => (peer.Suspected, peer.Node != self, peer.RoundTrips.Distance))];
        if (++_underWay > BusyMin && nodes.Length == layout.Quorums.Acceptors && nodes.Length > layout.Quorums.Classic)
            (nearest, _reserves[read]) = (nearest[..layout.Quorums.Classic], nearest[layout.Quorums.Classic..]);
        Ask(read, nearest, values: nodes.Length - layout.Quorums.Acceptors + Copies, now);
    }

    /// <summary>A node has replied; with null, it will not.</summary>
    public void OnReply(LastSlotRead read, int node, AcceptorReply? reply, TimeSpan now)
    {
        read.OnOver(node);
        if (reply is OtherGeneration other && other.Generation > read.Generation)
        {
            Close(read);
            Begin(read.Caller, read.Log, read.Deadline, now);
        }
        else if (reply is LastSlot last && read.Search.Handle(node, last) is { } outcome)
        {
            Teach(read, outcome, now);
            End(read, outcome);
        }
        else if (!ExpectsReplies(read))
            AskReserve(read, now);
    }

    /// <summary>Its replies may be late. It goes on waiting for a quorum of busy nodes: more reads would make them busier.</summary>
    public void Attend(LastSlotRead read, TimeSpan now)
    {
        rounds.SuspectSilent(read, now);
        if (now >= read.Deadline || (now >= read.LateAt && read.Search.HasQuorums))
            End(read, read.Search.Guess);
        else
            Wait(read, now);
    }

    /// <summary>Ends all reads, before replies of another epoch can come.</summary>
    public void EndAll()
    {
        foreach (var read in timers.Waiting.OfType<LastSlotRead>().ToList())
            End(read, read.Search.Guess);
    }

    /// <param name="values">How many of the nodes send the value.</param>
    private void Ask(LastSlotRead read, Peer[] nodes, int values, TimeSpan now)
    {
        var key = read.Log.Key;
        foreach (var peer in nodes)
        {
            var message = new RegisterMessage(key, values-- > 0 && !peer.Suspected ? OfValue : OfDigest, read.Generation);
            peers.Post(peer.Index, new Envelope(read, read.PlaceOf(peer.Index), message, now), suspectsToo: false, now);
        }
        Wait(read, now);
    }

    /// <summary>The nodes that were asked give no proof. Without further nodes, the read ends.</summary>
    private void AskReserve(LastSlotRead read, TimeSpan now)
    {
        if (_reserves.Remove(read, out var reserve))
            Ask(read, reserve, values: reserve.Length, now);
        else
            End(read, read.Search.Guess);
    }

    private void Wait(LastSlotRead read, TimeSpan now)
    {
        if (!ExpectsReplies(read))
        {
            AskReserve(read, now);
            return;
        }
        var due =
            read.LateAt > now ? read.LateAt : now + PeersOf(read).Where(peer => !peer.Suspected).Max(peer => peer.RoundTrips.AnswerTimeout);
        timers.Set(read, due < read.Deadline ? due : read.Deadline);
    }

    private bool ExpectsReplies(LastSlotRead read) => PeersOf(read).Any(peer => !peer.Suspected && read.Expects(peer.Index));

    private IEnumerable<Peer> PeersOf(LastSlotRead read) => read.Acceptors.Select(node => peers.All[node]);

    /// <summary>Tells the acceptors a decision that none of them knew, so that the next read does not need them all. For an owner's
    /// votes, a majority suffices anyway.</summary>
    private void Teach(LastSlotRead read, Outcome outcome, TimeSpan now)
    {
        if (outcome.Proposal is not { } winner || read.Search.IsLearned(outcome.Slot, winner) || read.Search.IsOwned(outcome.Slot))
            return;
        var key = new SlotKey(read.Log.Log, outcome.Slot).Key;
        foreach (var node in peers.Layout.AcceptorsOf(key))
            peers.Hint(
                [node],
                new(key, new Learn(winner) { IsHeld = read.Search.HasVoted(node, outcome.Slot, winner) }, read.Generation),
                now
            );
    }

    private void Close(LastSlotRead read)
    {
        read.Close();
        _reserves.Remove(read);
        _underWay--;
    }

    private void End(LastSlotRead read, Outcome outcome)
    {
        Close(read);
        onEnded(read.Caller, read.Log, read.Generation == 0 ? outcome : outcome with { Generation = read.Generation });
    }
}

/// <summary>One caller's question for the last slot of a log. No other caller joins it, because replies may be older than that
/// one.</summary>
internal sealed class LastSlotRead(Caller caller, SlotKey log, LastSlotSearch search, int[] nodes, TimeSpan deadline) : Question(nodes)
{
    private uint _over;

    public Caller Caller => caller;
    public SlotKey Log => log;
    public LastSlotSearch Search => search;
    public TimeSpan Deadline => deadline;

    /// <inheritdoc cref="Operation.Generation"/>
    public long Generation { get; init; }

    /// <summary>The place of a node among those that it asks.</summary>
    public int PlaceOf(int node) => Array.IndexOf(Acceptors, node);

    /// <summary>A node has replied, or its batch has failed.</summary>
    public void OnOver(int node) => _over |= 1u << PlaceOf(node);

    /// <summary>Whether the reply of a node may still come.</summary>
    public bool Expects(int node) => PlaceOf(node) is var place && IsAsked(place) && (_over & (1u << place)) == 0;
}
