using System.Text.Json.Serialization;

namespace Actors.Server.Transport;

/// <summary>What a node's probes have found, and what other nodes need to probe that node.</summary>
/// <param name="Generation">The generation of the node's silo.</param>
/// <param name="Token">What the silo's ports echo; null if they cannot be probed.</param>
/// <param name="GatewayPort">Null if the silo has no gateway.</param>
/// <param name="Faults">The probes that keep failing.</param>
internal sealed record ProbeReport(int Generation, Guid? Token, int? GatewayPort, IReadOnlyList<ProbeFault> Faults)
{
    /// <inheritdoc cref="NodeDescription.IsWhole"/>
    [JsonIgnore]
    public bool IsWhole => Faults?.All(fault => fault is { Node: not null, Part: not null, Detail: not null, Remedy: not null }) == true;
}

/// <summary>A failed probe.</summary>
/// <param name="Node">The probed node. A node probes its own disk and address.</param>
/// <param name="Generation">The generation of that node's silo. The fault says nothing about a later silo.</param>
/// <param name="Part">The probed part: one of the constants.</param>
/// <param name="Detail">What has failed, as a sentence.</param>
/// <param name="Remedy">What to do.</param>
/// <param name="Since">When the first of the consecutive failures happened.</param>
internal sealed record ProbeFault(string Node, int Generation, string Part, string Detail, string Remedy, DateTimeOffset? Since = null)
{
    public const string Disk = "disk",
        Address = "address",
        SiloPort = "silo port",
        Gateway = "gateway",
        Transport = "cluster transport";
}
