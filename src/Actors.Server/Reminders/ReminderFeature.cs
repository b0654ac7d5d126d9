using Actors.ClusterClient.Orleans10;
using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Timers;

namespace Actors.Server.Reminders;

/// <summary>What each silo has of reminders, with our table, another one or none.</summary>
internal static class ReminderFeature
{
    /// <summary>Declares the table. Without one, grains on this silo use that of the others.</summary>
    public static void Add(IServiceCollection silo)
    {
        silo.Declare(static services => services.GetService<IReminderTable>() is { } table ? [Of(table, services)] : []);
        silo.TryAddSingleton<ReminderShare>();
        silo.TryAddSingleton<IReminderRegistry, ReminderRouter>();
        silo.TryAddSingleton<SiloService<IFirstTickService>>();
        // Before the application's filters, which may clear the request context.
        silo.Insert(0, ServiceDescriptor.Singleton<IIncomingGrainCallFilter, TickReceipt>());
    }

    /// <summary>Has Orleans' reminder service tick the share of this silo instead of its part of the ring, unless another table is added
    /// after ours.</summary>
    public static void Share(IServiceCollection silo)
    {
        silo.TryAddSingleton<ReminderShare>();
        silo.TryAddSingleton<KnownSilos>();
        OrleansCheck.Add(silo, Reliances.OfReminders);
        Replace(silo, "ReminderRegistry", static (services, _, _) => new ReminderRouter(services));
        Replace(silo, "LocalReminderService", static (services, table, type) =>
            ActivatorUtilities.CreateInstance(services, type, WholeRing.For(table.Share = services.GetRequiredService<ReminderShare>()))
        );
    }

    private static void Replace(IServiceCollection silo, string name, Func<IServiceProvider, WriteOnceReminderTable, Type, object> ours)
    {
        var type = typeof(IReminderService).Assembly.GetType($"Orleans.Runtime.ReminderService.{name}", throwOnError: true)!;
        foreach (var theirs in silo.Where(service => !service.IsKeyedService && service.ImplementationType == type).ToList())
            silo[silo.IndexOf(theirs)] = ServiceDescriptor.Singleton(theirs.ServiceType, services =>
                services.GetRequiredService<IReminderTable>() is WriteOnceReminderTable table
                    ? ours(services, table, type)
                    : ActivatorUtilities.CreateInstance(services, type)
            );
    }

    private static Feature Of(IReminderTable table, IServiceProvider services) =>
        Feature.Of(
            FeatureKinds.Reminders,
            "",
            (SettingNames.Provider, table is WriteOnceReminderTable ? SettingNames.OurProvider : table.GetType().Name),
            (
                nameof(ReminderOptions.MinimumReminderPeriod),
                services.GetRequiredService<IOptions<ReminderOptions>>().Value.MinimumReminderPeriod
            )
        );
}
