using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Calls;

/// <summary>For call filters that delay the tick of a reminder, which its grain may unregister meanwhile.</summary>
internal static class DelayedTicks
{
    /// <summary>Asks the silo's reminder table, whichever provider stores it.</summary>
    public static async Task<bool> IsUnregisteredAsync(IOutgoingGrainCallContext tick, IServiceProvider silo) =>
        silo.GetService<IReminderTable>() is { } table && await table.ReadRow(tick.TargetId, (string)tick.Request.GetArgument(0)!) is null;
}
