using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Reflection;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Tests;

/// <summary>What nodes would report, made up by a test.</summary>
internal sealed class MadeUpCluster : IClusterFigures, ISiloFigures, IClusterInspector
{
    private int _looks,
        _siloLooks,
        _minutes;

    /// <summary>The nodes; those with a problem do not answer.</summary>
    public IReadOnlyList<(string Node, string? Problem)> Nodes { get; set; } = [("n1", null), ("n2", null), ("n3", null)];

    /// <summary>A node with this problem answers, and does not know of the problem.</summary>
    public const string Unreachable = "Its peers cannot reach its silo port.";

    /// <summary>A node with this problem runs no silo, and tells the problem in the status.</summary>
    public const string LostDisk = "It has lost its disk.";

    /// <summary>A problem of the application.</summary>
    public ClusterProblem? Problem { get; set; }

    /// <summary>Nodes that have died after the status was made.</summary>
    public IReadOnlyList<string> JustDied { get; set; } = [];

    public ConcurrentDictionary<string, IReadOnlyList<AcceptorView>> Acceptors { get; } = [];

    public IReadOnlyList<string> Guests => ["g1"];

    public Task<IReadOnlyList<NodeReport>> AskAsync(CancellationToken cancellationToken = default)
    {
        var look = Interlocked.Increment(ref _looks);
        return Task.FromResult<IReadOnlyList<NodeReport>>([
            .. Nodes.Select(node =>
                node.Problem is null or Unreachable && !JustDied.Contains(node.Node)
                    ? new NodeReport(node.Node, null, Figures(look))
                    : new(node.Node, "No figures.", null)
            ),
        ]);
    }

    /// <summary>The nodes are servers. One guest does all the work, and another one has no registers.</summary>
    Task<IReadOnlyList<SiloReport>> ISiloFigures.AskAsync(CancellationToken cancellationToken)
    {
        var look = Interlocked.Increment(ref _siloLooks);
        var idle = ApplicationFigures.None with { Span = TimeSpan.FromSeconds(look) };
        return Task.FromResult<IReadOnlyList<SiloReport>>([
            new("g1", AddressOf(1), IsGuest: true, WorkOf(look, failed: 2 * look)),
            new("old", AddressOf(2), IsGuest: true, null),
            .. Nodes.Select((node, i) => new SiloReport(node.Node, AddressOf(3 + i), IsGuest: false, idle)),
        ]);
    }

    /// <summary>The late reminders count the questions.</summary>
    public Task<ApplicationRates?> AskMinuteAsync(CancellationToken cancellationToken) =>
        Task.FromResult(ApplicationRates.Of(WorkOf(60, failed: 0) with { LateTicks = Interlocked.Increment(ref _minutes) }));

    public static SiloAddress AddressOf(int port) => SiloAddress.New(IPAddress.Loopback, port, 1);

    /// <summary>35 writes a second, of 7 ms each.</summary>
    public static ApplicationFigures WorkOf(int second, int failed) =>
        new(
            TimeSpan.FromSeconds(second),
            new([], 0),
            new([new(TimeSpan.FromMilliseconds(7), 35 * second)], failed),
            4,
            0,
            TimeSpan.FromSeconds(3)
        );

    public Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        Task.FromResult(
            Acceptors.GetValueOrDefault(key.Value) ?? [.. Nodes.Select(node => new AcceptorView(node.Node, AcceptorState.Initial))]
        );

    public Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public Task<ClusterStatus> GetStatusAsync() =>
        Nodes.All(node => node.Problem is not null)
            ? throw new ClusteringException("No node answers guest 'g1'.")
            : Task.FromResult(
                new ClusterStatus
                {
                    Problems =
                    [
                        .. from node in Nodes
                        where node.Problem is not null
                        select new ClusterProblem
                        {
                            Name = "node-not-voting",
                            Subject = node.Problem,
                            Since = DateTimeOffset.UnixEpoch,
                            Silos = [node.Problem],
                            Detail = node.Problem,
                            Remedy = node.Problem,
                        },
                        .. Problem is null ? [] : new[] { Problem },
                    ],
                    Epoch = 7,
                    Format = 17,
                    Decides = Nodes.Count(node => node.Problem is not null) < 2,
                    Survives = new() { Zones = ["zone-n3"] },
                    Nodes =
                    [
                        .. Nodes.Select(node => new NodeStatus
                        {
                            Name = node.Node,
                            Zone = $"zone-{node.Node}",
                            PlannedZone = node.Node == "n2" ? "b" : $"zone-{node.Node}",
                            Share = 0.5,
                            BackgroundJobs = node.Problem is null
                                ? null
                                :
                                [
                                    new()
                                    {
                                        Name = "cleanup",
                                        Progress = "half",
                                        LastError = node.Problem,
                                    },
                                ],
                            State =
                                node.Problem is null ? NodeState.Voting
                                : node.Problem is Unreachable or LostDisk ? NodeState.Refusing
                                : NodeState.Silent,
                            Problem = node.Problem,
                        }),
                    ],
                }
            );

    /// <summary>An operator that only tells the status.</summary>
    public IClusterOperator NewOperator()
    {
        var proxy = DispatchProxy.Create<IClusterOperator, StatusOnly>();
        ((StatusOnly)proxy).Cluster = this;
        return proxy;
    }

    /// <summary>300 decisions between two looks, which are a second apart.</summary>
    private static NodeFigures Figures(int look) =>
        new(
            TimeSpan.FromSeconds(look),
            null,
            ["n3"],
            FastDecisions: 100 * look,
            0,
            0,
            0,
            [new DurationBucket(TimeSpan.FromMilliseconds(2), 100 * look)],
            look,
            TimeSpan.FromMilliseconds(look),
            look,
            look,
            look,
            look,
            Decided: 300 * look,
            StoreBytes: 5 << 20,
            Acceptors: 3
        );

    [SuppressMessage("Performance", "CA1852", Justification = "The proxy derives from it.")]
    internal class StatusOnly : DispatchProxy
    {
        public MadeUpCluster Cluster { get; set; } = null!;

        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod?.Name is nameof(IClusterOperator.GetStatusAsync) ? Cluster.GetStatusAsync() : throw new NotSupportedException();
    }
}
