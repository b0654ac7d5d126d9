using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Feeds;
using Actors.Server.Node;
using Actors.Server.Repairs;
using Actors.Server.Sweeps;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Compaction;

/// <summary>Has all nodes remove from their files what was cleared or overwritten before: the queues of streams are trimmed, this
/// node sweeps the cluster, and then each node compacts.</summary>
internal sealed class ClusterCompaction(
    RegisterHost registers,
    MembershipHost membership,
    CompactionJobs own,
    Sweeper sweeper,
    ClusterRepair repair,
    QueueTrims queues,
    IServiceProvider services,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <summary>Runs it, and tells now and then how far it is. The last status is over.</summary>
    /// <param name="cancellationToken">Ends the sweep. A node that has begun to compact goes on.</param>
    public async IAsyncEnumerable<CompactionStatus> RunAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var status = new CompactionStatus([
            .. registers.Node.Layout.Nodes.Select(node => new NodeCompaction(node, CompactionState.Running)),
        ]);
        var (swept, trims) = (0L, false);
        var sweeping = SweepAsync(now => Volatile.Write(ref trims, now), logs => Volatile.Write(ref swept, logs), cancellationToken);
        do
        {
            yield return status with
            {
                Swept = Volatile.Read(ref swept),
                TrimsQueues = Volatile.Read(ref trims),
            };
        } while (await Task.WhenAny(sweeping, Task.Delay(Interval, time, CancellationToken.None)) != sweeping);
        var (missed, problem, kept, behind, stays) = await sweeping;
        var full = missed.Count > 0 || problem is not null ? await FindFullDisksAsync() : [];
        if (problem is not null)
            problem = string.Join(' ', full.Values.Append(problem));
        for (var id = Guid.NewGuid(); ; await Task.Delay(Interval, time, cancellationToken))
        {
            var nodes = await Task.WhenAll(status.Nodes.Select(node => AskAsync(node, id, cancellationToken)));
            yield return status = new([.. nodes.Select(node => missed.Contains(node.Name) ? Unswept(node, full) : node)], null, problem)
            {
                Kept = kept,
                Feeds = behind,
                Stays = stays,
            };
            if (status.IsOver)
                yield break;
        }
    }

    /// <summary>What to tell of each node in its disk reserve. Such a node takes no part in repairs, and at last stops voting.</summary>
    private async Task<Dictionary<string, string>> FindFullDisksAsync() =>
        (await services.GetRequiredService<IClusterInspector>().GetNodesAsync())
            .Where(node => node.DiskAlmostFull is not null)
            .ToDictionary(node => node.Node, node => $"{node.DiskAlmostFull} Free or add space there first.");

    private static NodeCompaction Unswept(NodeCompaction node, Dictionary<string, string> full) =>
        node.State != CompactionState.Done
            ? node
            : node with
            {
                State = CompactionState.Down,
                Detail = full.TryGetValue(node.Name, out var disk)
                    ? $"The node has missed the sweep. {disk}"
                    : "The node has missed the sweep: it was down, did not vote, or still inherits.",
            };

    /// <summary>If it fails, the nodes still remove what they have deleted.</summary>
    private async Task<Swept> SweepAsync(Action<bool> onTrims, Action<long> onLogs, CancellationToken cancellationToken)
    {
        try
        {
            // First, because the sweep brings the queues' floors to a node that has missed them.
            var events = await queues.RunAsync(() => onTrims(true), cancellationToken);
            onTrims(false);
            var result = await sweeper.RunAsync(onLogs, cancellationToken);
            // A node that is missed is named anyway.
            var names = result.Missed.Count == 0 ? result.NamesStayBecause ?? await EmptyJournalsAsync(cancellationToken) : null;
            var ids = ActivatorUtilities.CreateInstance<KeptIds>(services);
            var kept = await ids.FindAsync(cancellationToken);
            var behind = await services.GetRequiredService<StateFeeds>().FindUnerasedAsync(cancellationToken);
            var problem = result.Failed > 0 ? $"The node could not trim {result.Failed} of the logs." : names;
            return new(result.Missed, problem, kept, behind, [.. events, .. await ids.FindMachinesAsync(cancellationToken)]);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            return new([], exception.Message, null, null, null);
        }
    }

    /// <summary>A node that stops saves its journal of repair, which may still name the purged states.</summary>
    /// <returns>Why those names may return to the files; null if they cannot.</returns>
    private async Task<string?> EmptyJournalsAsync(CancellationToken cancellationToken) =>
        await repair.TryEmptyJournalsAsync(cancellationToken)
            ? null
            : "The replicas could not be compared, so a node that stops may write the ids of cleared states to its disk again. "
                + "Run 'actors sync', and then compact again.";

    private async Task<NodeCompaction> AskAsync(NodeCompaction node, Guid id, CancellationToken cancellationToken)
    {
        if (node.State != CompactionState.Running)
            return node;
        if (node.Name == registers.Name)
            return own.Ask(id);
        var asked = JsonSerializer.SerializeToUtf8Bytes(id, WireJson.Default.Guid);
        var reply = await NodeCalls.AskAsync(node.Name, PostAsync, PeerClient.AnswerMax, time, cancellationToken);
        return reply.Failure switch
        {
            null => reply.Value!,
            var failure when NodeCalls.IsSilence(failure) => new(
                node.Name,
                CompactionState.Down,
                $"The node does not answer ({Silence.ReasonOf(failure)})."
            ),
            HttpRequestException { StatusCode: HttpStatusCode.ServiceUnavailable } => new(
                node.Name,
                CompactionState.Down,
                "The node is starting or stopping."
            ),
            var failure => new(node.Name, CompactionState.Failed, failure.Message),
        };

        async Task<NodeCompaction> PostAsync(CancellationToken token) =>
            WireJson.Read(
                await membership.Cluster.Peers.PostAsync(node.Name, Wire.Compact, asked, token),
                OperatorJson.Default.NodeCompaction
            );
    }

    private sealed record Swept(
        IReadOnlyList<string> Missed,
        string? Problem,
        KeptGrains? Kept,
        IReadOnlyList<FeedStatus>? Feeds,
        IReadOnlyList<KeptData>? Stays
    );
}
