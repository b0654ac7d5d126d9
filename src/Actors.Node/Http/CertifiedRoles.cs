using System.Security.Claims;
using Actors.ClusterClient.Tls;
using Actors.Server.Http;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;

namespace Actors.Node.Http;

/// <summary>Gives callers the role of their certificate, and answers those whose role is too small.</summary>
internal sealed class CertifiedRoles : IAuthorizationMiddlewareResultHandler
{
    /// <summary>Nodes and operators are operators, and any other certificate of the cluster is a writer's.</summary>
    public static CallerRole Of(ClusterRole role) =>
        role is ClusterRole.Node or ClusterRole.Operator ? CallerRole.Operator : CallerRole.Writer;

    /// <summary>Adds a policy with the name of each role. Without TLS, it admits every caller.</summary>
    public static void AddPolicies(AuthorizationOptions options, bool hasTls)
    {
        foreach (var least in Enum.GetValues<CallerRole>())
            options.AddPolicy($"{least}", policy => policy.RequireAssertion(call => !hasTls || RoleOf(call.Resource) >= least));

        static CallerRole? RoleOf(object? context) => ((HttpContext)context!).GetClusterCaller() is { } caller ? Of(caller.Role) : null;
    }

    /// <summary>Names the caller, for the audit log.</summary>
    public static Task IdentifyAsync(HttpContext context, RequestDelegate next)
    {
        if (context.GetClusterCaller() is { } caller)
            context.User = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, caller.Name)], "Certificate"));
        return next(context);
    }

    public Task HandleAsync(RequestDelegate next, HttpContext context, AuthorizationPolicy policy, PolicyAuthorizationResult result) =>
        result.Succeeded ? next(context) : throw Refusal(context);

    private static ProblemException Refusal(HttpContext context) =>
        context.User.Identity?.Name is { } name
            ? new(
                StatusCodes.Status403Forbidden,
                NodeProblems.Forbidden,
                "Permission denied",
                $"'{name}' is a writer, and this call is for operators. To make their certificates: actors certificates operator NAME"
            )
            : new(
                StatusCodes.Status403Forbidden,
                NodeProblems.NoCertificate,
                "A client certificate is required",
                "This server answers only callers with a certificate of its cluster, at an https:// address of --urls. "
                    + "For metrics and the API, the role client suffices. To make one for the dashboard: actors certificates operator NAME"
            );
}
