using System.Collections.Concurrent;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Runtime;
using Actors.Server.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Node;

/// <summary>Asks all nodes for a page of a list, and merges their answers: see <see cref="RangeMerge"/>.</summary>
internal sealed class QuorumRanges(IOptions<WriteOnceOptions> options, IGrainFactory grains, LiveNodes nodes, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>For each node, a request that was not waited for. While that is open, the node is asked only if it is needed.</summary>
    private readonly ConcurrentDictionary<string, Task> _overdue = new();

    /// <summary>This node's own store.</summary>
    public RangeSource Source { get; } = new(() => options.Value.ListBytesPerSecond, time);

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
    ) => AskAllAsync<NodeRange>(node, (name, layout) => ReadAtAsync(node, name, request, layout), RangeMerge.IsEnough, cancellationToken);

    /// <summary>The same for any question about the stores.</summary>
    /// <exception cref="NoQuorumException">Too few nodes answer.</exception>
    public async Task<(ClusterLayout Layout, Dictionary<string, T> Answers)> AskAllAsync<T>(
        PaxosNode node,
        Func<string, ClusterLayout, Task<T>> ask,
        Func<ClusterLayout, Dictionary<string, T>, bool> isEnough,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var started = time.GetTimestamp();
        for (var attempt = 0; ; attempt++)
        {
            // Each attempt takes the layout anew, so a list goes on when the nodes change.
            var layout = node.Layout;
            var asked = layout
                .Nodes.Where(name => attempt > 0 || !(_overdue.TryGetValue(name, out var earlier) && !earlier.IsCompleted))
                .Select(name => (Node: name, Answer: AwaitAsync(name, ask(name, layout))))
                .ToList();
            var answers = await GatherAsync(node, some => isEnough(layout, some), asked, cancellationToken).ConfigureAwait(false);
            if (isEnough(layout, answers))
                return (layout, answers);
            if (attempt > 0 && layout == node.Layout && time.GetElapsedTime(started) >= options.Value.Proposer.NoQuorumAfter)
                throw new NoQuorumException(
                    string.Join(" ", asked.Select(each => each.Answer.Result.Problem).OfType<string>().Prepend("Too few nodes answer.")),
                    "Try again when more nodes are up."
                );
            if (RangeMerge.MissingPurge([.. answers.Values.OfType<NodeRange>()]) is { } purge)
                await node.ReadAsync(purge, cancellationToken).ConfigureAwait(false);
            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Waits until the answers are enough or all have come, and then some time for the others: without all its votes, the fast
    /// round of a register looks open.</summary>
    private async Task<Dictionary<string, T>> GatherAsync<T>(
        PaxosNode node,
        Func<Dictionary<string, T>, bool> isEnough,
        List<(string Node, Task<Answer<T>> Answer)> asked,
        CancellationToken cancellationToken
    )
    {
        while (Open() is [_, ..] open && !isEnough(Answers()))
            await Task.WhenAny(open.Select(each => each.Answer)).WaitAsync(cancellationToken).ConfigureAwait(false);
        Task rest = Task.WhenAll(Open().Where(each => !node.Suspects(each.Node)).Select(each => each.Answer));
        await rest.WaitAsync(options.Value.MessageTimeout, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        foreach (var (name, answer) in Open())
            _overdue[name] = answer;
        return Answers();

        List<(string Node, Task<Answer<T>> Answer)> Open() => asked.FindAll(each => !each.Answer.IsCompleted);

        Dictionary<string, T> Answers() =>
            asked
                .Where(each => each.Answer is { IsCompleted: true, Result.Value: not null })
                .ToDictionary(each => each.Node, each => each.Answer.Result.Value!);
    }

    private async Task<Answer<T>> AwaitAsync<T>(string name, Task<T> answer)
        where T : class
    {
        try
        {
            return new(await answer.WaitAsync(options.Value.OperationTimeout, time).ConfigureAwait(false), null);
        }
        catch (Exception exception)
        {
            return new(null, LiveNodes.ReasonOf(name, exception));
        }
    }

    private async Task<NodeRange> ReadAtAsync(PaxosNode node, string name, RangeRequest request, ClusterLayout layout)
    {
        if (name == node.Name)
            return await Source.ReadAsync(node, request, layout.Epoch, layout.Fingerprint).ConfigureAwait(false);
        nodes.Require(name);
        var (page, inherits) = await grains
            .GetGrain<IAcceptorBatchGrain>(name)
            .ReadRangeAsync(RangeCodec.Encode(request), layout.Epoch, layout.Fingerprint)
            .ConfigureAwait(false);
        return new(PageCodec.Decode(page), inherits);
    }

    private readonly record struct Answer<T>(T? Value, string? Problem);
}
