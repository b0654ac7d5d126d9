using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Providers;
using Actors.Server.Calls;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Services;
using Orleans.Timers;

namespace Actors.Server.Reminders;

/// <summary>What each silo has of reminders, with our table, another one or none.</summary>
internal static class ReminderFeature
{
    /// <summary>Declares the table. Without one, grains on this silo use that of the others.</summary>
    public static void Add(IServiceCollection silo)
    {
        silo.Declare(static services => services.GetService<IReminderTable>() is { } table ? [Of(table, services)] : []);
        AddCalls(silo);
        // Before the application's filters, which may clear the request context.
        silo.Insert(0, ServiceDescriptor.Singleton<IIncomingGrainCallFilter, TickReceipt>());
    }

    /// <summary>Puts our service in the place of Orleans', unless another table is added after ours.</summary>
    public static void AddService(IServiceCollection silo, ProviderClaim claim)
    {
        OrleansCheck.Add(silo, Reliances.OfReminders);
        AddCalls(silo);
        silo.AddSingleton(services =>
        {
            // A wrapper asks for our table too.
            services.GetRequiredService<IReminderTable>();
            return new Choice(IsOurs: claim.IsResolved);
        });
        silo.TryAddSingleton<LateTicks>();
        silo.TryAddSingleton<DrillGate>();
        silo.AddSingleton<TickDelivery>();
        silo.Insert(0, ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, TickRefusals>());
        silo.AddSingleton<TickProblems>();
        silo.AddSingleton<IProblemSource>(static services => services.GetRequiredService<TickProblems>());
        silo.AddSingleton<ReminderTicker>();
        silo.AddSiloService<IReminderOwnerService, ReminderOwnerService>();
        silo.AddSiloService<IReminderNoticeService, ReminderNoticeService>();
        silo.AddSiloService<IFirstTickService, FirstTickService>();
        // Only Orleans' factory knows the address of a grain service.
        var create = new ServiceCollection().AddGrainService<ReminderService>()[0].ImplementationFactory!;
        silo.AddSingleton(services => (ReminderService)create(services));
        silo.AddSingleton<TableLifecycle>();
        var theirs = silo.IndexOf(silo.First(service => service.ServiceType == OrleansReminders.Service));
        Replace<IGrainService, ReminderService>(silo, theirs);
        Replace<IReminderService, ReminderService>(silo, theirs);
        Replace<ILifecycleParticipant<ISiloLifecycle>, TableLifecycle>(silo, theirs);
        Replace<IReminderRegistry, ReminderRouter>(silo, theirs);
    }

    private static void AddCalls(IServiceCollection silo)
    {
        silo.TryAddSingleton<KnownSilos>();
        silo.TryAddSingleton<ReminderShare>();
        silo.TryAddSingleton<IReminderSilos, ReminderNotices>();
        silo.TryAddSingleton<WriteOnceReminderTable>();
        silo.TryAddSingleton<OrleansReminders>();
        silo.TryAddSingleton<ReminderRouter>();
        silo.TryAddSingleton<IReminderRegistry>(static services => services.GetRequiredService<ReminderRouter>());
        silo.TryAddSingleton<SiloService<IReminderOwnerService>>();
        silo.TryAddSingleton<SiloService<IReminderNoticeService>>();
        silo.TryAddSingleton<SiloService<IFirstTickService>>();
    }

    /// <summary>Replaces the first registration of a service after a place.</summary>
    private static void Replace<TService, TOurs>(IServiceCollection silo, int after)
        where TOurs : TService
    {
        var (at, theirs) = silo.Index().First(each => each.Index > after && each.Item.ServiceType == typeof(TService));
        silo[at] = ServiceDescriptor.Singleton(typeof(TService), services =>
            services.GetRequiredService<Choice>().IsOurs
                ? services.GetRequiredService(typeof(TOurs))
                : theirs.ImplementationFactory?.Invoke(services) ?? ActivatorUtilities.CreateInstance(services, theirs.ImplementationType!)
        );
    }

    private static Feature Of(IReminderTable table, IServiceProvider services) =>
        Feature.Of(
            FeatureKinds.Reminders,
            "",
            (SettingNames.Provider, services.GetService<Choice>()?.IsOurs == true ? SettingNames.OurProvider : table.GetType().Name),
            (
                nameof(ReminderOptions.MinimumReminderPeriod),
                services.GetRequiredService<IOptions<ReminderOptions>>().Value.MinimumReminderPeriod
            )
        );

    private sealed record Choice(bool IsOurs);

    /// <summary>Starts and stops a wrapper of our table, as Orleans' service would.</summary>
    private sealed class TableLifecycle(IReminderTable table) : ILifecycleParticipant<ISiloLifecycle>
    {
        public void Participate(ISiloLifecycle lifecycle) =>
            lifecycle.Subscribe(nameof(TableLifecycle), ServiceLifecycleStage.RuntimeGrainServices, table.StartAsync, table.StopAsync);
    }
}
