using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Reminders;

/// <summary>What a silo declares of its reminders, whichever table it has.</summary>
internal static class ReminderFeature
{
    /// <summary>The setting that names the table: <see cref="WriteOnceServices.Name"/>, or the class of another one.</summary>
    public const string Provider = "Provider";

    public static void Add(IServiceCollection silo) =>
        silo.Declare(static services => services.GetService<IReminderTable>() is { } table ? [Of(table, services)] : []);

    private static Feature Of(IReminderTable table, IServiceProvider services) =>
        Feature.Of(
            FeatureKinds.Reminders,
            "",
            (Provider, table is WriteOnceReminderTable ? WriteOnceServices.Name : table.GetType().Name),
            (
                nameof(ReminderOptions.MinimumReminderPeriod),
                services.GetRequiredService<IOptions<ReminderOptions>>().Value.MinimumReminderPeriod
            )
        );
}
