using Actors.Operations;
using Actors.Server.Operator;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Cluster;

/// <summary>How the nodes are, and changes of them.</summary>
internal static class ClusterEndpoints
{
    private const string Who =
            "Only for operators: callers that log in as one or, without logins, callers of HTTP that listens on loopback addresses alone. "
            + "A page cannot call this.",
        Force =
            "With othersMayBeDown=true also while another node does not vote: if that one's disk is lost too, what only the lost stores "
            + "held is lost for good.";

    public static void MapCluster(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/cluster", ShowAsync).For(CallerRole.Reader).WithTags("Cluster").WithSummary("Shows the problems and the nodes");
        routes
            .MapPost("/cluster/replace/{name}", ReplaceAsync)
            .WithSummary("Replaces the stores of a node that has lost them")
            .WithDescription(
                "The node runs with an empty data directory; give its address if that has changed. It inherits what the other nodes "
                    + $"hold, and votes when GET /cluster shows it as Voting. {Who} {Force}"
            )
            .ProducesProblem(StatusCodes.Status404NotFound)
            .AsChange();
        routes
            .MapPost("/cluster/add/{name}", AddAsync)
            .WithSummary("Adds a node")
            .WithDescription(
                "The node runs with an empty data directory and --join at the address host:port. It inherits its share of what the other "
                    + $"nodes hold, and votes when GET /cluster shows it as Voting. {Who} {Force}"
            )
            .AsChange();
        routes
            .MapPost("/cluster/remove/{name}", RemoveAsync)
            .WithSummary("Removes a node")
            .WithDescription(
                "The other nodes inherit what it has kept. When GET /cluster says that the change is settled, the node can be stopped. "
                    + $"{Who} {Force}"
            )
            .AsChange();
        routes
            .MapPost("/cluster/acceptors/{count:int}", SetAcceptorsAsync)
            .WithSummary("Has another number of nodes keep each register")
            .WithDescription($"3 or 5. It is done when GET /cluster shows that number, and that the change is settled. {Who} {Force}")
            .AsChange();
    }

    private static void AsChange(this RouteHandlerBuilder route) =>
        route
            .For(CallerRole.Operator)
            .WithTags("Cluster")
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status409Conflict);

    private static Task<ClusterStatus> ShowAsync(LocalStatus status, CancellationToken cancellationToken) =>
        status.GetAsync(cancellationToken);

    private static Task<IResult> ReplaceAsync(
        string name,
        OperatorCalls calls,
        OwnMachine machine,
        HttpRequest request,
        CancellationToken cancellationToken,
        string? address = null,
        bool othersMayBeDown = false
    ) =>
        ChangeAsync(new("replace", "The node is not replaced", ProblemTypes.NotReplaceable), machine, request, () =>
            calls.ReplaceAsync(name, address, othersMayBeDown, cancellationToken)
        );

    private static Task<IResult> AddAsync(
        string name,
        string address,
        OperatorCalls calls,
        OwnMachine machine,
        HttpRequest request,
        CancellationToken cancellationToken,
        bool othersMayBeDown = false
    ) =>
        ChangeAsync(new("add", "The node is not added", ProblemTypes.NotChangeable), machine, request, () =>
            calls.AddAsync(name, address, othersMayBeDown, cancellationToken)
        );

    private static Task<IResult> RemoveAsync(
        string name,
        OperatorCalls calls,
        OwnMachine machine,
        HttpRequest request,
        CancellationToken cancellationToken,
        bool othersMayBeDown = false
    ) =>
        ChangeAsync(new("remove", "The node is not removed", ProblemTypes.NotChangeable), machine, request, () =>
            calls.RemoveAsync(name, othersMayBeDown, cancellationToken)
        );

    private static Task<IResult> SetAcceptorsAsync(
        int count,
        OperatorCalls calls,
        OwnMachine machine,
        HttpRequest request,
        CancellationToken cancellationToken,
        bool othersMayBeDown = false
    ) =>
        ChangeAsync(new("change", "The number of acceptors does not change", ProblemTypes.NotChangeable), machine, request, () =>
            calls.SetAcceptorsAsync(count, othersMayBeDown, cancellationToken)
        );

    /// <param name="change">What is asked.</param>
    /// <param name="machine">Who reaches this server.</param>
    /// <param name="request">The request.</param>
    /// <param name="run">Does it.</param>
    private static async Task<IResult> ChangeAsync(Change change, OwnMachine machine, HttpRequest request, Func<Task> run)
    {
        if (machine.Refusal is { } open)
            throw change.Refused(StatusCodes.Status409Conflict, change.Type, $"No caller can {change.Verb} nodes over HTTP here: {open}.");
        // A browser says where a request comes from, and no page can have it say nothing.
        if (request.Headers.ContainsKey(BrowserRequest.FetchSite) || request.Headers.Origin.Count > 0)
            throw change.Refused(
                StatusCodes.Status403Forbidden,
                ProblemTypes.ForeignPage,
                $"No page may {change.Verb} a node. Use the command line."
            );
        await run();
        return TypedResults.Accepted("/cluster");
    }

    private sealed record Change(string Verb, string Title, string Type)
    {
        public ProblemException Refused(int status, string type, string reason) => new(status, type, Title, reason);
    }
}
