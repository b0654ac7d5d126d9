using System.Globalization;
using Actors.Operations;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Actors.Server.Operator;

/// <summary>How the operator port differs from the HTTP API, whose handlers it calls. Since 0.4 it takes more spellings of some headers,
/// ignores others, and has fewer types of problems. Callers may rely on that.</summary>
internal static class OperatorDialect
{
    /// <summary>Writes the headers of a request as the API has them.</summary>
    /// <exception cref="ProblemException">The caller asks for a longer wait than there is.</exception>
    public static void Translate(HttpRequest request, string[] path)
    {
        var (headers, isMap) = (request.Headers, path is ["kv", ..]);
        var (match, id) = (headers.IfMatch.ToString(), headers[RequestParts.IdempotencyKey]);
        if (!isMap || match.Length == 0)
            headers.IfMatch = StringValues.Empty;
        else if (long.TryParse(match.Trim('"'), NumberStyles.None, CultureInfo.InvariantCulture, out var version))
            headers.IfMatch = MapConditions.ETagOf(version);
        if (!isMap || !HttpMethods.IsPut(request.Method) || headers.IfNoneMatch != "*")
            headers.IfNoneMatch = StringValues.Empty;
        if (isMap ? StringValues.IsNullOrEmpty(id) : id.Count > 1)
            headers.Remove(RequestParts.IdempotencyKey);
        else if (isMap && Guid.TryParse(id.ToString().Trim('"'), out var uuid))
            headers[RequestParts.IdempotencyKey] = (uuid == Guid.Empty ? Guid.AllBitsSet : uuid).ToString();
        if (headers[RequestParts.Prefer] is not [{ } prefer] || !prefer.StartsWith("wait=", StringComparison.Ordinal))
            headers.Remove(RequestParts.Prefer);
        else if (
            HttpMethods.IsGet(request.Method)
            && path is ["registers", .., not "acceptors"]
            && request.ReadWait() > RequestParts.WaitSecondsMax
        )
            throw ProblemException.Malformed($"The preference wait must be a number of seconds from 0 to {RequestParts.WaitSecondsMax}.");
    }

    /// <summary>The port knows no call that lacks a required field, and ignores three fields if they are malformed.</summary>
    public static string? TextOf(RequestField field, string? text) =>
        field.Accepts(text) ? text
        : field.IsRequired ? throw NoSuchCall()
        : field.Name is "othersMayBeDown" or "from" or "follow" ? null
        : text;

    public static ProblemException NoSuchCall() =>
        ProblemException.NotFound("There is no such call, or a part of it is missing. A later version may have it.");

    /// <summary>The problem with which the port answers an exception.</summary>
    public static ProblemException ProblemOf(Exception exception) =>
        ProblemException.Of(exception) switch
        {
            { Status: StatusCodes.Status400BadRequest or StatusCodes.Status413PayloadTooLarge } bad => ProblemException.Malformed(
                exception.Message,
                bad.Status
            ),
            { Type: not (ProblemTypes.LogFull or ProblemTypes.BrokenRegister or ProblemTypes.StateDiverged) } problem => problem,
            // Mostly its store is not open yet, or it stops.
            _ => ProblemException.NotReady(exception.Message),
        };
}
