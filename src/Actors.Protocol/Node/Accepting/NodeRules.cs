using System.Collections.Immutable;
using Actors.Protocol.Node.Identity;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// The rules of a node around its acceptors and its proposers: in which epoch it is, what it knows of the stores of all nodes, which
/// requests it may answer, and what it tells with an answer. It does nothing itself: the runtime carries out what these rules say, with
/// threads and a transport, and the simulation does so in its made-up worlds.
/// </summary>
/// <remarks>
/// <para>
/// A request to the acceptors: <see cref="OnRequest"/>; if it is not refused, the acceptors process it, and <see cref="Answer"/> makes what
/// is sent. If the store fails, <see cref="AnswerWithoutStore"/> does.
/// </para>
/// <para>
/// A start: ask each node that is missing in the <see cref="RollCall"/>, with a <see cref="Request"/> that has no messages. Give the
/// answer to <see cref="OnAnswer"/>, have the acceptors compare what is known of their store with it, then tell the roll call.
/// </para>
/// <para>Thread-safe, but for <see cref="RollCall"/> and <see cref="Move"/>, which have one caller at a time.</para>
/// </remarks>
internal sealed class NodeRules
{
    private readonly string _node;
    private readonly VotingGate _gate;
    private volatile StoreMarks _marks;
    private volatile ImmutableHashSet<long> _left;
    private volatile bool _startedBehind;
    private volatile string? _stopped;

    /// <param name="node">The name of the node.</param>
    /// <param name="layout">The nodes and acceptors of the epoch that it begins with.</param>
    /// <param name="before">Those of the epoch before; null for the first.</param>
    /// <param name="gate">Open while the node's store is known to be the one that it voted with.</param>
    /// <param name="remembered">What is known of the stores of all nodes from before the start, in the order of the layout.</param>
    public NodeRules(string node, ClusterLayout layout, ClusterLayout? before, VotingGate gate, IReadOnlyList<StoreMark> remembered)
    {
        (_node, _gate, _marks, RollCall) = (node, gate, new StoreMarks(layout), new RollCall(layout, node));
        _left = before is null ? [] : [before.Fingerprint];
        _marks.Note(layout.Epoch, remembered);
    }

    /// <summary>The nodes and acceptors, in the epoch that the node is in.</summary>
    public ClusterLayout Layout => _marks.Layout;

    /// <summary>What the node knows of the stores of all nodes in that epoch. Its proposers share it.</summary>
    public StoreMarks Marks => _marks;

    /// <summary>What the node has to hear before it votes.</summary>
    public RollCall RollCall { get; }

    /// <summary>Why the node votes on nothing or not on everything; null if it votes.</summary>
    /// <param name="store">Why its acceptors cannot answer at present; null if they can.</param>
    public string? NotVotingReason(string? store) => _stopped ?? _gate.NotVotingReason ?? store ?? RollCall.Gate.NotVotingReason;

    /// <summary>The same, if the node's start were verified.</summary>
    /// <inheritdoc cref="NotVotingReason" path="/param"/>
    public string? ProblemBesideStart(string? store) => _stopped ?? store ?? RollCall.Gate.NotVotingReason;

    /// <summary>Whether a request was made in an epoch that the node has left: its sender must move first. Otherwise this node is about
    /// to.</summary>
    /// <param name="fingerprint">That of the sender's layout.</param>
    public bool HasLeft(long fingerprint) => _left.Contains(fingerprint);

    /// <summary>A request to the acceptors has arrived.</summary>
    /// <returns>Why they must not answer it; null if they may.</returns>
    public string? OnRequest(AcceptorRequest request)
    {
        // A node that does not vote remembers for the others all the same.
        _marks.Note(request.Epoch, request.Heard);
        // No messages, no votes: a node that starts must hear what was seen of its store, also from nodes that wait themselves.
        return IsRollCall(request) ? null
            : _stopped is { } stopped ? stopped
            : !_gate.Admits(request.Messages) ? _gate.NotVotingReason
            : !RollCall.Gate.Admits(request.Messages) ? RollCall.Gate.NotVotingReason
            : null;
    }

