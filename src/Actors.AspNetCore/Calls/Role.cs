using Actors.Server.Http;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.AspNetCore.Calls;

/// <summary>The callers of some endpoints: those that the application names, or else those on its machine.</summary>
/// <param name="option">The option that names the policy.</param>
/// <param name="policy">Its value.</param>
/// <param name="followsGroup">Whether the authorization of the group is enough if there is no policy.</param>
/// <param name="trustsLocalhost">Whether callers on this machine count.</param>
internal sealed class Role(string option, string? policy, bool followsGroup, bool trustsLocalhost)
{
    public string Option => option;

    /// <summary>Whether the role can have callers, whatever its group says.</summary>
    public bool HasOwnCallers => policy is not null || trustsLocalhost;

    /// <summary>Whether any caller can reach an endpoint of this role.</summary>
    public bool HasCallers(EndpointMetadataCollection metadata) => HasOwnCallers || IsLeftToGroup(metadata);

    /// <summary>Lets only this role reach some endpoints.</summary>
    public TBuilder Guard<TBuilder>(TBuilder route)
        where TBuilder : IEndpointConventionBuilder => (policy is null ? route : route.RequireAuthorization(policy)).WithMetadata(this);

    /// <summary>Refuses a caller that the application's authorization has not checked for this role.</summary>
    /// <param name="metadata">That of its endpoint.</param>
    /// <exception cref="ProblemException">The caller does not have the role.</exception>
    public async ValueTask RequireAsync(HttpContext context, EndpointMetadataCollection metadata)
    {
        // With AllowAnonymous on the group, ASP.NET Core skips every policy, also that of a role.
        var isChecked = policy is not null ? metadata.GetMetadata<IAllowAnonymous>() is null : IsLeftToGroup(metadata);
        if (!isChecked && !await HasAsync(context))
            throw Refusal(context);
    }

    /// <summary>Whether the policy admits the caller or, without one, whether the caller is on this machine and that counts. A page of
    /// another site is not, even in a browser here, and whatever CORS allows it.</summary>
    public async Task<bool> HasAsync(HttpContext context)
    {
        var services = context.RequestServices;
        if (policy is null)
            return trustsLocalhost && context.IsLocal() && !context.Request.IsOfForeignPage();
        var demands = await services.GetRequiredService<IAuthorizationPolicyProvider>().GetPolicyAsync(policy)
            ?? throw new InvalidOperationException($"{option} is '{policy}', and the application has no such authorization policy.");
        var evaluator = services.GetRequiredService<IPolicyEvaluator>();
        return (await evaluator.AuthorizeAsync(demands, await evaluator.AuthenticateAsync(demands, context), context, context)).Succeeded;
    }

    private bool IsLeftToGroup(EndpointMetadataCollection metadata) =>
        followsGroup && (metadata.GetMetadata<IAllowAnonymous>() is not null || metadata.GetMetadata<IAuthorizeData>() is not null);

    private ProblemException Refusal(HttpContext context)
    {
        if (policy is not null)
            return ProblemException.Forbidden($"This call needs the authorization policy in {option}.");
        var advice =
            "This call has no authorization, so it answers only at localhost, and only if TrustLocalhost is true, which is the default in "
            + $"the environment Development. Set {option} in "
            + (followsGroup ? "MapWriteOnceApi, or add RequireAuthorization(...) or AllowAnonymous() to it." : "MapWriteOnceApi.");
        return trustsLocalhost && context.IsLocal()
            ? new(StatusCodes.Status403Forbidden, ProblemTypes.ForeignPage, "Cross-origin request refused", advice)
            : ProblemException.Forbidden(advice);
    }
}
