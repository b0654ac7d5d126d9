using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>Keeps a stopping node up while other stopping nodes need its votes: first to leave the membership, which Orleans would
/// otherwise retry for minutes, then to record the marks of all stores. Ends before the node closes its transport.</summary>
internal sealed partial class ShutdownBarrier(
    MembershipSettings settings,
    KnownCluster cluster,
    MembershipStore store,
    VotingState voting,
    MembershipPaxos paxos
)
{
    // Silos that leave at the same moment may still contend for a version of the table, and Orleans pauses for seconds after each lost one.
    private static readonly TimeSpan GoodbyesMax = TimeSpan.FromSeconds(4),
        Max = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(100);

    private readonly ILogger _logger = settings.Loggers.CreateLogger<ShutdownBarrier>();
    private volatile bool _isAbandoned;

    /// <summary>Whether the silo is stopping and has not left the membership yet.</summary>
    public bool IsLeaving { get; private set; }

    /// <summary>Whether the node is stopping and has not recorded the marks yet.</summary>
    public bool IsRecording { get; private set; }

    /// <summary>The silo begins to stop. It needs the other nodes until <see cref="RunAsync"/> ends.</summary>
    public void Begin() => IsLeaving = IsRecording = true;

    /// <summary>The silo is to stop as in a crash, so it records nothing.</summary>
    public void Abandon() => _isAbandoned = true;

    /// <summary>Runs after the silo has left the membership. Ends when no reachable node needs this node, after 6 s, or on
    /// cancellation. Never throws.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        IsLeaving = false;
        using var late = new CancellationTokenSource(GoodbyesMax, settings.Time);
        using var enough = new CancellationTokenSource(Max, settings.Time);
        await WaitAsync(node => node.IsLeaving, late.Token, cancellationToken);
        await RecordAsync(enough.Token, cancellationToken);
        await WaitAsync(node => node.IsRecording, enough.Token, cancellationToken);
    }

    private async Task WaitAsync(Func<NodeDescription, bool> needs, CancellationToken enough, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(enough, cancellationToken);
        try
        {
            while ((await cluster.Peers.DescribeAsync(null, either.Token)).Any(needs))
                await Task.Delay(AskInterval, settings.Time, either.Token);
        }
        catch (OperationCanceledException) { }
    }

    private async Task RecordAsync(CancellationToken enough, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(enough, cancellationToken);
        try
        {
            await DecideStopAsync(either.Token);
        }
        catch (Exception exception) when (exception is ClusteringException or OperationCanceledException or NodeStoppedException)
        {
            if (!cancellationToken.IsCancellationRequested)
                LogNotRecorded(exception.Message);
        }
        IsRecording = false;
    }

    /// <summary>Decides the node's <see cref="StopRecord"/>. A node that does not vote records nothing: its store may be wrong.</summary>
    private async Task DecideStopAsync(CancellationToken cancellationToken)
    {
        if (_isAbandoned || paxos.Running is not { NotVotingReason: null } running || voting.Opened is not { } start)
            return;
        // Compare first: a recorded mark that the store has not reached would keep this node from voting permanently.
        if (await running.HearAsync(running.Marks) is not null)
            return;
        var marks = store.Others.ToDictionary(other => other.Name, _ => cluster.Memory.Marks);
        marks[StoreIds.Clustering] = running.Marks;
        var record = new StopRecord(marks).RecordedIn(cluster.Configuration);
        var key = NodeKeys.Stop(cluster.BoundName, start.Number);
        await paxos.Identity.ProposeAsync(key, new Proposal(ProposalId.New(), record.Encode()), cancellationToken);
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "This node could not record what it knows of the stores of all nodes, because no majority is left. All data is "
            + "safe. Do not put back an older copy of a store before the next start: the nodes may not detect it. {Problem}"
    )]
    private partial void LogNotRecorded(string problem);
}
