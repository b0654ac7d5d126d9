using Actors.ClusterClient.Orleans10;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Runtime.Services;
using Orleans.Services;

namespace Actors.Server.Data;

/// <summary>Works on the states and activations of one silo. It is reached by the silo's address: guests may share a name.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias("actors.silo-data")]
internal interface IDataService : IGrainService
{
    /// <inheritdoc cref="StateEditor.ChangeAsync"/>
    [Alias("change")]
    Task<StateChangeResult> ChangeAsync(StateChange change);

    /// <summary>Ends the activations of a grain on this silo: they finish their calls, and begin no other.</summary>
    /// <param name="grain">Its id, as it is stored.</param>
    /// <returns>Whether there was one.</returns>
    [Alias("deactivate")]
    Task<bool> DeactivateAsync(string grain);
}

/// <inheritdoc cref="IDataService"/>
internal sealed class DataService(GrainId id, Silo silo, ILoggerFactory loggers, IServiceProvider services)
    : GrainService(id, silo, loggers),
        IDataService
{
    private static readonly DeactivationReason Reason = new(
        DeactivationReasonCode.ApplicationRequested,
        "Its state has expired, or was changed from outside."
    );

    private readonly LocalActivations _activations = new(services);

    public Task<StateChangeResult> ChangeAsync(StateChange change) => services.GetRequiredService<StateEditor>().ChangeAsync(change);

    public Task<bool> DeactivateAsync(string grain)
    {
        var active = GrainTypes.ReadingsOf(grain).Select(_activations.Find).OfType<IGrainContext>().ToList();
        active.ForEach(activation => activation.Deactivate(Reason));
        return Task.FromResult(active.Count > 0);
    }
}

/// <summary>Finds the silos that have the class of a grain, and their <see cref="IDataService"/>.</summary>
internal sealed class DataServices(
    IServiceProvider services,
    DeclaredSilos silos,
    IClusterMembershipService members,
    IClusterManifestProvider manifests
) : GrainServiceClient<IDataService>(services)
{
    /// <summary>Null if the silo runs 0.5, or has no registers.</summary>
    public IDataService? Of(RunningSilo silo) =>
        silo.Declaration?.Find(FeatureKinds.Registers) is null ? null : GetGrainService(silo.Address);

    /// <summary>The active silos with the class. One that has not answered may have it.</summary>
    /// <param name="grain">The id of a grain, as it is stored.</param>
    /// <param name="patience">How long to wait for such a silo. It does not wait for one that is known to lack the class.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public async Task<List<RunningSilo>> HostsOfAsync(string grain, TimeSpan patience, CancellationToken cancellationToken)
    {
        var known = manifests.Current.Silos;
        var asked = members
            .CurrentSnapshot.Members.Values.Where(member =>
                member.Status == SiloStatus.Active && known.GetValueOrDefault(member.SiloAddress)?.HasClassOf(grain) != false
            )
            .Select(member => silos.FindAsync(member, patience, cancellationToken));
        return [.. (await Task.WhenAll(asked)).Where(silo => silo.Manifest?.HasClassOf(grain) != false)];
    }
}
