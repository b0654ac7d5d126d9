using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors.Demo;

/// <summary>Lists orders in the ordinal order of their ids, from their registers alone. It leaves out registers that hold no
/// order.</summary>
public sealed class OrderList(IRegisters registers)
{
    /// <summary>How many registers one page looks at, so that a search for a rare state answers soon.</summary>
    private const int RegistersMax = 4_000;

    /// <summary>Lists one page. It is no snapshot: each order is in a state that it had at some moment of the call.</summary>
    /// <param name="state">Null for all orders.</param>
    /// <param name="after">The <see cref="OrderPage.Next"/> of the page before, or an id; null for the first page.</param>
    /// <param name="limit">The most orders, from 1 on.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="RegisterException">No quorum answers.</exception>
    public async Task<OrderPage> ListAsync(OrderState? state, string? after, int limit, CancellationToken cancellationToken = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        // An order has up to two registers.
        var wanted = state is null ? Math.Min(2 * (limit + 1), RegistersMax) : RegistersMax;
        var page = await registers
            .ListPageAsync(DemoKeys.Orders, after is null ? null : DemoKeys.Orders + after, wanted, cancellationToken)
            .ConfigureAwait(false);
        var listed = page.Registers.ToDictionary(each => each.Key, each => each.Winner);
        var orders = new List<PlacedOrder>();
        foreach (var (key, winner) in page.Registers)
        {
            var id = key.Value[DemoKeys.Orders.Length..];
            if (Order.ProblemOfId(id) is not null || Read<Order>(winner) is not { } order || !order.IsValidAs(id))
                continue;
            // The key of the outcome comes later, perhaps after other orders, and so perhaps beyond this page.
            var outcome = new RegisterKey(OrderDesk.OutcomeKey(id));
            var decided =
                page.Next is not null && outcome.CompareTo(new RegisterKey(page.Next)) > 0
                    ? (await registers.ReadAsync(outcome, cancellationToken).ConfigureAwait(false)).Winner(outcome)
                    : listed.GetValueOrDefault(outcome);
            var placed = new PlacedOrder(order, decided is null ? null : Read<OrderOutcome>(decided));
            if (decided is not null && placed.Outcome is not { IsValid: true } || (state ?? placed.State) != placed.State)
                continue;
            if (orders.Count == limit)
                return new(orders, orders[^1].Order.Id);
            orders.Add(placed);
        }
        return new(orders, page.Next?[DemoKeys.Orders.Length..]);
    }

    private static T? Read<T>(Proposal winner)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(winner.Value.Bytes.Span, DemoJson.Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>A part of a list of orders.</summary>
/// <param name="Orders">The orders. There may be fewer than the limit, or none, although more follow.</param>
/// <param name="Next">Where the next page begins; null if this is the last one.</param>
public sealed record OrderPage(IReadOnlyList<PlacedOrder> Orders, string? Next);
