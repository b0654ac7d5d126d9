using System.Text.Json;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Actors.Protocol.Register;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Actors.Server.Http;

/// <summary>Ends an HTTP request with a problem (RFC 9457).</summary>
/// <param name="status">The status of the answer, 400 or more.</param>
/// <param name="type">The name by which programs know the problem, as in <c>no-quorum</c>.</param>
/// <param name="title">What is not done.</param>
/// <param name="detail">Why, and what to do.</param>
[GenerateSerializer, Alias("actors.operator-exception")]
public sealed class ProblemException(int status, string type, string title, string detail) : Exception(detail)
{
    [NonSerialized]
    private Dictionary<string, object?>? _extensions;

    /// <summary>The status of the answer.</summary>
    [Id(0)]
    public int Status { get; } = status;

    /// <summary>The name by which programs know the problem.</summary>
    [Id(1)]
    public string Type { get; } = type;

    /// <summary>What is not done.</summary>
    [Id(2)]
    public string Title { get; } = title;

    /// <summary>More members of the answer, by name. Default: none.</summary>
    public IDictionary<string, object?> Extensions => _extensions ??= [];

    /// <summary>The problem with which the HTTP API answers an exception of this library, or of a malformed request.</summary>
    /// <param name="exception">What has ended the request.</param>
    /// <param name="advice">What the caller does without a quorum or after an unknown outcome; null for the exception's own advice.</param>
    /// <returns>Null for any other exception.</returns>
    public static ProblemException? Of(Exception exception, string? advice = null)
    {
        return exception switch
        {
            ProblemException problem => problem,
            NoQuorumException { LacksRoom: true } => New(
                Status507InsufficientStorage,
                ProblemTypes.DiskAlmostFull,
                "The disk is almost full"
            ),
            NoQuorumException => New(Status503ServiceUnavailable, ProblemTypes.NoQuorum, "Too few nodes answer"),
            UnknownOutcomeException { IsOverloaded: true } => New(
                Status503ServiceUnavailable,
                ProblemTypes.Overloaded,
                "The cluster is overloaded"
            ),
            UnknownOutcomeException => New(Status504GatewayTimeout, ProblemTypes.UnknownOutcome, "The outcome is unknown"),
            SiloUnavailableException or BadHttpRequestException { StatusCode: >= 500 } => NotReady(exception.Message),
            LogFullException => New(Status503ServiceUnavailable, ProblemTypes.LogFull, "Too many changes wait"),
            VersionPendingException => New(Status503ServiceUnavailable, ProblemTypes.VersionPending, "An earlier version still runs"),
            QuotaExceededException => New(Status507InsufficientStorage, ProblemTypes.QuotaExceeded, "The quota is used up"),
            KeyValueHistoryException => New(Status410Gone, ProblemTypes.TooOld, "The requested changes are no longer retained"),
            LogTrimmedException => New(Status404NotFound, ProblemTypes.NotFound, "The log no longer has these slots"),
            IdReusedException => IdReused(exception.Message),
            InvariantException => New(Status500InternalServerError, ProblemTypes.BrokenRegister, "The register cannot be decided"),
            StateDivergedException => New(Status500InternalServerError, ProblemTypes.StateDiverged, "The state of this node is wrong"),
            BadHttpRequestException { StatusCode: Status413PayloadTooLarge } => new(
                Status413PayloadTooLarge,
                ProblemTypes.TooLarge,
                "The body is too large",
                $"{exception.Message} Store larger data elsewhere, and only a reference here."
            ),
            BadHttpRequestException { StatusCode: Status415UnsupportedMediaType } => NoJson(),
            BadHttpRequestException bad => Malformed(bad.Message, bad.StatusCode),
            // Kestrel throws this for a chunk whose size is not a 32-bit number.
            IOException { InnerException: OverflowException } => Malformed(exception.Message),
            _ => null,
        };

        ProblemException New(int status, string type, string title) =>
            new(status, type, title, exception is RegisterException open && advice is not null ? open.Advising(advice) : exception.Message);
    }

    /// <summary>Answers a request with the problem as JSON, even if the caller does not accept that. The <c>EventSource</c> of a browser
    /// would end at any status but 200, so in place of 429 or 5xx it gets an empty stream, and asks again.</summary>
    /// <param name="context">The request, whose answer has not begun.</param>
    public Task WriteAsync(HttpContext context)
    {
        if (Status is Status429TooManyRequests or >= 500 && MapReads.IsEventSource(context.Request))
            return MapReads.PutOffAsync(context, $"{Status} {Type}");
        var (request, response) = (context.Request, context.Response);
        var problem = new ProblemDetails
        {
            Type = Type,
            Title = Title,
            Status = Status,
            Detail = Message,
            Instance = context.Features.Get<IHttpRequestFeature>()?.RawTarget is { Length: > 0 } target
                ? target.Split('?')[0]
                : request.PathBase + request.Path,
            Extensions = Extensions,
        };
        response.StatusCode = Status;
        response.Headers.CacheControl = "no-store";
        if (Status == Status503ServiceUnavailable)
            response.Headers.RetryAfter = "1";
        return context.WriteBytesAsync(JsonSerializer.SerializeToUtf8Bytes(problem, HttpAnswers.Json), "application/problem+json");
    }

    internal static ProblemException Malformed(string detail, int status = Status400BadRequest) =>
        new(status, ProblemTypes.MalformedRequest, "The request is malformed", detail);

    internal static ProblemException MalformedKey(string detail) =>
        new(Status400BadRequest, ProblemTypes.MalformedKey, "The key is malformed", detail);

    internal static ProblemException UnsupportedHeader(string name, string detail) =>
        new(Status400BadRequest, ProblemTypes.UnsupportedHeader, $"The header {name} is not supported here", detail);

    internal static ProblemException Forbidden(string detail) =>
        new(Status403Forbidden, ProblemTypes.Forbidden, "Permission denied", detail);

    internal static ProblemException NotFound(string detail) => new(Status404NotFound, ProblemTypes.NotFound, "Not found", detail);

    internal static ProblemException NoJson() =>
        new(Status415UnsupportedMediaType, ProblemTypes.UnsupportedMediaType, "The body is not JSON", "Send the body as application/json.");

    internal static ProblemException IdReused(string detail) =>
        new(Status422UnprocessableEntity, ProblemTypes.IdempotencyKeyReused, "The Idempotency-Key was used for another change", detail);

    internal static ProblemException NotReady(string detail) =>
        new(Status503ServiceUnavailable, ProblemTypes.NotReady, "This node does not answer now", detail);
}
