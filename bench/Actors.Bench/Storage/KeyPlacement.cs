using Orleans.Placement;
using Orleans.Runtime.Placement;

namespace Actors.Bench.Storage;

/// <summary>Grain k goes to silo k mod 3, or to the last silo if there are fewer. So the first silo has a third of the grains of each kind,
/// also while the last one is down. Orleans' default goes by the load of the moment, and would place one kind better than
/// another.</summary>
[GenerateSerializer]
internal sealed class KeyPlacement : PlacementStrategy;

[AttributeUsage(AttributeTargets.Class)]
internal sealed class KeyPlacementAttribute() : PlacementAttribute(new KeyPlacement());

internal sealed class KeyPlacementDirector : IPlacementDirector
{
    public Task<SiloAddress> OnAddActivation(PlacementStrategy strategy, PlacementTarget target, IPlacementContext context)
    {
        var silos = context.GetCompatibleSilos(target).OrderBy(silo => silo.Endpoint.Port).ToList();
        return Task.FromResult(silos[(int)Math.Min(target.GrainIdentity.GetIntegerKey() % SiloSettings.Count, silos.Count - 1)]);
    }
}
