using Actors.ClusterClient;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>Keeps silos of 0.4 or earlier out of a cluster in the first format. In a later format, they refuse to start.</summary>
internal sealed partial class OldSilos(MembershipHost node)
{
    private readonly ILogger _logger = node.Settings.Loggers.CreateLogger(LogCategories.Start);
    private readonly LogThrottle _refusals = new(node.Settings.Time);

    private bool IsInFirstFormat => node.Configuration.Format < FormatRange.V10;

    /// <summary>Whether a request for this node's description comes from an old node. Builds before 0.3 send an address as the host. A
    /// starting node of 0.3 to 0.6 names no format, so it is asked for its own description, and has to retry until it answers.</summary>
    public async Task<bool> IsOldNodeAsync(HttpRequest request, string? asker)
    {
        if (request.Host.Value != node.Name)
            return true;
        if (!IsInFirstFormat || request.Query.ContainsKey("format") || asker?.Split('@')[0] is not { } name)
            return false;
        return node.Cluster.Peers.AddressOf(name) is { } address
            && (
                await node.Cluster.Peers.DescribeAsync(name, address, request.HttpContext.RequestAborted)
                ?? throw new BadHttpRequestException(
                    $"Node '{name}' has not reported its release.",
                    StatusCodes.Status503ServiceUnavailable
                )
            ).IsTooOld;
    }

    /// <summary>Denies an old guest the membership table. The requests of 0.5 look the same, so its guests are refused too.</summary>
    public void RefuseOldGuest(HttpContext context, string proposer)
    {
        if (!IsInFirstFormat || !ClientName.Is(proposer) || ClientName.FormatOf(proposer) > 0)
            return;
        var refusal = $"The guest at {context.Connection.RemoteIpAddress} runs release 0.5 or earlier. {FormatRange.UpgradeSteps}";
        if (_refusals.IsDue("guest"))
            LogRefused(_logger, node.Name, refusal);
        throw new BadHttpRequestException(refusal, StatusCodes.Status403Forbidden);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} refuses a guest. {Refusal}")]
    private static partial void LogRefused(ILogger logger, string node, string refusal);
}
