using Actors.Infrastructure;
using Actors.Log.GrainStorage;
using Actors.Log.GrainStorage.Listing;
using Actors.Operations;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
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
    LiveNodes silos,
    IClusterManifestProvider manifests,
    IGrainFactory grains,
    ILocalSiloDetails local
) : ISiloData
{
    /// <summary>A list of logs goes on after this slot of each. Further on, it would skip logs such as <c>queue/0</c> after
    /// <c>queue</c>.</summary>
    private const long LastLikelySlot = 999_999_999_999;

    private static readonly string[] OfGrains = [GrainLogNames.States, .. UsageKey.Families];

    /// <summary>Adds this service, and <see cref="IGrainStates"/>.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton(static services =>
            ActivatorUtilities.CreateInstance<StateListing>(services, services.GetRequiredService<SiloRegisters>().Registers)
        );
        services.AddSingleton<UsageCounter>();
        services.AddSingleton<StateClasses>();
        services.AddSingleton<StateEditor>();
        services.AddSingleton<StoredData>();
        services.AddSingleton<ISiloData>(static services => services.GetRequiredService<StoredData>());
        services.TryAddSingleton<IGrainStates, GrainStates>();
    }

    /// <inheritdoc/>
    public Task<StatePage> ListStatesAsync(
        StateQuery query,
        string? after,
        int limit,
        bool withBytes,
        CancellationToken cancellationToken
    ) => states.ReadAsync(query, after, limit, withBytes, cancellationToken);

    /// <inheritdoc/>
    public Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken) => usage.GetAsync(recount, cancellationToken);

    /// <inheritdoc/>
    public Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        silo.Registers.ListPageAsync(prefix, after, limit, cancellationToken);

    /// <inheritdoc/>
    public async Task<LogPage> ListLogsAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        Paging.Require(limit);
        var (names, range) = (new List<string>(), new RegisterKey(KeySpace.Log + prefix).Value);
        var position = new RegisterKey(Paging.PositionOf(after, KeySpace.Log));
        while (true)
        {
            var page = await silo.Registers.ReadRangeAsync(new(RangeKind.Rows, range, position, RowsMax: 16), cancellationToken);
            foreach (var (key, _) in page.Registers)
            {
                if (key.CompareTo(position) <= 0 || !SlotKey.TryParse(key, out var slot))
                    continue;
                if (Array.Find(OfGrains, family => slot.Log.StartsWith(family, StringComparison.Ordinal)) is { } family)
                    position = RangeRequest.Past(KeySpace.Log + family);
                else if (names.Count == limit)
                    return new(names, Paging.TokenOf(position.Value));
                else
                {
                    position = new SlotKey(slot.Log, slot.Slot > LastLikelySlot ? SlotKey.SlotMax : LastLikelySlot).Key;
                    if (slot.Log.StartsWith(prefix, StringComparison.Ordinal))
                        names.Add(slot.Log);
                }
            }
            if (page.Upto is not { } upto)
                return new(names, null);
            position = upto.CompareTo(position) > 0 ? upto : position;
        }
    }

    /// <inheritdoc/>
    public Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        ReminderList.ReadAsync(Reminders, prefix, after, limit, services.GetRequiredService<TimeProvider>(), cancellationToken);

    /// <inheritdoc/>
    public async Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken) =>
        (await Reminders.ReadAsync(cancellationToken)).State.Find(grain, name) is not null
        && await AskAsync(local.Name, editor => editor.RemoveReminderAsync(GrainId.Parse(grain), name), cancellationToken);

    /// <inheritdoc/>
    public Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken) =>
        classes.Has(change.Id.Grain.Type) || silos.With(change.Id.Grain.Type, manifests.Current) is not [_, ..] others
            ? services.GetRequiredService<StateEditor>().ChangeAsync(change).WaitAsync(cancellationToken)
        : others.Find(other => other.Manifest.Grains.ContainsKey(GrainType.Create(DataGrain.Type))) is { Name: { } editor }
            ? AskAsync(editor, grain => grain.ChangeAsync(change), cancellationToken)
        : Task.FromResult(
            new StateChangeResult(
                StateChangeOutcome.Refused,
                null,
                $"The {change.Id} was not changed. Only silos of an earlier release have the class of its grain. Upgrade one of them."
            )
        );

    private WriteOnceReminderTable Reminders =>
        services.GetService<IReminderTable>() as WriteOnceReminderTable
        ?? throw new NotSupportedException("This application keeps no reminders in the registers: it does not call UseWriteOnceReminders.");

    private async Task<T> AskAsync<T>(string name, Func<IDataGrain, Task<T>> change, CancellationToken cancellationToken)
    {
        try
        {
            return await change(grains.GetGrain<IDataGrain>(name)).WaitAsync(cancellationToken);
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
