using Orleans.Runtime.Services;

namespace Actors.Server.Reminders;

/// <summary>Finds out whether a silo of 0.5 has reminders. It declares nothing, and its manifest does not show its services.</summary>
internal sealed class EarlierReminders(IServiceProvider services) : GrainServiceClient<IReminderService>(services)
{
    /// <exception cref="Exception">The silo has not answered.</exception>
    public async Task<bool> HasServiceAsync(SiloAddress silo, CancellationToken cancellationToken)
    {
        try
        {
            await GetGrainService(silo).GetReminders(GrainId.Create("none", "none"), cancellationToken);
            return true;
        }
        catch (OrleansMessageRejectionException exception)
            when (exception.Message.Contains("not active on this silo", StringComparison.Ordinal))
        {
            return false;
        }
    }
}
