using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Server.Calls;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Http;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Operator;

/// <summary>Has the first node that answers carry out the operations of a guest.</summary>
internal sealed class GuestTarget(
    MembershipGuest guest,
    IOptions<WriteOnceClusteringOptions> options,
    HostResolver resolver,
    OwnTls tls,
    [OwnClock] TimeProvider time
) : OperationTarget, IDisposable
{
    private readonly HttpMessageHandler _way = NodeClient.NewHandler(
        options.Value.ConnectTimeout,
        tls.Certificates,
        byName: false,
        resolver
    );

    /// <summary>The node that has begun the latest backup or restore for a caller of the HTTP API. It alone can go on with it.</summary>
    private volatile OperatorClient? _keeper;

    private IEnumerable<OperatorClient> Nodes =>
        guest.Addresses.Values.Select(address => OperatorClient.At(address.ToString(), _way, tls.Certificates is not null, guest.Name));

    public override async Task<object?> InvokeAsync(OperationCall call)
    {
        var operation = call.Operation;
        if (operation.Failures == FailureStyle.Backups)
        {
            var keeper = operation.Path.Has("id") ? _keeper : null;
            return await (keeper ?? (_keeper = (await FindAsync(call.Ended)).Node)).InvokeAsync(call);
        }
        if (operation == NodeOperations.Status)
            return (await FindAsync(await AnsweringFirstAsync(call.Ended), call.Ended)).Status;
        var (node, _) = await FindAsync(call.Ended);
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
    public Task<(OperatorClient Node, ClusterStatus Status)> FindAsync(CancellationToken cancellationToken) =>
        FindAsync(Nodes, cancellationToken);

    /// <summary>Each paused node would delay the status by 4 s or more. Other calls keep the order, because the next one must find the
    /// same node.</summary>
    private async Task<IEnumerable<OperatorClient>> AnsweringFirstAsync(CancellationToken cancellationToken)
    {
        var (nodes, silent) = (Nodes.ToList(), 0);
        while (silent < nodes.Count && !await NodeCalls.TellAsync("", nodes[silent].GreetAsync, options.Value.MessageTimeout, time))
        {
            cancellationToken.ThrowIfCancellationRequested();
            silent++;
        }
        return [.. nodes[silent..], .. nodes[..silent]];
    }

    private async Task<(OperatorClient Node, ClusterStatus Status)> FindAsync(
        IEnumerable<OperatorClient> nodes,
        CancellationToken cancellationToken
    )
    {
        var problems = new List<string>();
        (OperatorClient, ClusterStatus)? earlier = null;
        foreach (var node in nodes)
        {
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
