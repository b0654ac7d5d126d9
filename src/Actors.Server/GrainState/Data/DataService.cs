using System.Text.Json;
using Actors.ClusterClient.Orleans10;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Actors.Server.Declarations;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Services;
using Orleans.Timers;

namespace Actors.Server.Data;

/// <summary>Works on the states, reminders and activations at one silo, found by its address: guests may share a name.</summary>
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
    /// <remarks>Silos of 0.9 call it.</remarks>
    [Alias("deactivate")]
    Task<bool> DeactivateAsync(string grain);

    /// <summary>Does the same as <see cref="DeactivateAsync"/> for many grains.</summary>
    [Alias("deactivate-each")]
    Task<bool[]> DeactivateEachAsync(string[] grains);

    /// <summary><see cref="RunningClasses.Own"/> as JSON.</summary>
    [Alias("list-classes")]
    Task<byte[]> ListClassesAsync();

    /// <summary>A <see cref="ReminderPage"/> as JSON, for a silo of 0.9 during the conversion.</summary>
    [Alias("list-reminders")]
    Task<byte[]> ListRemindersAsync(string prefix, string? after, int limit);

    /// <summary>The number of reminders of each grain type that is not among these, for such a silo.</summary>
    [Alias("count-classless-reminders")]
    Task<Dictionary<string, int>> CountClasslessRemindersAsync(HashSet<string> classes);

    /// <summary>Registers a reminder for another grain, and then removes it. If that grain has one of this name, it keeps it unless it is
    /// overwritten.</summary>
    /// <returns>Whether the reminder existed.</returns>
    [Alias("move-reminder")]
    Task<bool> MoveReminderAsync(string grain, string name, string target, DateTimeOffset next, TimeSpan period, bool overwrites);

    /// <summary><see cref="SubscriptionEditor.ReadSubscribersAsync"/> of some streams.</summary>
    [Alias("read-subscribers")]
    Task<string[][]> ReadSubscribersAsync(string[] streams, string storage);

    /// <inheritdoc cref="SubscriptionEditor.RemoveAsync"/>
    [Alias("unsubscribe")]
    Task<bool> UnsubscribeAsync(string stream, string storage, string? grain);
}

/// <inheritdoc cref="IDataService"/>
internal sealed class DataService(GrainId id, Silo silo, ILoggerFactory loggers, IServiceProvider services)
    : GrainService(id, silo, loggers),
        IDataService
{
    private static readonly DeactivationReason Reason = new(
        DeactivationReasonCode.ApplicationRequested,
        "The grain's state has expired, or was changed from outside."
    );

    private readonly LocalActivations _activations = new(services);

    private ReminderStore Reminders => services.GetRequiredService<WriteOnceReminderTable>().Store;

    private SubscriptionEditor Subscriptions => services.GetRequiredService<SubscriptionEditor>();

    private TimeProvider Time => services.OwnClock();

    public Task<StateChangeResult> ChangeAsync(StateChange change) => services.GetRequiredService<StateEditor>().ChangeAsync(change);

    public Task<bool> DeactivateAsync(string grain)
    {
        var active = GrainTypes.ReadingsOf(grain).Select(_activations.Find).OfType<IGrainContext>().ToList();
        active.ForEach(activation => activation.Deactivate(Reason));
        return Task.FromResult(active.Count > 0);
    }

    public Task<bool[]> DeactivateEachAsync(string[] grains) => Task.WhenAll(grains.Select(DeactivateAsync));

    public Task<byte[]> ListClassesAsync() =>
        Task.FromResult(
            JsonSerializer.SerializeToUtf8Bytes(services.GetRequiredService<RunningClasses>().Own, OperatorJson.Default.GrainClassArray)
        );

    public async Task<byte[]> ListRemindersAsync(string prefix, string? after, int limit) =>
        JsonSerializer.SerializeToUtf8Bytes(
            await services.GetRequiredService<ReminderList>().ReadAsync(Reminders, prefix, after, limit, CancellationToken.None),
            OperatorJson.Default.ReminderPage
        );

    /// <summary>On another thread: a large table would delay the other calls.</summary>
    public Task<Dictionary<string, int>> CountClasslessRemindersAsync(HashSet<string> classes) =>
        Task.Run(() => ReminderList.CountClasslessAsync(Reminders, classes, CancellationToken.None));

    public Task<string[][]> ReadSubscribersAsync(string[] streams, string storage) =>
        Task.Run(() => Task.WhenAll(streams.Select(stream => Subscriptions.ReadSubscribersAsync(stream, storage))));

    public Task<bool> UnsubscribeAsync(string stream, string storage, string? grain) =>
        Task.Run(() => Subscriptions.RemoveAsync(stream, storage, grain));

    /// <summary>Orleans' registry also starts and stops the timers, which a change of the table would leave for minutes.</summary>
    public async Task<bool> MoveReminderAsync(
        string grain,
        string name,
        string target,
        DateTimeOffset next,
        TimeSpan period,
        bool overwrites
    )
    {
        var (registry, classes) = (services.GetRequiredService<IReminderRegistry>(), services.GetRequiredService<StateClasses>());
        var to = classes.Identify(GrainId.Parse(target));
        foreach (var from in GrainTypes.ReadingsOf(grain))
        {
            if (await registry.GetReminder(from, name) is not { } old)
                continue;
            var due = next - Time.GetUtcNow();
            if (overwrites || await registry.GetReminder(to, name) is null)
                await registry.RegisterOrUpdateReminder(to, name, due > TimeSpan.Zero ? due : TimeSpan.Zero, period);
            await registry.UnregisterReminder(from, old);
            return true;
        }
        return false;
    }
}

/// <summary>Finds the silos that have the class of a grain, and their <see cref="IDataService"/>.</summary>
internal sealed class DataServices(
    SiloService<IDataService> service,
    DeclaredSilos silos,
    IClusterMembershipService members,
    IClusterManifestProvider manifests
)
{
    /// <summary>Null if the silo has not answered, or has no registers.</summary>
    public IDataService? Of(RunningSilo silo) => silo.Declaration?.Find(FeatureKinds.Registers) is null ? null : service.At(silo.Address);

    /// <summary>The active silos with the class. One that has not answered may have it.</summary>
    /// <param name="grain">The id of a grain, as it is stored.</param>
    /// <param name="timeout">How long to wait for such a silo. It does not wait for one that is known to lack the class.</param>
    public async Task<List<RunningSilo>> HostsOfAsync(string grain, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var known = manifests.Current.Silos;
        var asked = members
            .CurrentSnapshot.Members.Values.Where(member =>
                member.Status == SiloStatus.Active && known.GetValueOrDefault(member.SiloAddress)?.HasClassOf(grain) != false
            )
            .Select(member => silos.FindAsync(member, timeout, cancellationToken));
        return [.. (await Task.WhenAll(asked)).Where(silo => silo.Manifest?.HasClassOf(grain) != false)];
    }
}
