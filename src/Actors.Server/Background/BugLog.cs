using Actors.Infrastructure;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Background;

/// <summary>Logs the stack trace of an unexpected exception that would otherwise end as a mere message: each kind every 10 s.</summary>
internal sealed partial class BugLog(ILogger logger, TimeProvider time)
{
    private readonly ILogger _logger = new SafeLogger(logger);
    private readonly LogThrottle _said = new(time);

    /// <param name="work">What has failed.</param>
    /// <param name="exception">Ignored unless it is unexpected.</param>
    /// <param name="mayBeInput">Whether the caller's input may be the cause. The line is then no error.</param>
    public void Note(string work, Exception exception, bool mayBeInput = false)
    {
        if (exception.IsBug() && _said.IsDue($"{exception.GetType()} {exception.TargetSite?.DeclaringType} {exception.TargetSite}"))
            LogFailure(_logger, mayBeInput ? LogLevel.Information : LogLevel.Error, work, exception);
    }

    [LoggerMessage(Message = "Exception in {Work}. If the message does not explain the failure, report this stack trace.")]
    private static partial void LogFailure(ILogger logger, LogLevel level, string work, Exception exception);
}
