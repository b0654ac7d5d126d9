using Actors.Protocol.Node.Identity;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Warns in a node's log if its settings name another zone than the cluster has decided for it: once for each such zone.</summary>
/// <param name="node">This node.</param>
/// <param name="named">The zone in its settings; null if they name none.</param>
/// <param name="logger">For the warning.</param>
internal sealed partial class ZoneWarning(string node, string? named, ILogger logger)
{
    private string? _warnedOf;

    /// <summary>The node votes in this configuration.</summary>
    public void OnConfiguration(ClusterConfiguration configuration)
    {
        var members = configuration.Members;
        // A new cluster is about to take the zone, or says why it does not.
        if (named is null || configuration.AwaitsZones || members?.Nodes.ContainsKey(node) == false)
            return;
        var decided = members?.FinalZones.GetValueOrDefault(node);
        var difference =
            decided == named ? null
            : decided is null ? "has no zones"
            : $"counts it in zone {decided}";
        if (difference is not null && difference != _warnedOf)
            LogDiffers(node, named, difference);
        _warnedOf = difference;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Node {Node}: its settings name zone {Zone}, but the cluster {Decided}. Run 'actors zones', or correct the setting."
    )]
    private partial void LogDiffers(string node, string zone, string decided);
}
