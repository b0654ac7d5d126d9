using Actors.GrainState.Listing;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Calls;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Server.Data;

/// <summary>What the application has stored, as this silo finds it: for operators, the dashboard and <see cref="IGrainStates"/>.</summary>
internal sealed class StoredData(
    SiloRegisters silo,
    StateListing states,
    UsageCounter usage,
    StateChanges editors,
    StoredReminders reminders,
    TypeRenamer renamer,
    RunningClasses classes,
    IClusterManifestProvider manifests
) : ISiloData
{
    /// <summary>Adds this service, and <see cref="IGrainStates"/>.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton(static services =>
            ActivatorUtilities.CreateInstance<StateListing>(services, services.GetRequiredService<SiloRegisters>().Registers)
        );
        services.AddSingleton<UsageCounter>();
        services.AddSingleton<StateClasses>();
        services.AddSiloService<IDataService, DataService>();
        services.AddSingleton<DataServices>();
        services.AddSingleton<ActiveGrains>();
        services.AddSingleton<StateEditor>();
        services.AddSingleton<StateChanges>();
        services.AddSingleton<RunningClasses>();
        services.AddSingleton<ReminderList>();
        services.AddSingleton<StoredReminders>();
        services.AddSingleton<SubscriptionEditor>();
        services.AddSingleton<StoredSubscriptions>();
        services.AddSingleton<StoredJournals>();
        services.AddSingleton<TypeRenamer>();
        services.AddSingleton<ClasslessStates>();
        services.AddSingleton<MissingClasses>();
        services.AddHostedService(static services => services.GetRequiredService<MissingClasses>());
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<MissingClasses>());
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
    ) => await states.ReadAsync(await ResolveAsync(query, cancellationToken, after), after, limit, withBytes, cancellationToken);

    /// <summary>Lets <c>box</c> select the states of <c>BoxGrain&lt;T&gt;</c>, whose type is <c>box`1</c> with its arguments, unless a
    /// class or a state has the plain name.</summary>
    /// <param name="after">The token of a later page. It mostly shows which prefix the first page chose, and saves the probes.</param>
    public async ValueTask<StateQuery> ResolveAsync(StateQuery query, CancellationToken cancellationToken, string? after = null)
    {
        if (query.IsExact || GenericOf(query.Prefix) is not { } prefix || new StateCursor(query, after).IsAtPrefix)
            return query;
        var generic = query with { Prefix = prefix };
        var isGeneric =
            new StateCursor(generic, after).IsAtPrefix
            || (!await states.HasAnyAsync(query, cancellationToken) && await states.HasAnyAsync(generic, cancellationToken));
        return isGeneric ? generic : query;
    }

    /// <inheritdoc/>
    public Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken) => usage.GetAsync(recount, cancellationToken);

    /// <inheritdoc/>
    public Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        silo.Registers.ListPageAsync(prefix, after, limit, cancellationToken);

    /// <inheritdoc/>
    public Task<LogPage> ListLogsAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        LogListing.ReadAsync(request => silo.Registers.ReadRangeAsync(request, cancellationToken), prefix, after, limit);

    /// <inheritdoc/>
    public Task<GrainClass[]> ListClassesAsync(CancellationToken cancellationToken) => classes.ListAsync(cancellationToken);

    /// <inheritdoc/>
    public async Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        var page = await reminders.ListAsync(prefix, after, limit, cancellationToken) ?? throw StoredReminders.NoTable();
        return page.Total == 0 && GenericOf(prefix) is { } generic
            ? await reminders.ListAsync(generic, after, limit, cancellationToken) ?? page
            : page;
    }

    /// <inheritdoc/>
    public Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken) =>
        reminders.RemoveAsync(grain, name, cancellationToken);

    /// <inheritdoc/>
    public Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken) =>
        editors.MakeGuardedAsync(change, cancellationToken);

    /// <inheritdoc/>
    public Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
        editors.ImportAsync(changes).WaitAsync(cancellationToken);

    /// <inheritdoc/>
    public Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken cancellationToken) =>
        editors.RevertAsync(changes, isDryRun).WaitAsync(cancellationToken);

    /// <inheritdoc/>
    public Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken cancellationToken) =>
        renamer.StepAsync(rename, after, isDryRun, cancellationToken);

    /// <summary>What the ids of generic grains begin with, if a prefix is a grain type of which no silo has a plain class.</summary>
    private string? GenericOf(string prefix) =>
        prefix is [_, .., '/'] && !manifests.Current.AllGrainManifests.Any(silo => silo.Grains.ContainsKey(GrainType.Create(prefix[..^1])))
            ? $"{prefix[..^1]}`"
            : null;
}
