using Actors.Protocol.Node.Identity;
using Actors.Server.Membership;

namespace Actors.Server.Node.Start;

/// <summary>Delays the start of a silo while its cluster <see cref="ClusterConfiguration.IsOutdated"/>. The nodes update the format in the
/// background: see <see cref="Changes.AutomaticChanges"/>.</summary>
internal sealed class FormatWait(MembershipHost node)
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(100);

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        var time = node.Settings.Time;
        var waits = new WaitLog($"Node {node.Name}", node.Settings.Loggers.CreateLogger(LogCategories.Start), time);
        while (node.Configuration is { IsOutdated: true } outdated)
        {
            var heirs = node.Cluster.Reconfiguration.Heirs is [_, ..] names
                ? $", and the last change of nodes must end first. Start these nodes: {string.Join(", ", names)}"
                : "";
            waits.Wait(
                $"waits until the cluster has moved from format {outdated.Format} to {FormatRange.Present.Min}. That needs a majority of "
                    + $"the nodes{heirs}."
            );
            await Task.Delay(AskInterval, time, cancellationToken);
        }
    }
}
