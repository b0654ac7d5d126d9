using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Backups;

/// <summary>
/// Orleans stores with the subscriptions of a stream the address of the agent that delivers it, and tells that agent of each change. In a
/// restored cluster it is an agent of the old one, which may still run: a subscription that ends here would lose its events there. So a
/// call of an agent on a silo that is no member fails as if the agent had ended, and Orleans forgets it.
/// </summary>
/// <param name="services">Those of the silo. Its membership needs the filters, so it is looked up later.</param>
internal sealed class ForeignStreamAgents(IServiceProvider services) : IOutgoingGrainCallFilter
{
    private static readonly GrainType Agent = GrainType.Create("sys.svc.stream.agent");

    public Task Invoke(IOutgoingGrainCallContext context) =>
        context.TargetId.Type == Agent && SystemTargetGrainId.TryParse(context.TargetId, out var agent)
            ? InvokeAsync(context, agent.GetSiloAddress())
            : context.Invoke();

    private async Task InvokeAsync(IOutgoingGrainCallContext context, SiloAddress silo)
    {
        if (
            !services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot.Members.ContainsKey(silo)
            // It may just have joined.
            && (await services.GetRequiredService<IMembershipTable>().ReadAllAsync()).TryGet(silo) is null
        )
            throw new GrainExtensionNotInstalledException($"Silo {silo} is not a member of this cluster.");
        await context.Invoke();
    }
}
