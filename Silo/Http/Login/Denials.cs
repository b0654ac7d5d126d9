using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Problems;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;

namespace Actors.Silo.Http.Login;

/// <summary>Answers callers that may not do what they ask for. This is the only place that does so.</summary>
internal sealed class Denials(SiloSettings settings, Audit audit) : IAuthorizationMiddlewareResultHandler
{
    /// <summary>The problem of a caller whose role or keys are too few.</summary>
    public static ProblemException Forbidden(string reason) =>
        new(StatusCodes.Status403Forbidden, NodeProblems.Forbidden, "Permission denied", reason);

    public async Task HandleAsync(RequestDelegate next, HttpContext context, AuthorizationPolicy policy, PolicyAuthorizationResult result)
    {
        if (result.Succeeded)
        {
            audit.Watch(context, policy);
            await next(context);
            return;
        }
        var problem = result.Challenged ? Unknown(context) : Refused(result);
        audit.Denied(context, problem);
        if (settings.Login.HasPage && IsForBrowser(context.Request))
        {
            context.Response.Redirect(LoginEndpoints.AddressFor(context.Request));
            return;
        }
        if (problem.Status == StatusCodes.Status401Unauthorized)
        {
            await context.ChallengeAsync();
            if (context.Response.Headers.WWWAuthenticate.Count == 0)
                context.Response.Headers.WWWAuthenticate = ShownKey.Scheme;
        }
        await problem.WriteAsync(context);
    }

    /// <summary>Programs accept anything, or JSON.</summary>
    private static bool IsForBrowser(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) && request.GetTypedHeaders().Accept.Any(type => type.MediaType == "text/html");

    private ProblemException Unknown(HttpContext context) =>
        settings.Login.Kind == LoginKind.Certificates
            ? new ProblemException(
                StatusCodes.Status403Forbidden,
                NodeProblems.NoCertificate,
                "A client certificate is required",
                context.Request.IsHttps
                    ? "This server answers only callers with a certificate of its cluster: "
                        + "'client cluster certificates client NAME' makes one."
                    : "This server answers only callers with a certificate of its cluster. Use its https:// address."
            )
            : new ProblemException(
                StatusCodes.Status401Unauthorized,
                DemoProblems.NoLogin,
                "An API key is required",
                $"{(ShownKey.Of(context.Request) is null ? "This server answers only callers with a key" : "The key is not valid here")}. "
                    + "Send it in the header 'Authorization: Bearer KEY'; the command line takes --key-file."
            );

    private static ProblemException Refused(PolicyAuthorizationResult result) =>
        Forbidden(string.Join(' ', result.AuthorizationFailure!.FailureReasons.Select(reason => reason.Message).Distinct()));
}
