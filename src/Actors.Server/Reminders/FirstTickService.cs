using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Reminders;

/// <summary>Tells the sender of a first tick that its handler has begun. The tick's own result cannot: an activation, a call filter and a
/// handler may all throw the same exception. The call needs no quorum.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias("actors.first-ticks")]
internal interface IFirstTickService : IGrainService
{
    [Alias("begun")]
    Task OnBegunAsync(GrainId grain, string reminder, long version);
}

/// <inheritdoc cref="IFirstTickService"/>
internal sealed class FirstTickService(GrainId id, Silo silo, ILoggerFactory loggers, WriteOnceReminderTable table)
    : GrainService(id, silo, loggers),
        IFirstTickService
{
    public Task OnBegunAsync(GrainId grain, string reminder, long version) => table.OnBegunAsync(grain, reminder, version);
}
