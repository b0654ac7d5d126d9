using Actors.Node.Configuration;
using Actors.Node.Lifetime;
using Actors.Server.Http;
using Microsoft.AspNetCore.Authorization;

namespace Actors.Node.Http;

/// <summary>What the server serves over HTTP, and to whom.</summary>
internal static class NodeHttp
{
    public const string Dashboard = "/dashboard";

    public static void AddNodeHttp(this WebApplicationBuilder builder, NodeSettings settings)
    {
        builder.AddHttp(settings.Http);
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.UseClusterCertificates().Limits.MaxConcurrentConnections = settings.Connections
        );
        builder.Services.AddSingleton<IAuthorizationMiddlewareResultHandler, CertifiedRoles>();
        builder.Services.AddAuthorization(options => CertifiedRoles.AddPolicies(options, settings.HasTls));
    }

    public static void UseNodeHttp(this WebApplication application, NodeSettings settings)
    {
        application.Use(AnswerProblemsAsync);
        application.Use(new RequestHosts(settings.Http).CheckAsync);
        application.Use(RouteRolloutAsync);
        application.UseRouting();
        application.Use(CertifiedRoles.IdentifyAsync);
        application.UseAuthorization();
        application.Use(RequireStartAsync);

        application.MapHealth("'actors status'");
        application.MapWriteOnceRollout();
        application.MapMetricsExport();
        application.MapGet("/", () => TypedResults.LocalRedirect(Dashboard)).AllowAnonymous();
        // Without TLS, the callers on this machine are operators, as they are at the operator port.
        var operators = settings.HasTls ? nameof(CallerRole.Operator) : null;
        var dashboard = application.MapWriteOnceDashboard(Dashboard, page =>
            (page.OperatorPolicy, page.TrustLocalhost, page.BackupDirectory) = (operators, !settings.HasTls, settings.Backups)
        );
        if (operators is not null)
            dashboard.RequireAuthorization(operators);
        if (settings.Api)
            application.MapWriteOnceApi("", api =>
            {
                (api.ReaderPolicy, api.WriterPolicy) = (nameof(CallerRole.Reader), nameof(CallerRole.Writer));
                (api.OperatorPolicy, api.TrustLocalhost) = (operators, !settings.HasTls);
            });
    }

    /// <summary>Checks where HTTP listens, whichever setting has said so. With TLS, an http:// address answers only probes.</summary>
    /// <exception cref="SettingsException">Other machines would reach it without a certificate.</exception>
    public static void RefuseOpen(NodeSettings settings, IEnumerable<string> bound)
    {
        if (settings is { HasTls: false, Insecure: false } && bound.FirstOrDefault(url => !HttpAddress.IsLoopback(url)) is { } open)
            throw SettingsException.Open(open, "--tls-ca, --tls-cert, --tls-key", "actors");
    }

    /// <summary>Manifests ask for the rollout probe at a path that earlier servers answer too, so those become ready.</summary>
    private static Task RouteRolloutAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Request.Path == "/health/ready" && context.Request.Query.ContainsKey("rollout"))
            context.Request.Path = "/health/rollout";
        return next(context);
    }

    private static async Task AnswerProblemsAsync(HttpContext context, RequestDelegate next)
    {
        context.Response.Headers.XContentTypeOptions = "nosniff";
        context.Response.Headers["Cross-Origin-Resource-Policy"] = "same-origin";
        try
        {
            // A browser shows its certificate for any page.
            if (!HttpMethods.IsGet(context.Request.Method))
                context.Request.RefuseForeignPage();
            await next(context);
        }
        catch (ProblemException problem) when (!context.Response.HasStarted)
        {
            await problem.WriteAsync(context);
        }
    }

    /// <summary>The dashboard has a page of its own for this.</summary>
    private static async Task RequireStartAsync(HttpContext context, RequestDelegate next)
    {
        var (services, path) = (context.RequestServices, context.Request.Path);
        if (
            !services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested
            && path.Value is not ("/" or "/health/live" or MetricsExtensions.Path)
            && !path.StartsWithSegments(Dashboard)
        )
            throw new ProblemException(
                StatusCodes.Status503ServiceUnavailable,
                NodeProblems.Starting,
                "The node is starting",
                await services.GetRequiredService<NodeSilo>().ProblemAsync(WriteOnceHealthChecksBuilderExtensions.Node) ?? "Ask again."
            );
        await next(context);
    }
}
