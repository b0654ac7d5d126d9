using Actors.Server.Operator;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Dashboard.Visits;

/// <summary>Tells operators, who see the application's data, from other visitors.</summary>
internal static class Operators
{
    private const string NoPolicy =
        "Only operators see the application's data, and the application has not named them. Set their authorization policy: "
        + "MapWriteOnceDashboard(\"/cluster\", o => o.OperatorPolicy = \"operators\").";

    /// <summary>Why a caller that may see the page is no operator; null if it is one.</summary>
    public static async Task<string?> WhyNotAsync(HttpContext context, string? policy)
    {
        // The application's CORS may let a script of another site read the answer. A link from there sends no Origin.
        if (context.Request.Headers.Origin.Count > 0 && context.Request.IsOfForeignPage())
            return "A page of another site may not read the application's data.";
        // The authorization of the page often admits every customer, and a proxy can make all of them look local.
        if (policy is null)
            return LocalOnly.IsDecided(context) ? NoPolicy : null;
        var services = context.RequestServices;
        if (
            services.GetService<IAuthorizationPolicyProvider>() is not { } policies
            || await policies.GetPolicyAsync(policy) is not { } known
        )
            return $"OperatorPolicy is '{policy}', and the application has no such authorization policy.";
        var evaluator = services.GetRequiredService<IPolicyEvaluator>();
        return (await evaluator.AuthorizeAsync(known, await evaluator.AuthenticateAsync(known, context), context, context)).Succeeded
            ? null
            : $"Only operators see the application's data. Log in as a user that the policy '{policy}' admits.";
    }
}
