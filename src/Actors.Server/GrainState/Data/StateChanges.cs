using Actors.Server.Declarations;

namespace Actors.Server.Data;

/// <summary>Has each <see cref="StateChange"/> made by a silo that can check and store it.</summary>
internal sealed class StateChanges(StateEditor here, StateClasses classes, DeclaredSilos silos, DataServices others, IGrainFactory grains)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <inheritdoc cref="Operations.ILiveData.ChangeStateAsync"/>
    public async Task<StateChangeResult> MakeAsync(StateChange change, CancellationToken cancellationToken)
    {
        var isHere = here.Has(change.Id.Storage) && classes.Has(change.Id.Grain);
        if (isHere || await FindEditorAsync(change.Id, cancellationToken) is not { } silo)
            return await here.ChangeAsync(change).WaitAsync(cancellationToken);
        if (others.Of(silo) is { } service)
            return await DataServices.AskAsync(silo, () => service.ChangeAsync(change), cancellationToken);
        return silo.Manifest!.HasClass(DataGrain.Type)
            ? await DataServices.AskAsync(silo, () => grains.GetGrain<IDataGrain>(silo.Name).ChangeAsync(change), cancellationToken)
            : StateEditor.Refuse(change, "Only silos of an earlier release have the class of its grain. Upgrade one of them.");
    }

    /// <summary>A silo with the class and the storage of a state, or else one with the storage; null for this silo.</summary>
    private async Task<RunningSilo?> FindEditorAsync(GrainStateId id, CancellationToken cancellationToken)
    {
        var hosts = await others.HostsOfAsync(id.Grain.ToString(), Patience, cancellationToken);
        // A silo of 0.5 does not tell its storages.
        if ((hosts.Find(HasStorage) ?? hosts.Find(silo => silo is { HasAnswered: true, Declaration: null })) is { } host)
            return host;
        // Only a silo with the class knows whether the storage has MoveFrom.
        if (hosts.Find(silo => !silo.HasAnswered) is { } silent)
            throw new NoQuorumException($"The {id} was not changed. Silo '{silent.Name}' may have its class, and does not answer.");
        return here.Has(id.Storage) ? null : Array.Find(await silos.AllAsync(Patience, cancellationToken), HasStorage);

        bool HasStorage(RunningSilo silo) => silo.Declaration?.FindStorage(id.Storage) is not null;
    }
}
