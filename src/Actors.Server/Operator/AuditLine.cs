using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Operator;

/// <summary>A line of the audit log.</summary>
/// <param name="At">When.</param>
/// <param name="Event">What happened: <c>done</c> or <c>denied</c>.</param>
/// <param name="Caller">The name of the caller; null if it is unknown.</param>
/// <param name="From">Its address.</param>
/// <param name="Method">The method of the request.</param>
/// <param name="Path">The path of the request, without its query.</param>
/// <param name="Status">The answer.</param>
/// <param name="Reason">Why it was denied.</param>
/// <param name="Unlogged">How many denials before this one were too many for the log.</param>
internal sealed record AuditLine(
    DateTimeOffset At,
    string Event,
    string? Caller,
    string? From,
    string Method,
    string Path,
    int Status,
    string? Reason = null,
    int? Unlogged = null
)
{
    /// <summary>The category of the log.</summary>
    public const string Category = "Actors.Audit";

    private static readonly JsonSerializerOptions Json = new(ReflectedJson.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>What was to be changed and how that has ended. Never a value.</summary>
    public string? Subject { get; init; }

    public override string ToString() => JsonSerializer.Serialize(this, Json);
}

/// <summary>The one writer of the audit log, for a logger of <see cref="AuditLine.Category"/>.</summary>
internal static partial class AuditLog
{
    [LoggerMessage(EventName = "LogLine", Message = "{Line}")]
    public static partial void Write(ILogger logger, LogLevel level, AuditLine line);
}
