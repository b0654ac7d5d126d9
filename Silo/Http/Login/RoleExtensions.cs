using Actors.Node.Http;
using Microsoft.AspNetCore.Authorization;

namespace Actors.Silo.Http.Login;

/// <summary>Says who may call an endpoint. Every endpoint says it, or is open by <c>AllowAnonymous</c>.</summary>
internal static class RoleExtensions
{
    /// <summary>Only callers with this role or a greater one reach the endpoint.</summary>
    public static TBuilder For<TBuilder>(this TBuilder route, CallerRole least)
        where TBuilder : IEndpointConventionBuilder => route.RequireAuthorization(least.ToString());

    /// <summary>The policies that <see cref="For"/> names. An endpoint without one demands a login.</summary>
    public static void AddRoles(this AuthorizationOptions options)
    {
        foreach (var role in Enum.GetValues<CallerRole>())
            options.AddPolicy(role.ToString(), policy => policy.AddRequirements(new RoleRequirement(role)));
        options.FallbackPolicy = options.DefaultPolicy;
    }
}
