using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Reflection;
using System.Runtime.CompilerServices;
using Orleans.Reminders.Diagnostics;

namespace Actors.Server.Reminders;

/// <summary>What applications know of Orleans' reminder service, and Orleans keeps internal: its handles, metrics and events. See
/// <c>Reliances.OfReminders</c>.</summary>
internal sealed class OrleansReminders(OrleansInstruments instruments, ILocalSiloDetails own)
{
    private const string Handle = "Orleans.ReminderData, Orleans.Reminders";

    private static readonly DiagnosticListener? Listener =
        typeof(ReminderEvents).GetField("Listener", BindingFlags.Static | BindingFlags.NonPublic)?.GetValue(null) as DiagnosticListener;

    private readonly Histogram<double> _tardiness = instruments.Meter.CreateHistogram<double>("orleans-reminders-tardiness", "seconds");
    private readonly Counter<int> _delivered = instruments.Meter.CreateCounter<int>("orleans-reminders-ticks-delivered");

    /// <summary>The class of Orleans' service.</summary>
    public static Type Service =>
        field ??= typeof(IReminderService).Assembly.GetType("Orleans.Runtime.ReminderService.LocalReminderService", throwOnError: true)!;

    /// <summary>Grains store handles in their states, and take them to silos with other tables.</summary>
    public static IGrainReminder HandleOf(ReminderEntry entry) => (IGrainReminder)NewHandle(entry.GrainId, entry.ReminderName, entry.ETag!);

    /// <exception cref="InvalidCastException">No reminder service has made the handle.</exception>
    public static (GrainId Grain, string ETag) Open(IGrainReminder handle) => (GrainOf(handle), ETagOf(handle));

    public void Observe(Func<int> inMemory) =>
        instruments.Meter.CreateObservableGauge("orleans-reminders-active", inMemory, description: "The reminders in this silo's memory");

    public void OnLoaded() => Write(0, static (_, silo) => new ReminderEvents.ReminderServiceStarted(silo));

    public void OnRegistered(ReminderKey key) => Write(key, static (key, silo) => new ReminderEvents.Registered(key.Grain, key.Name, silo));

    public void OnUnregistered(ReminderKey key) =>
        Write(key, static (key, silo) => new ReminderEvents.Unregistered(key.Grain, key.Name, silo));

    public void OnSending(ReminderKey key, TickStatus status, TimeSpan tardiness)
    {
        _tardiness.Record(tardiness.TotalSeconds);
        Write((key, status), static (tick, silo) => new ReminderEvents.TickFiring(tick.key.Grain, tick.key.Name, tick.status, silo));
    }

    public void OnCompleted(ReminderKey key, TickStatus status)
    {
        _delivered.Add(1);
        Write((key, status), static (tick, silo) => new ReminderEvents.TickCompleted(tick.key.Grain, tick.key.Name, tick.status, silo));
    }

    public void OnFailed(ReminderKey key, TickStatus status, Exception exception) =>
        Write((key, status, exception), static (tick, silo) =>
            new ReminderEvents.TickFailed(tick.key.Grain, tick.key.Name, tick.status, tick.exception, silo)
        );

    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(Handle)]
    private static extern object NewHandle(GrainId grain, string name, string eTag);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "GrainId")]
    private static extern ref GrainId GrainOf([UnsafeAccessorType(Handle)] object handle);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "ETag")]
    private static extern ref string ETagOf([UnsafeAccessorType(Handle)] object handle);

    private void Write<TState, TEvent>(TState state, Func<TState, SiloAddress, TEvent> make)
    {
        if (Listener?.IsEnabled() == true && Listener.IsEnabled(typeof(TEvent).Name))
            Listener.Write(typeof(TEvent).Name, make(state, own.SiloAddress));
    }
}
