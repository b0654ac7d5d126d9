using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Repairing;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Transport;

namespace Actors.Server.Repairs;

/// <summary>Sends and answers the calls of repairs.</summary>
internal sealed class RepairCalls(IRepairHost node, SyncHealth health, [OwnClock] TimeProvider time)
{
    /// <summary>After so long without a call of an earlier node, this node coordinates.</summary>
    private static readonly TimeSpan Takeover = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan OpenMax = TimeSpan.FromSeconds(3);

    private long _calledAt = time.GetTimestamp();

    /// <summary>Whether this node is the first one that runs. Two nodes may both think so, which only doubles the work.</summary>
    public bool Coordinates =>
        StoreOf(StoreIds.Clustering).Layout.IndexOf(node.Name) is >= 0 and var rank
        && (rank == 0 || time.GetElapsedTime(Volatile.Read(ref _calledAt)) > Takeover);

    public PaxosNode StoreOf(string store) => node.StoreOf(store);

    public async Task<byte[]> AnswerAsync(RepairCall call)
    {
        var store = StoreOf(call.Store);
        if (string.CompareOrdinal(call.From, node.Name) < 0)
            Volatile.Write(ref _calledAt, time.GetTimestamp());
        if (call.Report is { } report)
            health.Take(call.Store, report, store.Layout.Nodes);
        if (call.Request is not { } request)
            return [];
        // While five acceptors become three, each store inherits past its journal.
        if (store.Layout.Quorums.Remaining is not null)
            throw new OtherConfigurationException("The cluster is changing its acceptors.");
        if (node.AlmostFull is not { } full)
            return await store.RepairAsync(request);
        // No catch-up empties the journal meanwhile, and a stop would save it into the reserve.
        await store.DoAsync(acceptors => acceptors.Repairs.Journal.End());
        throw new StoreException(full);
    }

    /// <summary>Begins a round with the nodes that answer.</summary>
    /// <returns>The round, or null if a store has no pages; and why each other node is absent.</returns>
    public async Task<(RepairRound? Round, Dictionary<string, string> Absent)> OpenAsync(string store, CancellationToken cancellationToken)
    {
        var layout = StoreOf(store).Layout;
        var replies = await AskAsync(
            layout.Nodes,
            _ => new(store, node.Name, RepairRound.Opening(layout, Guid.NewGuid())),
            OpenMax,
            cancellationToken
        );
        var heads = replies.Answers().ToDictionary(answer => layout.IndexOf(answer.Key), answer => answer.Value);
        var absent = replies.Where(reply => reply.Failure is not null).ToDictionary(reply => reply.Node, reply => reply.Problem!);
        return (heads.Values.Any(head => head is []) ? null : new(layout, heads), absent);
    }

    /// <summary>Does the I/O of a step, and throws the first failure.</summary>
    public async Task TakeAsync(string store, ClusterLayout layout, RepairStep step, CancellationToken cancellationToken)
    {
        var requests = step.Requests.ToDictionary(request => layout.Nodes[request.Key], request => request.Value);
        foreach (
            var reply in await AskAsync(
                requests.Keys,
                name => new(store, node.Name, requests[name]),
                PeerClient.AnswerMax,
                cancellationToken
            )
        )
            step.Answers[layout.IndexOf(reply.Node)] = reply.Failure switch
            {
                null => reply.Value!,
                OtherConfigurationException or HttpRequestException { StatusCode: System.Net.HttpStatusCode.Conflict } =>
                    throw new OtherConfigurationException(reply.Problem!),
                var failure => throw new StoreException(reply.Problem!, failure),
            };
        var outcomes = await Task.WhenAll(step.Reads.Select(key => StoreOf(store).ReadAsync(key, cancellationToken)));
        foreach (var (key, outcome) in step.Reads.Zip(outcomes))
            if (outcome.Winner(key) is { } winner)
                step.Winners[key] = winner;
    }

    /// <summary>Tells all nodes. A node that misses the report gets the next one.</summary>
    public Task PublishAsync(string store, SyncReport report, CancellationToken cancellationToken) =>
        AskAsync(StoreOf(store).Layout.Nodes, _ => new(store, node.Name, null, report), OpenMax, cancellationToken);

    // This node reads its store in the caller's thread, so the others are asked first.
    private Task<Reply<byte[]>[]> AskAsync(
        IEnumerable<string> nodes,
        Func<string, RepairCall> call,
        TimeSpan timeout,
        CancellationToken ended
    ) =>
        NodeCalls.AskAllAsync(
            nodes.OrderBy(name => name == node.Name),
            (name, token) => name == node.Name ? AnswerAsync(call(name)) : node.SendAsync(name, call(name), token),
            timeout,
            time,
            ended
        );
}
