using System.Globalization;
using Actors.Operations;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Actors.Server.Operator;

/// <summary>How the operator port differs from the HTTP API, whose handlers it calls.</summary>
internal static class OperatorDialect
{
    /// <summary>Only the map takes conditions, and its version needs no quotes.</summary>
    public static void Translate(IHeaderDictionary headers, string[] path)
    {
        if (path is not ["kv", ..])
            headers.IfMatch = headers.IfNoneMatch = StringValues.Empty;
        else if (long.TryParse(headers.IfMatch, NumberStyles.None, CultureInfo.InvariantCulture, out var version))
            headers.IfMatch = MapConditions.ETagOf(version);
    }

    /// <summary>The port knows no call that lacks a required field.</summary>
    public static string? TextOf(RequestField field, string? text) => field.IsRequired && !field.Accepts(text) ? throw NoSuchCall() : text;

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
