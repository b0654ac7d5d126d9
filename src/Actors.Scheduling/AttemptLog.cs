using Microsoft.Extensions.Logging;

namespace Actors.Scheduling;

/// <summary>What a process logs of its attempts.</summary>
internal static partial class AttemptLog
{
    private const string Attempt = "Schedule '{Schedule}': attempt {Number} at the occurrence of {Planned:u}";

    [LoggerMessage(
        LogLevel.Warning,
        "Schedule '{Schedule}': this node cannot begin or end its attempt at the occurrence of {Planned:u}, and tries again: {Problem}"
    )]
    public static partial void CannotAsk(this ILogger logger, Exception exception, string schedule, DateTime planned, string problem);

    [LoggerMessage(LogLevel.Information, Attempt + " begins here, with token {Token}.")]
    public static partial void Begins(this ILogger logger, string schedule, DateTimeOffset planned, int number, long token);

    [LoggerMessage(LogLevel.Information, "Schedule '{Schedule}': the occurrence of {Planned:u} is done, by attempt {Number}.")]
    public static partial void IsDone(this ILogger logger, string schedule, DateTimeOffset planned, int number);

    [LoggerMessage(LogLevel.Warning, Attempt + " has done its work, but the occurrence had a result by then.")]
    public static partial void TooLate(this ILogger logger, string schedule, DateTimeOffset planned, int number);

    [LoggerMessage(LogLevel.Warning, Attempt + " could not dispose its services. Its result is still recorded.")]
    public static partial void NotDisposed(this ILogger logger, Exception exception, string schedule, DateTimeOffset planned, int number);

    [LoggerMessage(LogLevel.Information, Attempt + " is over for this node, which stops. Another attempt follows.")]
    public static partial void Interrupted(this ILogger logger, string schedule, DateTimeOffset planned, int number);

    [LoggerMessage(LogLevel.Warning, Attempt + " is over, and its job has ended. {Why}")]
    public static partial void Over(this ILogger logger, string schedule, DateTimeOffset planned, int number, string why);

    [LoggerMessage(
        LogLevel.Warning,
        Attempt
            + " is over. {Why} Its job ignores its token and still runs in this process, with fencing token {Token}. The schedule goes on "
            + "without it."
    )]
    public static partial void Abandoned(this ILogger logger, string schedule, DateTimeOffset planned, int number, string why, long token);

    [LoggerMessage(LogLevel.Information, Attempt + " was abandoned, and now its job has ended.")]
    public static partial void AbandonedEnds(this ILogger logger, string schedule, DateTimeOffset planned, int number);

    [LoggerMessage(LogLevel.Error, Attempt + " failed. 'actors schedule list' tells what follows.")]
    public static partial void Fails(this ILogger logger, Exception exception, string schedule, DateTimeOffset planned, int number);
}
