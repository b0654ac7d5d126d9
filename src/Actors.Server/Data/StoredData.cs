using Actors.Log.GrainStorage.Listing;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Server.Data;

/// <summary>What the application has stored, as this silo finds it: for operators, the dashboard and <see cref="IGrainStates"/>.</summary>
internal sealed class StoredData(
    IServiceProvider services,
    SiloRegisters silo,
    StateListing states,
    UsageCounter usage,
    StateClasses classes,
    DeclaredSilos silos,
    DataServices others,
    IClusterManifestProvider manifests,
    IGrainFactory grains,
    ILocalSiloDetails local
) : ISiloData
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Adds this service, and <see cref="IGrainStates"/>.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton(static services =>
            ActivatorUtilities.CreateInstance<StateListing>(services, services.GetRequiredService<SiloRegisters>().Registers)
        );
        services.AddSingleton<UsageCounter>();
        services.AddSingleton<StateClasses>();
        services.AddGrainService<DataService>();
        services.AddSingleton<DataServices>();
        services.AddSingleton<ActiveGrains>();
        services.AddSingleton<StateEditor>();
        services.AddSingleton<StoredData>();
        services.AddSingleton<ISiloData>(static services => services.GetRequiredService<StoredData>());
        services.TryAddSingleton<IGrainStates, GrainStates>();
    }

    /// <inheritdoc/>
    public async Task<StatePage> ListStatesAsync(
        StateQuery query,
        string? after,
        int limit,
        bool withBytes,
        CancellationToken cancellationToken
    ) => await states.ReadAsync(await ResolveAsync(query, cancellationToken), after, limit, withBytes, cancellationToken);

    /// <summary>Lets <c>box</c> select the states of <c>BoxGrain&lt;T&gt;</c>, whose type is <c>box`1</c> with its arguments, unless a
    /// class or a state has the plain name.</summary>
    public async ValueTask<StateQuery> ResolveAsync(StateQuery query, CancellationToken cancellationToken) =>
        !query.IsExact
        && GenericOf(query.Prefix) is { } generic
        && await states.ReadAsync(query, null, 1, withBytes: false, cancellationToken) is { States: [], Next: null }
            ? query with
            {
                Prefix = generic,
            }
            : query;

    /// <inheritdoc/>
    public Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken) => usage.GetAsync(recount, cancellationToken);

    /// <inheritdoc/>
    public Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        silo.Registers.ListPageAsync(prefix, after, limit, cancellationToken);

    /// <inheritdoc/>
    public Task<LogPage> ListLogsAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        LogListing.ReadAsync(request => silo.Registers.ReadRangeAsync(request, cancellationToken), prefix, after, limit);

    /// <inheritdoc/>
    public async Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        var time = services.GetRequiredService<TimeProvider>();
        var page = await ReminderList.ReadAsync(Reminders, prefix, after, limit, time, cancellationToken);
        return page.Total == 0 && GenericOf(prefix) is { } generic
            ? await ReminderList.ReadAsync(Reminders, generic, after, limit, time, cancellationToken)
            : page;
    }

    /// <inheritdoc/>
    public async Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken) =>
        (await Reminders.ReadAsync(cancellationToken)).State.Find(grain, name) is not null
        && await AskAsync(
            local.Name,
            () => grains.GetGrain<IDataGrain>(local.Name).RemoveReminderAsync(GrainId.Parse(grain), name),
            cancellationToken
        );

    /// <inheritdoc/>
    public async Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken)
    {
        var here = services.GetRequiredService<StateEditor>();
        var isHere = here.Has(change.Id.Storage) && classes.Has(change.Id.Grain);
        if (isHere || await FindEditorAsync(change.Id, here, cancellationToken) is not { } silo)
            return await here.ChangeAsync(change).WaitAsync(cancellationToken);
        if (others.Of(silo) is { } service)
            return await AskAsync(silo.Name, () => service.ChangeAsync(change), cancellationToken);
        return silo.Manifest!.Grains.ContainsKey(GrainType.Create(DataGrain.Type))
            ? await AskAsync(silo.Name, () => grains.GetGrain<IDataGrain>(silo.Name).ChangeAsync(change), cancellationToken)
            : StateEditor.Refuse(change, "Only silos of an earlier release have the class of its grain. Upgrade one of them.");
    }

    private WriteOnceReminderTable Reminders =>
        services.GetService<IReminderTable>() as WriteOnceReminderTable
        ?? throw new NotSupportedException("This application keeps no reminders in the registers: it does not call UseWriteOnceReminders.");

    /// <summary>A silo with the class and the storage of a state, or else one with the storage; null for this silo.</summary>
    private async Task<RunningSilo?> FindEditorAsync(GrainStateId id, StateEditor here, CancellationToken cancellationToken)
    {
        var hosts = await others.HostsOfAsync(id.Grain.ToString(), Patience, cancellationToken);
        // A silo of 0.5 does not tell its storages.
        if ((hosts.Find(HasStorage) ?? hosts.Find(silo => silo is { HasAnswered: true, Declaration: null })) is { } host)
            return host;
        // Only a silo with the class knows whether the storage has MoveFrom.
        if (hosts.Find(silo => !silo.HasAnswered) is { } silent)
            throw new NoQuorumException($"The {id} was not changed. Silo '{silent.Name}' may have its class, and does not answer.");
        return here.Has(id.Storage) ? null : Array.Find(await silos.AllAsync(Patience, cancellationToken), HasStorage);

        bool HasStorage(RunningSilo silo) => silo.Declaration?.Find(FeatureKinds.Storage, id.Storage)?.ValueOf("Provider") == "WriteOnce";
    }

    /// <summary>What the ids of generic grains begin with, if a prefix is a grain type of which silos have only generic classes.</summary>
    private string? GenericOf(string prefix)
    {
        if (prefix is not [_, .., '/'])
            return null;
        var (plain, generic, all) = (GrainType.Create(prefix[..^1]), $"{prefix[..^1]}`", manifests.Current.AllGrainManifests);
        return
            !all.Any(manifest => manifest.Grains.ContainsKey(plain))
            && all.Any(manifest => manifest.Grains.Keys.Any(type => $"{type}".StartsWith(generic, StringComparison.Ordinal)))
            ? generic
            : null;
    }

    private static async Task<T> AskAsync<T>(string name, Func<Task<T>> change, CancellationToken cancellationToken)
    {
        try
        {
            return await change().WaitAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            throw new UnknownOutcomeException(
                $"Silo '{name}' has not confirmed the change: {LiveNodes.ReasonOf(name, exception)}",
                "It may still take effect. Repeat it.",
                exception
            );
        }
    }
}
