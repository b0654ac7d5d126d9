using System.Text.Json;
using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Problems;

/// <summary>Tells the problems of one silo. Guests have it too, and they have no port but Orleans' own.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias("actors.problems")]
internal interface IProblemService : IGrainService
{
    /// <summary>A <see cref="ProblemReport"/> as JSON.</summary>
    [Alias("find")]
    Task<byte[]> FindAsync();
}

/// <inheritdoc cref="IProblemService"/>
internal sealed class ProblemService(GrainId id, Silo silo, ILoggerFactory loggers, SiloProblems problems)
    : GrainService(id, silo, loggers),
        IProblemService
{
    public async Task<byte[]> FindAsync() => JsonSerializer.SerializeToUtf8Bytes(await problems.FindAsync(), ReflectedJson.Web);
}
