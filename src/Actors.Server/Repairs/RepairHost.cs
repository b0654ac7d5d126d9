using System.Text.Json;
using Actors.Runtime;
using Actors.Runtime.Tracing;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Repairs;

/// <summary>What repair needs of its node.</summary>
internal interface IRepairHost
{
    string Name { get; }

    /// <inheritdoc cref="DiskReserve.AlmostFull"/>
    string? AlmostFull { get; }

    PaxosNode StoreOf(string store);

    /// <summary>Has another node's <see cref="RepairCalls"/> answer.</summary>
    Task<byte[]> SendAsync(string other, RepairCall call, CancellationToken cancellationToken);
}

/// <summary>A node of our membership, with its cluster transport.</summary>
internal sealed class RepairHost(MembershipHost node, DiskReserve disk, INodeObserver? observer = null) : IRepairHost
{
    public string Name => node.Name;

    public string? AlmostFull => disk.AlmostFull;

    public PaxosNode StoreOf(string store) => node.Cluster.Reconfiguration.Stores.Require(store);

    public Task<byte[]> SendAsync(string other, RepairCall call, CancellationToken cancellationToken)
    {
        observer?.RequireLink(Name, other);
        return node.Cluster.Peers.PostAsync(
            other,
            Wire.Repair,
            JsonSerializer.SerializeToUtf8Bytes(call, WireJson.Default.RepairCall),
            cancellationToken
        );
    }
}
