using System.Globalization;
using System.Text;
using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Transport;
using Actors.Settings;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>Reads the headers, the query and the body of a request. Each method throws <see cref="ProblemException"/> if its part is
/// malformed.</summary>
internal static class RequestParts
{
    public const string IdempotencyKey = "Idempotency-Key",
        Prefer = "Prefer",
        ExpiresAfter = "Expires-After";

    /// <summary>The most seconds that a request waits for a decision.</summary>
    public const int WaitSecondsMax = 60;

    /// <summary>The id that the header Idempotency-Key gives a change; a new one if there is none.</summary>
    public static ProposalId ReadId(this HttpRequest request)
    {
        var header = request.Headers[IdempotencyKey];
        if (header.Count == 0)
            return ProposalId.New();
        // The id may be quoted, as in an ETag.
        return header.Count == 1 && Guid.TryParseExact(header[0]!.Trim('"'), "D", out var id) && id != Guid.Empty
            ? new ProposalId(id)
            : throw Malformed(
                ProblemTypes.MalformedIdempotencyKey,
                IdempotencyKey,
                "The header must be a uuid, such as 6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69, and not the empty one. Use a new uuid for each "
                    + "change."
            );
    }

    /// <summary>How many seconds the caller prefers to wait for a decision (RFC 7240, section 4.3); null if there is no such
    /// preference.</summary>
    public static int? ReadWait(this HttpRequest request)
    {
        foreach (var line in request.Headers[Prefer])
        foreach (var preference in line!.Split(','))
        {
            var (name, value) = preference.Split(';')[0].Split('=', 2, StringSplitOptions.TrimEntries) is [var left, var right]
                ? (left, right)
                : (preference.Trim(), "");
            if (!name.Equals("wait", StringComparison.OrdinalIgnoreCase))
                continue;
            // A text of many digits is a number too, even if no type holds it.
            if (value.Length == 0 || !value.All(char.IsAsciiDigit))
                throw Malformed(
                    ProblemTypes.MalformedPreference,
                    Prefer,
                    $"The preference wait must be a number of seconds from 0 to {WaitSecondsMax}, as in wait=10; it is '{value}'."
                );
            return int.TryParse(value, CultureInfo.InvariantCulture, out var seconds) ? seconds : int.MaxValue;
        }
        return null;
    }

    /// <summary>The content type that is kept with a value; empty if there is none.</summary>
    public static string ReadContentType(this HttpRequest request)
    {
        var header = request.Headers.ContentType;
        return header.Count <= 1 && header.ToString() is var value && RegisterValue.ProblemOfContentType(value) is null
            ? value
            : throw Malformed(
                ProblemTypes.MalformedContentType,
                "Content-Type",
                $"The header must occur once, with at most {RegisterValue.MaxContentTypeLength} characters of printable ASCII."
            );
    }

    /// <summary>The time after which an item is removed; null if it stays.</summary>
    public static TimeSpan? ReadExpiry(this HttpRequest request)
    {
        var text = request.Headers[ExpiresAfter].ToString();
        if (text.Length == 0)
            return null;
        if (!double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds))
            throw ProblemException.Malformed($"The header {ExpiresAfter} must be a number of seconds, as in 30; it is '{text}'.");
        return MapWrites.ProblemOfExpiry(seconds) is { } problem
            ? throw ProblemException.Malformed($"The header {ExpiresAfter} is '{text}'. {problem}")
            : TimeSpan.FromSeconds(seconds);
    }

    /// <summary>A parameter of the query; null if it is absent.</summary>
    /// <param name="expected">What it must be, as in "a number".</param>
    public static T? ReadQuery<T>(this HttpRequest request, string name, string expected)
        where T : struct, IParsable<T> =>
        request.Query[name] is not { Count: > 0 } given ? null
        : T.TryParse(given, CultureInfo.InvariantCulture, out var value) ? value
        : throw ProblemException.Malformed($"{name} must be {expected}; it is '{given}'.");

    /// <inheritdoc cref="RequestBody.ReadAsync" path="/exception"/>
    public static Task<byte[]> ReadBodyAsync(this HttpContext context, int bytesMax) =>
        RequestBody.ReadAsync(context, bytesMax, context.Features.Get<BodyBudget.Share>());

    /// <summary>The body as JSON. Its content type must say so: a foreign page cannot send that type without permission.</summary>
    public static async Task<T> ReadJsonAsync<T>(this HttpContext context)
    {
        var body = await context.ReadBodyAsync(RegisterValue.MaxBytes);
        if (!context.Request.HasJsonContentType() && (body.Length > 0 || !string.IsNullOrEmpty(context.Request.ContentType)))
            throw ProblemException.NoJson();
        try
        {
            var json = body.AsSpan(body.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0);
            return (json.IsEmpty ? default : JsonSerializer.Deserialize<T>(json, HttpAnswers.Json))
                ?? throw WrongJson(null, typeof(T), HttpAnswers.Json);
        }
        catch (JsonException mistake)
        {
            throw WrongJson(mistake, typeof(T), HttpAnswers.Json);
        }
    }

    /// <summary>The problem of a body that is not the expected JSON.</summary>
    /// <param name="mistake">What the serializer has thrown; null if there is no body.</param>
    /// <param name="expected">What the JSON describes.</param>
    /// <param name="json">How it was read.</param>
    public static ProblemException WrongJson(JsonException? mistake, Type expected, JsonSerializerOptions json) =>
        ProblemException.Malformed(
            mistake is null
                ? $"There is no body. It must be {JsonMistake.Allowed(expected, json)}."
                : $"The body is wrong. {JsonMistake.Of(mistake, expected, json)}"
        );

    private static ProblemException Malformed(string type, string header, string detail) =>
        new(StatusCodes.Status400BadRequest, type, $"The header {header} is malformed", detail);
}