    /// <summary>The acceptors have processed a request, and all that their replies rest on is durable.</summary>
    /// <returns>What to send.</returns>
    /// <exception cref="OtherConfigurationException">The node has moved to another epoch since it took the request.</exception>
    public AcceptorAnswer Answer(AcceptorRequest request, AcceptorResult result)
    {
        // A node that starts is told nothing of a store that may be the wrong one: the right one would be refused when it is put back.
        var mark = IsRollCall(request) && _gate.NotVotingReason is not null ? default : result.Mark;
        // Told to all whom this node sends anything from now on: the one that asked may be gone before it can tell them.
        _marks.Note(_node, mark);
        return new AcceptorAnswer(mark, ToldTo(request), result.Replies);
    }

    /// <summary>The store has failed or is behind. A node that starts hears all the same what this one knows of its store.</summary>
    /// <returns>What to send; null if nothing may be answered.</returns>
    /// <exception cref="OtherConfigurationException">The node has moved to another epoch since it took the request.</exception>
    public AcceptorAnswer? AnswerWithoutStore(AcceptorRequest request) =>
        IsRollCall(request) ? new AcceptorAnswer(default, ToldTo(request), []) : null;

    /// <summary>A request of the present epoch.</summary>
    /// <param name="seen">The node whose store it tells what was seen of; null for none.</param>
    public AcceptorRequest Request(string? seen, params IReadOnlyList<RegisterMessage> messages)
    {
        // What was seen of a lost store must not be told in an epoch where another one is in its place.
        var marks = _marks;
        return new(_node, seen is null ? default : marks.Of(seen), messages) { Epoch = marks.Layout.Epoch };
    }

    /// <summary>A node has answered a request of this one.</summary>
    /// <returns>Whether it has told more of this node's own store than this node knew. If that is true, memory and disk were rolled back
    /// together: the acceptors must compare it with the store before any vote of the answer counts.</returns>
    public bool OnAnswer(string node, AcceptorRequest request, AcceptorAnswer answer)
    {
        var marks = _marks;
        if (request.Epoch != marks.Layout.Epoch)
            return false;
        var (own, known) = (marks.Layout.IndexOf(_node), marks.Of(_node));
        marks.Note(node, answer.Mark);
        marks.Note(request.Epoch, answer.Heard);
        return own >= 0 && own < answer.Heard.Count && StoreMark.Join(known, answer.Heard[own]) != known;
    }

    /// <summary>
    /// The store lacks writes that others have seen. If it falls behind after the node has begun to vote, it was rolled back under the
    /// running node, and its memory with it: its proposers would use ballots again that they have used for other values. A node that was
    /// started with such a store uses others, so it may propose.
    /// </summary>
    /// <returns>Why the proposers must stop now; null if they go on.</returns>
    public string? OnStoreBehind(StoreBehindException exception)
    {
        if (_stopped is not null)
            return null;
        _startedBehind |= _gate.NotVotingReason is not null || RollCall.Gate.NotVotingReason is not null;
        if (_startedBehind)
            return null;
        return _stopped =
            $"{exception.Message} This happened while the node ran, so its memory was rolled "
            + "back too. The node stops until it is started again.";
    }

    /// <summary>Another store takes the place of this node's. What was found out about the lost one does not hold for it.</summary>
    public void Renew() => _startedBehind = false;

    /// <summary>The acceptors have moved to the next epoch, durably, or will never answer again. The proposers move next.</summary>
    /// <param name="next">A decided configuration of a later epoch.</param>
    /// <param name="replaced">The nodes whose stores have been replaced since the present one.</param>
    /// <returns>What the proposers share from now on.</returns>
    public StoreMarks Move(ClusterLayout next, IReadOnlyCollection<string> replaced)
    {
        var (before, marks) = (_marks, new StoreMarks(next, replaced));
        marks.Follow(before);
        _left = _left.Add(before.Layout.Fingerprint);
        return _marks = marks;
    }

    /// <summary>What a sender is told of stores, in the order of the layout that it knows.</summary>
    private IReadOnlyList<StoreMark> ToldTo(AcceptorRequest request)
    {
        var marks = _marks;
        return request.Epoch != marks.Layout.Epoch
                ? throw new OtherConfigurationException($"'{_node}' has just moved to epoch {marks.Layout.Epoch}.")
            : IsRollCall(request) ? marks.All
            : request.CorrectionOf(marks.Layout, marks.Of(request.From));
    }

    private static bool IsRollCall(AcceptorRequest request) => request.Messages.Count == 0;
}
