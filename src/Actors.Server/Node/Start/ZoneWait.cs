using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Delays the start of a silo in a new cluster until the nodes have taken their zones: a cluster that is ready should survive the
/// loss of one. It waits for no node that is down, since a majority may begin alone.</summary>
internal sealed partial class ZoneWait(MembershipHost node)
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(200),
        WaitMax = TimeSpan.FromSeconds(30);

    private readonly ILogger _logger = node.Settings.Loggers.CreateLogger(LogCategories.Start);

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        if (!node.Configuration.AwaitsZones || node.NotVotingReason is not null)
            return;
        var time = node.Settings.Time;
        for (var began = time.GetTimestamp(); time.GetElapsedTime(began) < WaitMax; )
        {
            var (nodes, present) = (await node.Reporter.DescribeAllAsync(cancellationToken), node.Configuration);
            if (nodes.Count < node.Cluster.Nodes.Count)
                return;
            if (!present.AwaitsZones && nodes.All(other => other.HasInherited && other.Configuration?.Epoch == present.Epoch))
                return;
            if (
                present.AwaitsZones
                && present.Members?.PlannedZones is null
                && node.Cluster.Members.ProblemOf(NodeDescription.ZonesOf(nodes)) is { } refusal
            )
            {
                LogRefused(node.Name, refusal);
                return;
            }
            await Task.Delay(AskInterval, time, cancellationToken);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node}: the cluster runs without zones. {Refusal}")]
    private partial void LogRefused(string node, string refusal);
}
