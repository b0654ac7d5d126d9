using Actors.Server.Operator;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Dashboard.Visits;

/// <summary>Decides which callers see the cluster, and which of them are operators, who see the application's data and press
/// buttons.</summary>
internal sealed class Visitors(IServiceProvider services, WriteOnceDashboardOptions options)
{
    private const string NameThem = "MapWriteOnceDashboard(\"/cluster\", o => o.OperatorPolicy = \"operators\")",
        NoPolicy =
            "Only operators see the application's data, and the application has not named them. Set their authorization policy: "
            + NameThem,
        Closed =
            "This page has no authorization. It opens only at http://localhost on the machine of the application, and outside the "
            + "environment Development only with the option TrustLocalhost, which is safe if no proxy runs on that machine. "
            + $"To admit operators from anywhere: {NameThem}.RequireAuthorization(\"operators\")";

    private readonly bool _trustsLocalhost = LocalCaller.Counts(services, options.TrustLocalhost);

    /// <summary>Without authorization, refuses all but local callers that are trusted or have the operators' policy.</summary>
    public async ValueTask<object?> FilterAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        call.HttpContext is var context
        && (HasAuthorization(context) || (context.IsLocal() && (_trustsLocalhost || await WhyNoOperatorAsync(context) is null)))
            ? await next(call)
            : TypedResults.Text(Closed, statusCode: StatusCodes.Status403Forbidden);

    /// <summary>Why a caller that may see the page is no operator; null if it is one.</summary>
    public async Task<string?> WhyNoOperatorAsync(HttpContext context)
    {
        // The application's CORS may let a script of another site read the answer. A link from there sends no Origin.
        if (context.Request.Headers.Origin.Count > 0 && context.Request.IsOfForeignPage())
            return "A page of another site may not read the application's data.";
        // The authorization of the page often admits every customer, and a proxy can make all of them look local.
        if (options.OperatorPolicy is not { } policy)
            return _trustsLocalhost && !HasAuthorization(context) ? null : NoPolicy;
        if (
            context.RequestServices.GetService<IAuthorizationPolicyProvider>() is not { } policies
            || await policies.GetPolicyAsync(policy) is not { } known
        )
            return $"OperatorPolicy is '{policy}', and the application has no such authorization policy.";
        var evaluator = context.RequestServices.GetRequiredService<IPolicyEvaluator>();
        return (await evaluator.AuthorizeAsync(known, await evaluator.AuthenticateAsync(known, context), context, context)).Succeeded
            ? null
            : $"Only operators see the application's data. Log in as a user that the policy '{policy}' admits.";
    }

    /// <summary>Whether the application has said which callers may see the page.</summary>
    private static bool HasAuthorization(HttpContext context) =>
        context.GetEndpoint()?.Metadata is { } metadata
        && (metadata.GetMetadata<IAuthorizeData>() is not null || metadata.GetMetadata<IAllowAnonymous>() is not null);
}
