using Actors.ClusterClient;
using Actors.ClusterClient.Relay;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Orleans.Concurrency;

namespace Actors.Server.Grains;

/// <summary>The endpoint of a node for clients. It runs where the call arrives, and keeps no state.</summary>
[StatelessWorker(1), Reentrant, GrainType(TypeName)]
internal sealed class ClientEndpointGrain(RegisterHost node, AcceptorEndpoint endpoint, NodeInspector inspector)
    : Grain,
        IClientEndpointGrain
{
    /// <summary>The name of the grain's type on the wire.</summary>
    public const string TypeName = "node";

    public Task<Handshake> HandshakeAsync() => endpoint.HandshakeAsync();

    public Task<BatchAnswer> ProcessAsync(string fingerprint, string to, byte[] batch) => endpoint.ProcessAsync(fingerprint, to, batch);

    public Task<RelayAnswer> RelayAsync(string fingerprint, RelayRequest request) => endpoint.RelayAsync(fingerprint, request);

    public Task<byte[]> ReadRangeAsync(byte[] request) => endpoint.MergeRangeAsync(request);

    public Task<IReadOnlyList<AcceptorView>> InspectAsync(string key) => inspector.GetAcceptorsAsync(new RegisterKey(key));

    public Task<int> TrimAsync(string log, long below)
    {
        var slot = new SlotKey(log, below);
        return KeySpace.KindOfAny(slot.Key) == KeyKind.Identity
            ? throw new ArgumentException($"Only nodes trim log '{log}'.", nameof(log))
            : node.TrimAsync(slot);
    }

    public Task<IReadOnlyList<NodeView>> NodesAsync() => inspector.GetNodesAsync();
}
