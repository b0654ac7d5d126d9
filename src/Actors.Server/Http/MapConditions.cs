using System.Globalization;
using Microsoft.Net.Http.Headers;

namespace Actors.Server.Http;

/// <summary>Translates HTTP conditions for the map. The map compares with one version, or with no value, at the moment of the
/// change.</summary>
internal static class MapConditions
{
    public static string ETagOf(long version) => string.Create(CultureInfo.InvariantCulture, $"\"{version}\"");

    /// <summary>The version that a value must have to be set; null for any.</summary>
    /// <exception cref="ProblemException">The map does not support the condition, or the condition can never hold.</exception>
    public static long? VersionOfSet(Conditions conditions) =>
        conditions.Match switch
        {
            null => null,
            var match when Conditions.IsAny(match) => throw ProblemException.UnsupportedHeader(
                HeaderNames.IfMatch,
                "If-Match must contain exactly one ETag, not *. GET returns the current ETag."
            ),
            var match => VersionOf(match),
        };

    /// <summary>The version that a value must have to be removed; null for any.</summary>
    /// <inheritdoc cref="VersionOfSet" path="/exception"/>
    public static long? VersionOfRemoval(Conditions conditions) =>
        conditions.Match is null || Conditions.IsAny(conditions.Match) ? null : VersionOf(conditions.Match);

    /// <summary>Whether there must be no value.</summary>
    /// <inheritdoc cref="VersionOfSet" path="/exception"/>
    public static bool IsIfAbsent(Conditions conditions) =>
        conditions.NoneMatch switch
        {
            null => false,
            var tags when Conditions.IsAny(tags) => true,
            _ => throw ProblemException.UnsupportedHeader(
                HeaderNames.IfNoneMatch,
                "If-None-Match must be *, which sets the value only if the key does not exist."
            ),
        };

    private static long VersionOf(IList<EntityTagHeaderValue> tags)
    {
        long[] versions = [.. tags.Select(VersionOf).OfType<long>()];
        return versions switch
        {
            [var version] => version,
            [] => throw Conditions.Failed(
                "None of these ETags can match. GET returns the current ETag, a number in quotes. Weak ETags never match."
            ),
            _ => throw ProblemException.UnsupportedHeader(HeaderNames.IfMatch, "If-Match must contain exactly one ETag."),
        };
    }

    private static long? VersionOf(EntityTagHeaderValue tag) =>
        !tag.IsWeak
        && long.TryParse(tag.Tag.AsSpan().Trim('"'), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
        && ETagOf(version) == tag.Tag
            ? version
            : null;
}
