using Actors.Server.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Node.Http;

/// <summary>The endpoints for probes: one for the process, one for the node, one for the cluster.</summary>
internal static class HealthEndpoints
{
    /// <param name="routes">Where to.</param>
    /// <param name="status">What shows all nodes, for the answer of a check that fails.</param>
    public static void MapHealth(this IEndpointRouteBuilder routes, string status)
    {
        var health = routes.MapGroup("/health").WithTags("Health");
        health
            .MapGet("/live", () => TypedResults.Text("live"))
            .ForProbes()
            .WithSummary("Says that this process serves HTTP")
            .WithDescription("Answers from the start of the process, even while its node still waits.");
        health
            .MapGet("/ready", (HealthCheckService checks, CancellationToken cancellationToken) =>
                AskAsync(
                    checks,
                    WriteOnceHealthChecksBuilderExtensions.Node,
                    "ready",
                    NodeProblems.NotReady,
                    "This node is not ready",
                    status,
                    cancellationToken
                )
            )
            .ForProbes()
            .WithSummary("Says whether this node votes and serves")
            .WithDescription("If the process has several nodes, it means all nodes that are not stopped by their switch.")
            .Produces<string>(contentType: "text/plain")
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        health
            .MapGet("/quorum", (HealthCheckService checks, CancellationToken cancellationToken) =>
                AskAsync(
                    checks,
                    WriteOnceHealthChecksBuilderExtensions.Quorum,
                    "quorum",
                    NodeProblems.NoQuorum,
                    "Too few nodes vote",
                    status,
                    cancellationToken
                )
            )
            .RequireAuthorization(nameof(CallerRole.Reader))
            .WithSummary("Says whether the cluster has a quorum")
            .WithDescription("As this node sees it. Do not use it for readiness: taking this node away does not help.")
            .Produces<string>(contentType: "text/plain")
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
    }

    /// <summary>An orchestrator asks without a login, however often.</summary>
    private static RouteHandlerBuilder ForProbes(this RouteHandlerBuilder route) => route.AllowAnonymous().DisableRateLimiting();

    private static async Task<IResult> AskAsync(
        HealthCheckService checks,
        string check,
        string answer,
        string problemType,
        string title,
        string status,
        CancellationToken cancellationToken
    )
    {
        var entry = (await checks.CheckHealthAsync(registration => registration.Name == check, cancellationToken)).Entries[check];
        if (entry.Status == HealthStatus.Healthy)
            return TypedResults.Text(answer);
        throw new ProblemException(
            StatusCodes.Status503ServiceUnavailable,
            problemType,
            title,
            $"{entry.Description ?? entry.Exception?.Message} {status} shows all nodes."
        );
    }
}
