using System.Security.Claims;
using Actors.Node.Http;

namespace Actors.Silo.Http.Login;

/// <summary>A caller that has shown who it is.</summary>
/// <param name="Name">Its name, for the audit log and for its limit of requests.</param>
/// <param name="Role">What it may do.</param>
/// <param name="Prefixes">A writer's keys begin with one of these; null for all keys.</param>
internal sealed record Caller(string Name, CallerRole Role, IReadOnlyList<string>? Prefixes = null)
{
    /// <summary>The claims of a caller. Those of a token have the same names.</summary>
    public const string NameClaim = "sub",
        RoleClaim = "role",
        PrefixClaim = "prefix";

    /// <summary>The caller that claims describe; null if they give it no role.</summary>
    public static Caller? Of(ClaimsPrincipal claims)
    {
        // By name: as a number, any text of digits would be a role.
        var role = Enum.GetValues<CallerRole>()
            .Where(role =>
                claims.HasClaim(claim => claim.Type == RoleClaim && claim.Value.Equals($"{role}", StringComparison.OrdinalIgnoreCase))
            )
            .Max(role => (CallerRole?)role);
        string[] prefixes = [.. claims.FindAll(PrefixClaim).Select(claim => claim.Value)];
        return role is { } greatest
            ? new Caller(claims.FindFirstValue(NameClaim) ?? "", greatest, prefixes.Length > 0 ? prefixes : null)
            : null;
    }

    /// <summary>The claims that <see cref="Of"/> reads.</summary>
    /// <param name="scheme">How the caller has shown who it is.</param>
    public ClaimsPrincipal ToClaims(string scheme) =>
        new(
            new ClaimsIdentity(
                [
                    new Claim(NameClaim, Name),
                    new Claim(RoleClaim, Role.ToString()),
                    .. (Prefixes ?? []).Select(prefix => new Claim(PrefixClaim, prefix)),
                ],
                scheme,
                NameClaim,
                RoleClaim
            )
        );

    /// <summary>Why a writer may not write a key; null if it may. A null key is a request that names none.</summary>
    public string? ProblemOfWriting(string? key) =>
        Role == CallerRole.Operator
        || Prefixes is null
        || (key is not null && Prefixes.Any(prefix => key.StartsWith(prefix, StringComparison.Ordinal)))
            ? null
            : $"'{Name}' writes only keys that begin with {string.Join(" or ", Prefixes.Select(prefix => $"'{prefix}'"))}.";
}
