using System.Security.Claims;
using System.Text.Json;
using Actors.ClusterClient.Tls;
using Actors.Server.Http;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;

namespace Actors.Node.Http;

/// <summary>Gives callers the role of their certificate, answers those whose role is too small, and logs what operators change.</summary>
internal sealed partial class CertifiedRoles(ILoggerFactory loggers, TimeProvider time) : IAuthorizationMiddlewareResultHandler
{
    private readonly ILogger _audit = loggers.CreateLogger("Actors.Audit");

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

    /// <summary>Names the caller, for the audit log of the dashboard.</summary>
    public static Task IdentifyAsync(HttpContext context, RequestDelegate next)
    {
        if (context.GetClusterCaller() is { } caller)
            context.User = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, caller.Name)], "Certificate"));
        return next(context);
    }

    public async Task HandleAsync(RequestDelegate next, HttpContext context, AuthorizationPolicy policy, PolicyAuthorizationResult result)
    {
        if (!result.Succeeded)
            throw Refusal(context);
        await next(context);
        var request = context.Request;
        if (!HttpMethods.IsGet(request.Method) && request.Path.StartsWithSegments("/cluster"))
            LogLine(
                _audit,
                JsonSerializer.Serialize(
                    new
                    {
                        at = time.GetUtcNow(),
                        @event = "done",
                        caller = context.User.Identity?.Name,
                        from = context.Connection.RemoteIpAddress?.ToString(),
                        method = request.Method,
                        path = request.Path.Value,
                        status = context.Response.StatusCode,
                    }
                )
            );
    }

    private static ProblemException Refusal(HttpContext context) =>
        context.User.Identity?.Name is { } name
            ? new(
                StatusCodes.Status403Forbidden,
                NodeProblems.Forbidden,
                "The caller may not do this",
                $"'{name}' is a writer, and this is for operators: 'actors certificates operator NAME' makes their certificates."
            )
            : new(
                StatusCodes.Status403Forbidden,
                NodeProblems.NoCertificate,
                "A client certificate is required",
                "This server answers only callers with a certificate of its cluster, at an https:// address of --urls. "
                    + "'actors certificates operator NAME' makes one for the dashboard, and 'client NAME' for metrics and the API."
            );

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private static partial void LogLine(ILogger logger, string line);
}
