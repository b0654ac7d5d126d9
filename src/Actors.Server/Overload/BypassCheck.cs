using Actors.Infrastructure;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Overload;

/// <summary>Warns at the start if the sockets of this runtime cannot take the <see cref="Runtime.PoolBypass"/>.</summary>
internal sealed partial class BypassCheck(bool lacksBypass, ILogger<BypassCheck> logger) : IConfigurationValidator, IProblemSource
{
    private static readonly Finding Notice = new(
        ProblemNames.RuntimeUntested,
        $".NET {Environment.Version}",
        $"On .NET {Environment.Version}, lease renewals cannot overtake the application's work in the thread pool's queue. If work "
            + "waits there for over a second, this silo can lose its locks.",
        "Run the application on .NET 10 or 11, or upgrade the packages of Actors."
    );

    public void ValidateConfiguration()
    {
        if (lacksBypass)
            LogNotice(Notice.Detail, Notice.Remedy);
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(lacksBypass ? [Notice] : []);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} {Remedy}")]
    private partial void LogNotice(string problem, string remedy);
}
