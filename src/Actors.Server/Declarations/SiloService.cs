using Microsoft.Extensions.Logging;

namespace Actors.Server.Declarations;

/// <summary>A grain service that callers address by its silo. It has no use for a range of Orleans' ring, and does not log that the range
/// changes whenever a silo comes or goes.</summary>
internal abstract class SiloService(GrainId id, Silo silo, ILoggerFactory loggers) : GrainService(id, silo, loggers)
{
    public sealed override Task OnRangeChange(IRingRange oldRange, IRingRange newRange, bool increased) => Task.CompletedTask;
}
