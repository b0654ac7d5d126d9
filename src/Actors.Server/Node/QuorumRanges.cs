using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Runtime;
using Actors.Runtime.Tracing;
using Actors.Server.Calls;
using Actors.Server.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Node;

/// <summary>Asks all nodes for a page of a list, and merges their answers: see <see cref="RangeMerge"/>.</summary>
internal sealed class QuorumRanges(
    IOptions<WriteOnceOptions> options,
    IGrainFactory grains,
    LiveNodes nodes,
    RangeSource source,
    TimeProvider time,
    INodeObserver? observer
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly QuorumCalls _calls = new(time);

    /// <summary>This node's own store.</summary>
    public RangeSource Source => source;

    /// <inheritdoc cref="Infrastructure.ILogRegisters.ReadRangeAsync"/>
    public async Task<StorePage> ReadAsync(PaxosNode node, RangeRequest request, CancellationToken cancellationToken)
    {
        var (layout, answers) = await AskAllAsync(node, request, cancellationToken).ConfigureAwait(false);
        return RangeMerge.Merge(layout, request.Kind, answers);
    }

    /// <summary>The answers of enough nodes of one layout, by their names.</summary>
    /// <exception cref="NoQuorumException">Too few nodes answer.</exception>
    public Task<(ClusterLayout Layout, Dictionary<string, NodeRange> Answers)> AskAllAsync(
        PaxosNode node,
        RangeRequest request,
        CancellationToken cancellationToken
    ) =>
        AskAllAsync<NodeRange>(
            node,
            (name, layout) => ReadAtAsync(node, name, request, layout),
            RangeMerge.IsEnough,
            cancellationToken,
            // A caller waits for a lookup, and its few open rows cost less than a slow node.
            waitsForAll: !request.IsLookup
        );

    /// <summary>The same for any question about the stores.</summary>
    /// <exception cref="NoQuorumException">Too few nodes answer.</exception>
    public async Task<(ClusterLayout Layout, Dictionary<string, T> Answers)> AskAllAsync<T>(
        PaxosNode node,
        Func<string, ClusterLayout, Task<T>> ask,
        Func<ClusterLayout, Dictionary<string, T>, bool> isEnough,
        CancellationToken cancellationToken,
        bool waitsForAll = true
    )
    {
        var started = time.GetTimestamp();
        for (var attempt = 0; ; attempt++)
        {
            // Each attempt takes the layout anew, so a list goes on when the nodes change.
            var layout = node.Layout;
            var replies = await _calls
                .AskAsync(
                    layout.Nodes,
                    (name, _) => ask(name, layout),
                    some => isEnough(layout, some),
                    options.Value.OperationTimeout,
                    cancellationToken,
                    // Without all its votes, the fast round of a register looks open.
                    grace: (options.Value.MessageTimeout, name => waitsForAll && !node.Suspects(name))
                )
                .ConfigureAwait(false);
            var answers = replies.Answers();
            if (isEnough(layout, answers))
                return (layout, answers);
            if (attempt > 0 && layout == node.Layout && time.GetElapsedTime(started) >= options.Value.Proposer.NoQuorumAfter)
                throw new NoQuorumException($"Too few nodes answer. {replies.Problems()}".TrimEnd(), "Try again when more nodes are up.");
            if (RangeMerge.MissingPurge([.. answers.Values.OfType<NodeRange>()]) is { } purge)
                await node.ReadAsync(purge, cancellationToken).ConfigureAwait(false);
            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Asks one node whose answer has come too late for a page, and waits longer. A node that votes is asked repeatedly: its silo
    /// may just be joining.</summary>
    /// <returns>Null if the node is down, or does not answer in that time either.</returns>
    public async Task<NodeRange?> AskAgainAsync(
        PaxosNode node,
        string name,
        RangeRequest request,
        ClusterLayout layout,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        while (true)
        {
            var reply = await NodeCalls
                .AskAsync(name, _ => ReadAtAsync(node, name, request, layout), PeerClient.AnswerMax, time, cancellationToken)
                .ConfigureAwait(false);
            if (reply.Failure is null)
                return reply.Value;
            var isLate = time.GetElapsedTime(started) >= PeerClient.AnswerMax;
            if (isLate || layout != node.Layout || !await node.VotesAsync(name).ConfigureAwait(false))
                return null;
            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task<NodeRange> ReadAtAsync(PaxosNode node, string name, RangeRequest request, ClusterLayout layout)
    {
        if (name == node.Name)
            return await Source.ReadAsync(node, request, layout.Epoch, layout.Fingerprint).ConfigureAwait(false);
        nodes.Require(name);
        observer?.RequireLink(node.Name, name);
        var (page, inherits) = await grains
            .GetGrain<IAcceptorBatchGrain>(name)
            .ReadRangeAsync(RangeCodec.Encode(request), layout.Epoch, layout.Fingerprint)
            .ConfigureAwait(false);
        return new(PageCodec.Decode(page), inherits);
    }
}
