using Actors.ClusterClient;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Placement;

namespace Actors.Server.Tests;

/// <summary>Orleans keeps a guest's route on the node that it first led to, also after that node has left the cluster.</summary>
public sealed class RemovedNodeRouteTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_guest_whose_first_routes_all_lead_to_a_removed_node_goes_on_while_that_runs()
    {
        await using var nodes = new NodeSet(4);
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => nodes.Fill(options, node)));
        var leaving = nodes.Services("n4").GetRequiredService<ILocalSiloDetails>().SiloAddress;
        await nodes.StartGuestAsync("guest", silo => silo.AddOutgoingGrainCallFilter(call => LeadAsync(call, leaving)));
        var (registers, cluster) = (
            nodes.Services("guest").GetRequiredService<IRegisters>(),
            nodes.Services("n1").GetRequiredService<IClusterOperator>()
        );
        await DecidesAsync(registers, "before");

        await ChangeSteps.UntilAcceptedAsync(() => cluster.RemoveAsync("n4", cancellationToken: Token));
        await ChangeSteps.WaitAsync(() => !nodes.Services("n4").GetRequiredService<RegisterHost>().Nodes.Contains("n4"));

        await DecidesAsync(registers, "after");
        var listed = await registers.ListPageAsync("", cancellationToken: Token);
        Assert.Equal(["after", "before"], listed.Registers.Select(register => register.Key.Value));
    }

    private static Task LeadAsync(IOutgoingGrainCallContext call, SiloAddress node)
    {
        if (call.InterfaceMethod.DeclaringType == typeof(IClientEndpointGrain) && call.TargetId.GetIntegerKey() < FirstRoutes.Count)
            RequestContext.Set(IPlacementDirector.PlacementHintKey, node);
        return call.Invoke();
    }

    private static Task DecidesAsync(IRegisters registers, string key)
    {
        var own = new Proposal(ProposalId.New(), new RegisterValue("shipped"u8.ToArray(), "text/plain"));
        return Eventually.IsAsync($"the guest decides '{key}'", async () =>
            (await registers.ProposeAsync(new(key), own, Token)).Proposal == own
        );
    }
}
