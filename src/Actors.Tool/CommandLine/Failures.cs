using Actors.Infrastructure;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>From exceptions to named failures, one line each. A bug also has its stack trace.</summary>
internal static class Failures
{
    /// <param name="exception">What went wrong.</param>
    /// <param name="advice">See <see cref="ToolCommand.Advice"/>.</param>
    public static Answer Of(Exception exception, string advice) =>
        exception switch
        {
            UsageException => Answer.Failure(ExitCode.Usage, "usage", exception.Message),
            UnreachableException => Answer.Failure(ExitCode.Unknown, "unreachable", $"{exception.Message} {advice}".TrimEnd()),
            RefusedException or KeyValueHistoryException or VersionPendingException => Answer.Failure(
                ExitCode.Lost,
                "refused",
                exception.Message
            ),
            BackupException => Answer.Failure(ExitCode.Lost, "backup", exception.Message),
            UnwritableException => Answer.Failure(ExitCode.Lost, "unwritable", exception.Message),
            NoQuorumException no => Answer.Failure(ExitCode.Unknown, Answer.NoQuorum, no.Advising(advice)),
            LogFullException => Answer.Failure(ExitCode.Unknown, "log-full", exception.Message),
            QuotaExceededException => Answer.Failure(ExitCode.Lost, "quota-exceeded", exception.Message),
            UnknownOutcomeException open => Answer.Failure(ExitCode.Unknown, "unknown-outcome", open.Advising(advice)),
            TimeoutException => Answer.Failure(
                ExitCode.Unknown,
                "unknown-outcome",
                $"{exception.Message.ReplaceLineEndings(" ").TrimEnd('.')}. {advice}"
            ),
            OperationCanceledException => Answer.Failure(
                ExitCode.Unknown,
                "unknown-outcome",
                $"The command was interrupted before it had an answer. {advice}"
            ),
            InvalidDataException => Answer.Failure(ExitCode.Lost, "foreign-value", exception.Message),
            _ => exception.IsBug() ? Unnamed(exception).Noting($"{exception}") : Unnamed(exception),
        };

    private static Answer Unnamed(Exception exception) =>
        Answer.Failure(ExitCode.Unknown, "failed", $"{exception.GetType().Name}: {exception.Message.ReplaceLineEndings(" ")}");
}

/// <summary>The command line is invalid.</summary>
internal sealed class UsageException(string message) : Exception(message);
