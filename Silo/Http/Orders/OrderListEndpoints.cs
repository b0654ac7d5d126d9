using System.ComponentModel;
using System.Text.Json.Serialization;
using Actors.Demo;
using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Orders;

/// <summary>The list of all orders.</summary>
internal static class OrderListEndpoints
{
    private const int LimitMax = 1_000;

    public static void MapOrderList(this RouteGroupBuilder orders) =>
        orders
            .MapGet("", ListAsync)
            .For(CallerRole.Reader)
            .WithSummary("Lists orders")
            .WithDescription("In the order of their ids. A page may be short or empty although more follow: go on until next is absent.")
            .Produces<OrderListModel>()
            .ProducesProblem(StatusCodes.Status400BadRequest);

    private static async Task<OrderListModel> ListAsync(
        [Description("pending, shipped or cancelled; all if absent.")] string? state,
        [Description("Only orders after this id; from the first if absent.")] string? after,
        [Description("The most orders, 1 to 1000; 100 if absent.")] int? limit,
        IOrderDesks desks,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        // A program that asks for one order by an empty id must not take the list for it.
        if (context.Request.Path.Value is [.., '/'])
        {
            context.Response.Headers.Allow = HttpMethods.Post;
            throw new ProblemException(
                StatusCodes.Status405MethodNotAllowed,
                DemoProblems.MethodNotAllowed,
                "The id of the order is missing",
                "GET /orders/ID reads one order, and GET /orders lists them."
            );
        }
        var most = limit ?? 100;
        if (most is < 1 or > LimitMax)
            throw Malformed($"limit is 1 to {LimitMax}, not {limit}.");
        try
        {
            var page = await desks.ListAsync(StateOf(state), after, most, cancellationToken);
            var next = $"/orders?{(state is null ? "" : $"state={state}&")}limit={most}&after={Uri.EscapeDataString(page.Next ?? "")}";
            return new([.. page.Orders.Select(OrderModel.Of)], page.Next is null ? null : next);
        }
        catch (ArgumentException) when (after is not null)
        {
            throw Malformed("after is the id of an order, or what next has.");
        }
    }

    private static OrderState? StateOf(string? state) =>
        state?.ToLowerInvariant() switch
        {
            null => null,
            "pending" => OrderState.Pending,
            "shipped" => OrderState.Shipped,
            "cancelled" => OrderState.Cancelled,
            _ => throw Malformed("state is pending, shipped or cancelled."),
        };

    private static ProblemException Malformed(string detail) =>
        new(StatusCodes.Status400BadRequest, NodeProblems.MalformedRequest, "The request is malformed", detail);
}

/// <summary>A part of the list of orders.</summary>
/// <param name="Orders">The orders.</param>
/// <param name="Next">The address of the next page; absent on the last one.</param>
internal sealed record OrderListModel(
    IReadOnlyList<OrderModel> Orders,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Next
);
