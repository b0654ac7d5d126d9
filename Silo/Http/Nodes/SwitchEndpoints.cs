using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Nodes;

/// <summary>Stops, starts, cuts off and heals nodes of this process.</summary>
internal static class SwitchEndpoints
{
    public static void MapSwitches(this IEndpointRouteBuilder routes)
    {
        var nodes = routes
            .MapGroup("/nodes")
            .WithTags("Nodes")
            .For(CallerRole.Operator)
            .AddEndpointFilter(RequireSwitchesAsync)
            .ProducesProblem(StatusCodes.Status409Conflict);
        nodes
            .MapGet("", (NodeSwitches switches) => TypedResults.Ok(switches.Nodes.Select(SwitchModel.Of)))
            .WithSummary("Shows the nodes that can be switched")
            .WithDescription("Only where one process runs all nodes, and only for those on its machine.");
        nodes
            .MapPost("/{name}/stop", async (string name, NodeSwitches switches) =>
            {
                await switches.StopAsync(Known(switches, name));
                return TypedResults.Ok(Of(switches, name));
            })
            .WithSummary("Stops a node without a warning")
            .ProducesProblem(StatusCodes.Status404NotFound);
        nodes
            .MapPost("/{name}/start", (string name, NodeSwitches switches) =>
            {
                switches.Start(Known(switches, name));
                return TypedResults.Accepted("/nodes", Of(switches, name));
            })
            .WithSummary("Starts a node")
            .WithDescription("It is up when GET shows it as Running: without a majority it waits for one.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        nodes
            .MapPost("/{name}/cut", (string name, NodeSwitches switches) =>
            {
                switches.Cut(Known(switches, name));
                return TypedResults.Ok(Of(switches, name));
            })
            .WithSummary("Cuts a node off")
            .WithDescription("Its registers exchange no messages with other nodes.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        nodes
            .MapPost("/{name}/heal", (string name, NodeSwitches switches) =>
            {
                switches.Heal(Known(switches, name));
                return TypedResults.Ok(Of(switches, name));
            })
            .WithSummary("Connects a node again that was cut off")
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static ValueTask<object?> RequireSwitchesAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        context.HttpContext.RequestServices.GetRequiredService<NodeSwitches>().Refusal is { } refusal
            ? throw new ProblemException(
                StatusCodes.Status409Conflict,
                DemoProblems.NotSwitchable,
                "The nodes cannot be switched here",
                refusal
            )
            : next(context);

    private static SwitchModel Of(NodeSwitches switches, string name) => SwitchModel.Of(switches.Nodes.First(node => node.Node == name));

    private static string Known(NodeSwitches switches, string name) =>
        switches.Nodes.Any(node => node.Node == name)
            ? name
            : throw new ProblemException(
                StatusCodes.Status404NotFound,
                DemoProblems.NodeNotFound,
                "There is no such node",
                $"The nodes are {string.Join(", ", switches.Nodes.Select(node => node.Node))}."
            );
}
