using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Http;
using static Actors.Operations.NodeOperations;

namespace Actors.AspNetCore.Calls;

/// <summary>Passes operations to the silo, unless the application has its own status or its own <see cref="IClusterOperator"/>.</summary>
internal sealed class ApplicationTarget(HttpContext context, WriteOnceApiOptions options, Role operators) : OperationTarget
{
    private IClusterOperator Cluster => field ??= Api.OfSilo<IClusterOperator>(context);

    public override async Task<object?> InvokeAsync(OperationCall call) =>
        call.Request switch
        {
            _ when call.Operation == Status => await GetStatusAsync(call.Ended),
            _ when Cluster is ClusterOperator silo => await silo.Target.InvokeAsync(call),
            Replacement node => await ReplaceAsync(node, call.Ended),
            Addition node => Refusal.Of(await Cluster.AddAsync(node.Name, node.Address, node.OthersMayBeDown, call.Ended)),
            Removal node => Refusal.Of(await Cluster.RemoveAsync(node.Name, node.OthersMayBeDown, call.Ended)),
            Acceptors asked => Refusal.Of(await Cluster.SetAcceptorsAsync(asked.Count, asked.OthersMayBeDown, call.Ended)),
            Placement asked => Refusal.Of(await Cluster.SetZonesAsync(asked.Zones, call.Ended)),
            _ => throw Api.NoSilo(),
        };

    /// <summary>Readers are often all customers who have logged in.</summary>
    private async Task<ClusterStatus> GetStatusAsync(CancellationToken token)
    {
        var status = await (options.GetStatus ?? Cluster.GetStatusAsync)(token);
        return await operators.HasAsync(context)
            ? status
            : status.WithoutData("Only operators get the details, which may quote the application's data. 'actors status' has them.");
    }

    private async Task<Refusal?> ReplaceAsync(Replacement node, CancellationToken token)
    {
        var reason = node.Address is null
            ? await Cluster.ReplaceAsync(node.Name, node.OthersMayBeDown, token)
            : await Cluster.ReplaceAtAsync(node.Name, node.Address, node.OthersMayBeDown, token);
        return reason is null ? null : NodeHandlers.NotReplaced(node.Name, reason, await Cluster.GetStatusAsync(token));
    }
}
