using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;
using Orleans.Metadata;

namespace Actors.Server.GrainDirectory;

/// <summary>
/// Begins activations and calls of some grain classes only while the silo has its lease: of those with <see cref="SiloLeaseAttribute"/> or
/// a <see cref="WriteOnceGrainDirectory"/>. Calls are also what reminders, streams and timers make. All other grains pass, so a silo
/// without a lease can still be probed, and its node still votes.
/// </summary>
internal sealed class LeaseGate(IServiceProvider services, [OwnClock] TimeProvider time)
    : IIncomingGrainCallFilter,
        IConfigureGrainContextProvider,
        IConfigureGrainContext,
        IGrainMigrationParticipant
{
    private readonly ConcurrentDictionary<GrainType, bool> _demanding = [];
    private int _running;

    /// <summary>How many calls run that began with the lease.</summary>
    public int Running => Volatile.Read(ref _running);

    private SiloLeaseKeeper Lease =>
        field ??= services.GetService<SiloLeaseKeeper>()
            ?? throw new InvalidOperationException("This grain class demands the lease of its silo. Add silo.UseSiloLease().");

    /// <summary>Orleans asks this once for each grain class, before its first activation.</summary>
    public bool TryGetConfigurator(
        GrainType grainType,
        GrainProperties properties,
        [NotNullWhen(true)] out IConfigureGrainContext? configurator
    )
    {
        var demands =
            properties.Properties.ContainsKey(SiloLeaseAttribute.Property)
            || (
                properties.Properties.TryGetValue(WellKnownGrainTypeProperties.GrainDirectory, out var directory)
                && services.GetKeyedService<IGrainDirectory>(directory) is WriteOnceGrainDirectory
            );
        if (demands)
            _demanding.TryAdd(grainType, true);
        configurator = demands ? this : null;
        return demands;
    }

    /// <summary>Once the activation is registered, it waits for the lease before it reads its state, and again before
    /// <see cref="IGrainBase.OnActivateAsync"/>.</summary>
    public void Configure(IGrainContext context)
    {
        // The first participant, because the grain and its states do not exist yet.
        context.ObservableLifecycle.AddMigrationParticipant(this);
        foreach (var stage in new[] { GrainLifecycleStage.First, GrainLifecycleStage.Last })
            context.ObservableLifecycle.Subscribe(nameof(LeaseGate), stage, _ => WaitAsync(isPatient: false));
    }

    public void OnDehydrate(IDehydrationContext dehydrationContext) { }

    /// <summary>Refuses what a grain carries from its old silo to this one, because Orleans cannot wait here. The grain then begins as
    /// after a crash.</summary>
    public void OnRehydrate(IRehydrationContext rehydrationContext)
    {
        if (!Lease.IsHeld)
            throw new SiloUnavailableException("This silo has no lease, so the grain loses what it had in memory.");
    }

    public Task Invoke(IIncomingGrainCallContext context) =>
        _demanding.ContainsKey(context.TargetId.Type)
            // A timer that is refused a tick never ticks again, so ticks wait.
            ? RunAsync(context.Invoke, isPatient: context.InterfaceMethod.DeclaringType?.Name == "IGrainTimerInvoker")
            : context.Invoke();

    /// <summary>Begins a call once the silo has its lease.</summary>
    internal async Task RunAsync(Func<Task> call, bool isPatient)
    {
        while (true)
        {
            await WaitAsync(isPatient);
            Interlocked.Increment(ref _running);
            try
            {
                // Looks again once the call counts, so that no pause comes between the look and the call, or hides the call.
                if (Lease.IsHeld)
                {
                    await call();
                    return;
                }
            }
            finally
            {
                Interlocked.Decrement(ref _running);
            }
        }
    }

    private async Task WaitAsync(bool isPatient)
    {
        for (var since = time.GetTimestamp(); !Lease.IsHeld; )
            await Lease.ReclaimAsync(since, isPatient);
    }
}
