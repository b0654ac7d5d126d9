using Actors.Providers;
using Actors.Server.Node;
using Actors.Server.Node.Start;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Reminders;

namespace Orleans.Hosting;

/// <summary>Reminders in write-once registers.</summary>
public static class RemindersSiloBuilderExtensions
{
    private static readonly ProviderKind Kind = new(
        "reminder table",
        typeof(IReminderTable),
        nameof(UseWriteOnceReminders),
        "To move the reminders to WriteOnce, add the other table first, copy its reminders, and then remove that table: see docs/move.md.",
        static type => type.FullName == "Orleans.Runtime.ReminderService.InMemoryReminderTable"
    )
    {
        MayBeWrapped = true,
        TakesOver = true,
    };

    /// <summary>
    /// Keeps the reminders of grains in the registers of the silos themselves, so that they outlive any of them, without a database. Needs
    /// <c>UseWriteOnce</c> or <c>AddWriteOnce</c> in the same silo. Each silo reads only its share of them, and keeps only
    /// those in memory that are due soon. No tick is skipped: several missed ones come late, as one.
    /// Silos without this call take no share of the reminders, and their grains use those of the others.
    /// <code>
    /// silo.UseWriteOnce(...).UseWriteOnceReminders();
    /// </code>
    /// </summary>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder UseWriteOnceReminders(this ISiloBuilder builder)
    {
        builder.AddReminders();
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, RegistersValidator>());
        ProviderClaim.Make(builder.Services, Kind, null, Demand.Ours, claim => Register(builder, claim));
        return builder;
    }

    private static void Register(ISiloBuilder builder, ProviderClaim claim)
    {
        SteadyClock.Add(builder.Services, ReminderTimeProviderNames.Reminders);
        ReminderFeature.AddService(builder.Services, claim);
        builder.Services.AddSingleton<IReminderTable>(services => services.GetRequiredService<WriteOnceReminderTable>());
        MachineStart.Add(builder.Services, services => services.GetRequiredService<WriteOnceReminderTable>().Store.OpenAsync);
    }
}
