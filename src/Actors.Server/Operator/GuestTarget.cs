using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Http;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Operator;

/// <summary>Has the first node that answers carry out the operations of a guest.</summary>
internal sealed class GuestTarget(MembershipGuest guest, IOptions<WriteOnceClusteringOptions> options, HostResolver resolver, OwnTls tls)
    : OperationTarget,
        IDisposable
{
    private readonly HttpMessageHandler _way = NodeClient.NewHandler(
        options.Value.ConnectTimeout,
        tls.Certificates,
        byName: false,
        resolver
    );

    /// <summary>The node that has begun the latest backup or restore for a caller of the HTTP API. It alone can go on with it.</summary>
    private volatile OperatorClient? _keeper;

    public override async Task<object?> InvokeAsync(OperationCall call)
    {
        var operation = call.Operation;
        if (operation.Failures == FailureStyle.Backups)
        {
            var keeper = operation.Path.Has("id") ? _keeper : null;
            return await (keeper ?? (_keeper = (await FindAsync(call.Ended)).Node)).InvokeAsync(call);
        }
        var (node, status) = await FindAsync(call.Ended);
        if (operation == NodeOperations.Status)
            return status;
        try
        {
            var result = await node.InvokeAsync(call);
            // Other statuses are about this guest's request, and would mislead the guest's own caller.
            return result is Refusal { Status: not 409, Type: not ProblemTypes.NodeNotFound } other ? new Refusal(other.Reason) : result;
        }
        catch (UnreachableException exception)
        {
            throw new ClusteringException(exception.Message, exception);
        }
    }

    public void Dispose() => _way.Dispose();

    /// <summary>The first node that answers may have lost its disk, and then makes no backup until it is replaced.</summary>
    public async Task<OperatorClient> FindVoterAsync(CancellationToken cancellationToken)
    {
        var (first, status) = await FindAsync(cancellationToken);
        return status.Nodes.FirstOrDefault(node => node.Votes) is { } voter && guest.Addresses.TryGetValue(voter.Name, out var address)
            ? OperatorClient.At(address.ToString(), _way, tls.Certificates is not null, guest.Name)
            : first;
    }

    /// <summary>Finds a node before anything is asked of it: half a backup must not go on at another one. In the middle of an upgrade,
    /// it prefers an upgraded node. The client has no connection of its own, and needs no disposal.</summary>
    public async Task<(OperatorClient Node, ClusterStatus Status)> FindAsync(CancellationToken cancellationToken)
    {
        var problems = new List<string>();
        (OperatorClient, ClusterStatus)? earlier = null;
        foreach (var address in guest.Addresses.Values)
        {
            var node = OperatorClient.At(address.ToString(), _way, tls.Certificates is not null, guest.Name);
            try
            {
                var status = await node.GetStatusAsync(cancellationToken);
                if (!status.IsFromEarlierNode)
                    return (node, status);
                earlier ??= (node, status);
            }
            catch (Exception exception) when (exception is UnreachableException or RefusedException)
            {
                node.Dispose();
                problems.Add(exception.Message);
            }
        }
        return earlier ?? throw new ClusteringException($"No node answers guest '{guest.Name}'. {string.Join(" ", problems)}");
    }
}
