using System.Reflection;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Census;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Declarations;
using Actors.Server.Diagnostics;
using Actors.Server.Hosting;
using Actors.Server.Http;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Operator;

/// <summary>What the node of this silo reports about the cluster. The silo need not serve yet.</summary>
internal sealed class NodeReports(MembershipHost node, ClusterProblems problems, IServiceProvider services, [OwnClock] TimeProvider time)
{
    private SharedAnswer<ProblemList>? _problems;

    public Task<ClusterStatus> GetStatusAsync(CancellationToken cancellationToken = default) =>
        problems.CompleteAsync(AskNodesAsync(cancellationToken), cancellationToken);

    /// <summary>What a maintainer asks for first.</summary>
    public async Task<SupportReport> ReportAsync(CancellationToken cancellationToken) =>
        new(
            node.Name,
            time.GetUtcNow(),
            SupportReport.VersionsNow,
            SupportReport.Show(services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value),
            (await GetStatusAsync(cancellationToken)).ToShare(),
            Silo?.GetService<IClusterFigures>() is { } figures ? await figures.AskAsync(cancellationToken) : null,
            services.GetRequiredService<RecentLines>().All
        );

    /// <summary>The list that all callers share for some seconds.</summary>
    public Task<ProblemList> GetProblemsAsync() =>
        problems.IsMember
            ? (_problems ??= new(async () => (await GetStatusAsync()).ProblemList, WatchedProblems.Interval, time)).GetAsync()
            : throw ProblemException.NotReady("The node's silo does not run.");

    public void RequireRegisters()
    {
        if (Silo is null)
            throw new InvalidOperationException("This node has no registers yet: it is starting, or lacks AddWriteOnce.").Expected();
    }

    /// <summary>The services of the silo; null before its registers run. Before, some of them would be made too early.</summary>
    private IServiceProvider? Silo => node.HasApplicationRegisters ? services : null;

    /// <summary>An application that uses only registers and locks has no grain class either, but needs no guest.</summary>
    private bool IsServer =>
        Silo?.GetService<DeclaredSilos>()?.Own.IsServer() == true
        && (
            Assembly.GetEntryAssembly()?.GetName().Name == Gateways.Server
            || services.GetService<SiloCensus>()?.Latest?.Roster is { } roster
                && (roster.Kept.Count > 0 || roster.Silos().Any(silo => !node.Cluster.Knows(silo.Id.Name)))
        );

    /// <summary>The nodes and acceptors of the application's registers.</summary>
    private ClusterLayout Layout
    {
        get
        {
            var options = services.GetRequiredService<IOptions<WriteOnceOptions>>().Value;
            return node.Configuration.LayoutOf(
                StoreIds.Registers,
                options.Nodes.Count == 0 ? node.Identity.ToLayout() : new ClusterLayout(options.Nodes, options.Acceptors)
            );
        }
    }

    /// <summary>The status without the problems that silos report.</summary>
    public async Task<ClusterStatus> AskNodesAsync(CancellationToken cancellationToken)
    {
        var status = await SurveyAsync(cancellationToken);
        // Under overload, one pause of a process outlasts a message's timeout. Such a node is busy, and still votes.
        if (problems.IsMember && status.Nodes.Any(node => node.State == NodeState.Refusing))
            status = await SurveyAsync(cancellationToken);
        var order = status.Decides ? await ReadOrderAsync(status.Format, cancellationToken) : node.Hold.Known;
        var timeline = status.Decides ? await node.OwnBackups.Timeline.GlanceAsync() : node.OwnBackups.Timeline.Last;
        return status with
        {
            GuestHosts = node.Paxos.Versions?.Known.HostsOf(status.Guests) ?? [],
            IsFromServer = problems.IsMember && IsServer,
            FormatHeld = order.IsHeld,
            DespiteClients = order.DespiteClients,
            AwaitsApplicationUntil = order.IsHeld || order.DespiteApplication ? null : status.AwaitsApplicationUntil,
            Identity = timeline?.Cluster,
            Timeline = timeline?.Id,
            IsDrill = timeline is { IsDrill: true },
            Problems = [.. status.Problems, .. BackupProblems.OfDrill(timeline)],
        };
    }

    private async Task<ClusterStatus> SurveyAsync(CancellationToken cancellationToken)
    {
        var (asked, views) = (node.Reporter.StatusAsync(cancellationToken), ViewsAsync(cancellationToken));
        var guests = Silo?.GetService<IClusterFigures>()?.Guests ?? [];
        var statuses = await asked;
        return StatusView.Of(node.Identity.ClusterId, Layout, [.. (await views).Select(view => Confirm(view, statuses))], statuses, guests);
    }

    /// <summary>A view travels by a grain call, and Orleans keeps a half-open connection for many minutes. Votes travel to the port of the
    /// cluster transport, so an active silo that answers there is not down.</summary>
    private NodeView Confirm(NodeView view, IEnumerable<MembershipNodeStatus> statuses) =>
        !view.Answers
        && problems.IsMember
        && statuses.FirstOrDefault(status => status.Node == view.Node)?.Details is { Acceptors: { } told, Probes: { } silo }
        && services.GetRequiredService<LiveNodes>().Find(view.Node)?.Generation == silo.Generation
            ? new(view.Node, Answers: true, told.Problem, told.Incarnation, told.StoreId) { DiskAlmostFull = told.DiskAlmostFull }
            : view;

    /// <summary>A status answers also without a quorum, and then has the last order that this node has read.</summary>
    private async Task<FormatOrder> ReadOrderAsync(int format, CancellationToken cancellationToken)
    {
        using var late = new CancellationTokenSource(node.Settings.Options.MessageTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            return node.NotVotingReason is null ? await node.Hold.ReadAsync(format, either.Token) : node.Hold.Known;
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            return node.Hold.Known;
        }
    }

    /// <summary>What the acceptors of the application's registers answer, over the path of decisions.</summary>
    private async Task<IReadOnlyList<NodeView>> ViewsAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (Silo?.GetService<IClusterInspector>() is { } inspector)
                return await inspector.GetNodesAsync(cancellationToken);
        }
        catch (SiloUnavailableException)
        {
            // It stops.
        }
        return [.. Layout.Nodes.Select(name => new NodeView(name, Answers: false, $"The silo of {node.Name} does not serve.", null, null))];
    }
}
