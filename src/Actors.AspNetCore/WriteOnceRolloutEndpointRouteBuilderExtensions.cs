using Actors.Server.Health;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Maps the probes that pace a rolling restart of the nodes.</summary>
public static class WriteOnceRolloutEndpointRouteBuilderExtensions
{
    private const ushort WaitSeconds = 300;

    private const string Behind = "The nodes are not known to be in sync yet. 'actors status' shows all nodes.";

    /// <summary>
    /// Serves two calls for Kubernetes, without a login. <c>?wait=SECONDS</c> limits the wait of each: 0 to 65,535, by default 300.
    /// <list type="bullet">
    /// <item><c>GET /health/rollout</c> is a readiness probe. It answers 200 while the health check <c>node</c> passes, and otherwise 503.
    /// After a start, it also answers 503 until all nodes have been in sync once.</item>
    /// <item><c>GET /health/prestop</c> is a <c>preStop</c> hook, and stops nothing itself. It answers 200 after 10 s, or later when all
    /// nodes are in sync; and 503 at its limit. Only a node that votes in a cluster with a quorum waits for the other nodes.</item>
    /// </list>
    /// </summary>
    /// <param name="endpoints">The endpoints of a web application whose silo has <c>UseWriteOnce</c>.</param>
    /// <returns>The group of both calls, for conventions such as <c>RequireHost</c>.</returns>
    /// <exception cref="InvalidOperationException">The application has no such silo.</exception>
    public static RouteGroupBuilder MapWriteOnceRollout(this IEndpointRouteBuilder endpoints)
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        if (endpoints.ServiceProvider.GetService<IServiceProviderIsService>()?.IsService(typeof(Rollout)) == false)
            throw new InvalidOperationException($"{nameof(MapWriteOnceRollout)} needs a silo with UseWriteOnce in this application.");
        var health = endpoints.MapGroup("/health").AllowAnonymous().DisableRateLimiting().ExcludeFromDescription();
        health.MapGet("/rollout", ProbeAsync);
        health.MapGet("/prestop", WaitToStopAsync);
        return health;
    }

    private static async Task<IResult> ProbeAsync(HttpContext context, ushort wait = WaitSeconds)
    {
        var services = context.RequestServices;
        var node = await services
            .GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => check.Name == WriteOnceHealthChecksBuilderExtensions.Node, context.RequestAborted);
        return node.Status != HealthStatus.Healthy ? Unavailable("This silo is not ready.")
            : services.GetRequiredService<Rollout>().HasCaughtUp(TimeSpan.FromSeconds(wait)) ? TypedResults.Text("ready")
            : Unavailable(Behind);
    }

    private static async Task<IResult> WaitToStopAsync(HttpContext context, ushort wait = WaitSeconds) =>
        await context.RequestServices.GetRequiredService<Rollout>().WaitToStopAsync(TimeSpan.FromSeconds(wait), context.RequestAborted)
            ? TypedResults.Text("may stop")
            : Unavailable(Behind);

    private static IResult Unavailable(string reason) => TypedResults.Text(reason, statusCode: StatusCodes.Status503ServiceUnavailable);
}
