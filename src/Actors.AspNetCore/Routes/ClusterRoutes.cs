using Actors.AspNetCore.Calls;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Http;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.OpenApi;

namespace Actors.AspNetCore.Routes;

/// <summary>How the nodes are, and changes of them.</summary>
internal static class ClusterRoutes
{
    private const string Cluster = "/cluster",
        OthersMayBeDown = "othersMayBeDown";

    public static void MapCluster(this IEndpointRouteBuilder routes, Api api)
    {
        var cluster = new ClusterHandlers(Api.OfSilo<IClusterOperator>);
        Func<HttpContext, Task> show = context => ClusterHandlers.ShowAsync(context, aborted => api.GetStatusAsync(context, aborted));
        api.Reader.Guard(routes.MapGet(Cluster, show))
            .WithTags("Cluster")
            .WithSummary("Shows the problems and the nodes")
            .Produces<ClusterStatus>();
        var all = routes
            .MapOperators(api)
            .AddEndpointFilter(PointToStatusAsync)
            .WithMetadata(new ProducesResponseTypeMetadata(StatusCodes.Status202Accepted, typeof(void)))
            .ProducesProblem(StatusCodes.Status409Conflict);
        var changes = all.MapGroup("")
            .WithQuery(
                OthersMayBeDown,
                JsonSchemaType.Boolean,
                "Go on while another node does not vote. If its disk is lost too, what only the lost stores held is lost permanently."
            );
        changes
            .MapPost("/replace/{name}", (HttpContext context, string name) =>
                cluster.ReplaceAsync(context, name, context.Request.Query["address"], IsForced(context))
            )
            .WithSummary("Replaces the stores of a node that has lost them")
            .WithDescription(
                "The node runs with an empty data directory. It inherits what the other nodes hold, and votes when GET cluster shows it as "
                    + "Voting."
            )
            .WithQuery("address", JsonSchemaType.String, "Its host:port, if that has changed.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        changes
            .MapPost("/add/{name}", (HttpContext context, string name) =>
                cluster.AddAsync(context, name, (string?)context.Request.Query["address"] ?? throw Missing("address"), IsForced(context))
            )
            .WithSummary("Adds a node")
            .WithDescription(
                "The node runs with an empty data directory and the option Join. It inherits its share of what the other nodes hold, and "
                    + "votes when GET cluster shows it as Voting."
            )
            .WithQuery("address", JsonSchemaType.String, "Its host:port.", isRequired: true);
        changes
            .MapPost("/remove/{name}", (HttpContext context, string name) => cluster.RemoveAsync(context, name, IsForced(context)))
            .WithSummary("Removes a node")
            .WithDescription("The other nodes inherit what it has kept. When GET cluster says that the change is settled, stop the node.");
        changes
            .MapPost("/acceptors/{count:int}", (HttpContext context, int count) =>
                cluster.SetAcceptorsAsync(context, count, IsForced(context))
            )
            .WithSummary("Sets the number of acceptors")
            .WithDescription("3 or 5. It is done when GET cluster shows that number, and that the change is settled.");
        Func<HttpContext, Task> setZones = cluster.SetZonesAsync;
        all.MapPost("/zones", setZones)
            .WithSummary("Moves nodes to zones")
            .WithDescription("All nodes must vote. It is done when GET cluster shows that the change is settled.")
            .WithQuery(ZoneList.Parameter, JsonSchemaType.String, "As in n1=a,n2=b,n3=c. Default: the zones in the nodes' settings.");
    }

    /// <summary>A group for the calls of operators. These have no body or a simple one, so a browser would send them for any page, with its
    /// cookies.</summary>
    public static RouteGroupBuilder MapOperators(this IEndpointRouteBuilder routes, Api api) =>
        api
            .Operator.Guard(routes.MapGroup(Cluster))
            .WithTags("Cluster")
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .AddEndpointFilter(
                // A browser says where a request comes from, and no page can have it say nothing.
                static (call, next) =>
                    call.HttpContext.Request.Headers is var headers
                    && (headers.ContainsKey(BrowserRequest.FetchSite) || headers.Origin.Count > 0)
                        ? throw new ProblemException(
                            StatusCodes.Status403Forbidden,
                            ProblemTypes.ForeignPage,
                            "This comes from a page",
                            "No page may change nodes or make backups. Use the command line."
                        )
                        : next(call)
            );

    /// <summary>The problem of a query without a required parameter.</summary>
    public static ProblemException Missing(string name) => ProblemException.Malformed($"The query lacks the parameter {name}.");

    private static bool IsForced(HttpContext context) => context.Request.ReadQuery<bool>(OthersMayBeDown, "true or false") ?? false;

    /// <summary>The status shows how far an accepted change is.</summary>
    private static async ValueTask<object?> PointToStatusAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var (result, request) = (await next(call), call.HttpContext.Request);
        var path = (request.PathBase + request.Path).ToUriComponent().TrimEnd('/');
        call.HttpContext.Response.Headers.Location = path[
            ..(path.LastIndexOf($"{Cluster}/", StringComparison.OrdinalIgnoreCase) + Cluster.Length)
        ];
        return result;
    }
}
