using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace Actors.Server.Http;

/// <summary>The conditions of a request on the present representation (RFC 9110, section 13.1).</summary>
/// <param name="Match">If-Match: one of these ETags, by strong comparison, or any representation; null if absent.</param>
/// <param name="NoneMatch">If-None-Match: none of these, by weak comparison, or no representation; null if absent.</param>
internal sealed record Conditions(IList<EntityTagHeaderValue>? Match, IList<EntityTagHeaderValue>? NoneMatch)
{
    /// <exception cref="ProblemException">A header is malformed.</exception>
    public static Conditions Of(HttpRequest request) =>
        new(Read(HeaderNames.IfMatch, request.Headers.IfMatch), Read(HeaderNames.IfNoneMatch, request.Headers.IfNoneMatch));

    /// <summary>Whether a list is <c>*</c>.</summary>
    public static bool IsAny(IList<EntityTagHeaderValue> tags) => tags is [var only] && only.Equals(EntityTagHeaderValue.Any);

    /// <summary>Checks If-Match and If-None-Match before a change.</summary>
    /// <param name="etag">The strong ETag of the representation; null if there is none.</param>
    /// <exception cref="ProblemException">412: a condition does not hold.</exception>
    public void Require(string? etag)
    {
        if (!Matches(etag) || IsExcluded(etag))
            throw FailedAt(etag);
    }

    /// <summary>The status of a GET: 304 if the caller already has the representation.</summary>
    /// <inheritdoc cref="Require"/>
    public int StatusOfRead(string etag) =>
        !Matches(etag) ? throw FailedAt(etag)
        : IsExcluded(etag) ? StatusCodes.Status304NotModified
        : StatusCodes.Status200OK;

    /// <summary>A condition does not hold for the representation with this ETag; null if there is none.</summary>
    public static ProblemException FailedAt(string? etag) =>
        Failed(etag is null ? "There is no value." : $"The value has the ETag {etag} now. GET shows it.");

    /// <summary>A condition does not hold.</summary>
    public static ProblemException Failed(string detail) =>
        new(StatusCodes.Status412PreconditionFailed, ProblemTypes.PreconditionFailed, "The precondition failed", detail);

    private bool Matches(string? etag) =>
        Match is null || (etag is not null && (IsAny(Match) || Match.Any(tag => !tag.IsWeak && tag.Tag == etag)));

    private bool IsExcluded(string? etag) =>
        NoneMatch is not null && etag is not null && (IsAny(NoneMatch) || NoneMatch.Any(tag => tag.Tag == etag));

    private static IList<EntityTagHeaderValue>? Read(string name, StringValues header)
    {
        if (header.Count == 0)
            return null;
        return
            EntityTagHeaderValue.TryParseStrictList([.. header!], out var tags) && (IsAny(tags) || !tags.Contains(EntityTagHeaderValue.Any))
            ? tags
            : throw new ProblemException(
                StatusCodes.Status400BadRequest,
                ProblemTypes.MalformedCondition,
                $"The header {name} is malformed",
                "The header must be * or a list of quoted ETags, as earlier responses have returned them."
            );
    }
}
