using System.Text.Json;
using System.Text.Json.Nodes;
using Actors.Demo;
using Actors.Node.Http;
using Actors.Protocol.Register;
using Actors.Server.Http;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Orders;

/// <summary>Orders: each is cancelled or shipped, never both.</summary>
internal static class OrderEndpoints
{
    private const string Example = """{ "customer": "Ada", "items": [ { "sku": "A-100", "quantity": 2 } ] }""";
    private const string SettleAdvice = "The change may still take effect. It is safe to ask again.";

    public static void MapOrders(this IEndpointRouteBuilder routes)
    {
        var orders = routes
            .MapGroup("/orders")
            .WithTags("Orders")
            .AddEndpointFilter(RequireOrders)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        orders
            .MapPost("", PlaceAsync)
            .For(CallerRole.Writer)
            .WithWriteOnceProblems(
                "The order may still be placed: send it again with the same id. Without an id, it would be a second order."
            )
            .WithSummary("Places an order")
            .WithDescription("If you send it again with the same id and content, it is the same order.")
            .Produces<OrderModel>(StatusCodes.Status201Created)
            .Produces<OrderModel>()
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AddOpenApiOperationTransformer(
                static (operation, _, _) =>
                {
                    operation.RequestBody!.Content!["application/json"].Example = JsonNode.Parse(Example);
                    return Task.CompletedTask;
                }
            );
        orders.MapOrderList();
        orders
            .MapGet("/{id}", FindAsync)
            .For(CallerRole.Reader)
            .WithSummary("Shows an order")
            .Produces<OrderModel>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        orders
            .MapPost("/{id}/cancel", (string id, IOrderDesks desks, CancellationToken cancellationToken) =>
                SettleAsync(id, desks, (desk, ended) => desk.CancelAsync(id, ended), cancellationToken)
            )
            .For(CallerRole.Writer)
            .WithWriteOnceProblems(SettleAdvice)
            .WithSummary("Cancels an order, unless it was shipped")
            .Produces<OrderModel>()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        orders
            .MapPost("/{id}/ship", (string id, IOrderDesks desks, CancellationToken cancellationToken) =>
                SettleAsync(id, desks, (desk, ended) => desk.ShipAsync(id, ended), cancellationToken)
            )
            .For(CallerRole.Writer)
            .WithWriteOnceProblems(SettleAdvice)
            .WithSummary("Ships an order, unless it was cancelled")
            .Produces<OrderModel>()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> PlaceAsync(OrderRequest request, IOrderDesks desks, CancellationToken cancellationToken)
    {
        if (request.Problems() is { Count: > 0 } problems)
            throw new ProblemException(
                StatusCodes.Status400BadRequest,
                DemoProblems.InvalidOrder,
                "The order is invalid",
                "Correct the members that errors lists, and send it again."
            )
            {
                Extensions = { ["errors"] = problems },
            };
        var order = request.ToOrder();
        if (order.Problem() is { } problem)
            throw new ProblemException(StatusCodes.Status400BadRequest, DemoProblems.InvalidOrder, "The order is invalid", problem);
        var proposal = ProposalId.New();
        var placement = await desks.AskAsync((desk, ended) => desk.PlaceAsync(order, proposal, ended), cancellationToken);
        return placement.Result switch
        {
            PlaceResult.Placed => TypedResults.Created($"/orders/{order.Id}", OrderModel.Of(placement.Order)),
            PlaceResult.Repeated => TypedResults.Ok(OrderModel.Of(placement.Order)),
            _ => throw new ProblemException(
                StatusCodes.Status409Conflict,
                DemoProblems.OrderExists,
                "Another order has this id",
                $"GET /orders/{order.Id} shows it. Give yours another id, or none."
            ),
        };
    }

    private static async Task<IResult> FindAsync(string id, IOrderDesks desks, CancellationToken cancellationToken)
    {
        RequireId(id);
        var order = await desks.AskAsync((desk, ended) => desk.FindAsync(id, ended), cancellationToken);
        return TypedResults.Ok(OrderModel.Of(order ?? throw NotFound(id)));
    }

    private static async Task<IResult> SettleAsync(
        string id,
        IOrderDesks desks,
        Func<OrderDesk, CancellationToken, Task<Settlement?>> settle,
        CancellationToken cancellationToken
    )
    {
        RequireId(id);
        var settlement = await desks.AskAsync(settle, cancellationToken) ?? throw NotFound(id);
        var order = OrderModel.Of(settlement.Order);
        return settlement.Done ? TypedResults.Ok(order) : throw AlreadyDecided(order);
    }

    /// <summary>Answers 409 if an order's register holds a value that is no order. Other code may have written it.</summary>
    private static async ValueTask<object?> RequireOrders(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (InvalidDataException)
        {
            throw new ProblemException(
                StatusCodes.Status409Conflict,
                DemoProblems.NotAnOrder,
                "The stored value is not an order",
                "The order's register holds a value that is not an order. Use another id."
            );
        }
    }

    private static void RequireId(string id)
    {
        if (Order.ProblemOfId(id) is not null)
            throw NotFound(id);
    }

    private static ProblemException NotFound(string id) =>
        new(
            StatusCodes.Status404NotFound,
            DemoProblems.OrderNotFound,
            "There is no such order",
            $"No order '{id}' was ever placed. POST /orders places one."
        );

    private static ProblemException AlreadyDecided(OrderModel order)
    {
        var exception = new ProblemException(
            StatusCodes.Status409Conflict,
            DemoProblems.AlreadyDecided,
            $"The order is {order.State}",
            "The other request won, and this never changes. The order is part of this answer."
        );
        foreach (
            var (name, value) in JsonSerializer
                .SerializeToElement(order, JsonSerializerOptions.Web)
                .EnumerateObject()
                .Select(member => (member.Name, member.Value))
        )
            exception.Extensions.Add(name, value);
        return exception;
    }
}
