using System.ComponentModel;
using Actors.Demo;
using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Login;

namespace Actors.Silo.Http.Orders;

/// <summary>The history of all orders.</summary>
internal static class HistoryEndpoints
{
    /// <summary>The greatest number of slots in one answer.</summary>
    private const int SlotsMax = 1_000;

    public static void MapOrderHistory(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/orders/history", ReadAsync)
            .For(CallerRole.Reader)
            .WithTags("Orders")
            .WithSummary("Shows the history of all orders")
            .WithDescription(
                "Returns at most 1000 slots of the log; next is the slot to go on from. "
                    + "A decision may appear here a little later than it was made."
            )
            .Produces<HistoryModel>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);

    private static async Task<HistoryModel> ReadAsync(
        [Description("The first slot; 0 if absent.")] long? from,
        OrderHistory history,
        CancellationToken cancellationToken
    )
    {
        var first = from ?? 0;
        if (first < 0)
            throw new ProblemException(
                StatusCodes.Status400BadRequest,
                NodeProblems.MalformedRequest,
                "The request is malformed",
                $"Slots are numbered from 0; from is {first}."
            );
        var length = await history.LengthAsync(cancellationToken);
        var next = Math.Max(first, Math.Min(length, first + SlotsMax));
        var events = new List<OrderEventModel>();
        await foreach (var slot in history.ReadAsync(first, next, cancellationToken))
            events.AddRange(slot.Entries.Select(each => new OrderEventModel(slot.Slot, each.Order, each.Kind, each.Customer, each.At)));
        return new HistoryModel(events, next, length);
    }
}
