using Actors.Protocol.Register;

namespace Actors.Demo;

/// <summary>
/// Each order is shipped or cancelled, never both. Register <c>orders/{id}</c> holds the order, and register
/// <c>orders/{id}/outcome</c> holds its outcome. Shipping and cancelling race to initialise the second one. All calls may be repeated.
/// </summary>
/// <remarks>
/// All calls throw <see cref="NoQuorumException"/> and <see cref="UnknownOutcomeException"/> as <see cref="IWriteOnce{T}"/> does, and
/// <see cref="InvalidDataException"/> if a register holds a value that does not belong to an order.
/// </remarks>
/// <param name="contentOf">The variable of a key that holds an order.</param>
/// <param name="outcomeOf">The variable of a key that holds an outcome.</param>
/// <param name="time">The clock for <see cref="OrderOutcome.DecidedAt"/>.</param>
/// <param name="history">Records every order that this desk sees. No call waits for it. Null for no history.</param>
public sealed class OrderDesk(
    Func<string, IWriteOnce<Order>> contentOf,
    Func<string, IWriteOnce<OrderOutcome>> outcomeOf,
    TimeProvider time,
    OrderHistory? history = null
)
{
    /// <summary>The desk of a silo: each variable is a grain.</summary>
    /// <inheritdoc cref="OrderDesk(Func{string, IWriteOnce{Order}}, Func{string, IWriteOnce{OrderOutcome}}, TimeProvider, OrderHistory?)"/>
    public OrderDesk(IGrainFactory grains, TimeProvider time, OrderHistory? history = null)
        : this(
            key => grains.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<Order>(DemoJson.Options),
            key => grains.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<OrderOutcome>(DemoJson.Options),
            time,
            history
        ) { }

    /// <summary>The desk of a program that is no silo, and has a proposer of its own.</summary>
    /// <inheritdoc cref="OrderDesk(Func{string, IWriteOnce{Order}}, Func{string, IWriteOnce{OrderOutcome}}, TimeProvider, OrderHistory?)"/>
    public OrderDesk(IRegisters registers, TimeProvider time, OrderHistory? history = null)
        : this(
            key => registers.WriteOnce<Order>(key, DemoJson.Options),
            key => registers.WriteOnce<OrderOutcome>(key, DemoJson.Options),
            time,
            history
        ) { }

    /// <summary>Places an order.</summary>
    /// <exception cref="ArgumentException">See <see cref="Order.Problem"/>.</exception>
    public Task<Placement> PlaceAsync(Order order, CancellationToken cancellationToken = default) =>
        PlaceAsync(order, ProposalId.New(), cancellationToken);

    /// <summary>Places an order for a caller that may have asked another desk before, and got no answer.</summary>
    /// <param name="order">The order.</param>
    /// <param name="proposal">Names the caller's wish: what one desk has placed under it, no other calls a repetition.</param>
    /// <param name="cancellationToken">Stops waiting. The order may be placed all the same.</param>
    /// <inheritdoc cref="PlaceAsync(Order, CancellationToken)" path="/exception"/>
    public async Task<Placement> PlaceAsync(Order order, ProposalId proposal, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(order);
        if (order.Problem() is { } problem)
            throw new ArgumentException(problem, nameof(order));
        var register = ContentOf(order.Id);
        var decision = await register.TryInitializeAsync(order, proposal, cancellationToken).ConfigureAwait(false);
        if (decision.Won)
            return new Placement(PlaceResult.Placed, Seen(new PlacedOrder(order, null)));
        var placed = Placed(register, order.Id, decision.Value);
        var outcome = await ReadOutcomeAsync(order.Id, cancellationToken).ConfigureAwait(false);
        return new Placement(placed == order ? PlaceResult.Repeated : PlaceResult.Taken, Seen(new PlacedOrder(placed, outcome)));
    }

    /// <summary>The order and where it stands, null if it was never placed.</summary>
    /// <exception cref="ArgumentException">See <see cref="Order.ProblemOfId"/>.</exception>
    public async Task<PlacedOrder?> FindAsync(string id, CancellationToken cancellationToken = default)
    {
        return await ReadContentAsync(id, cancellationToken).ConfigureAwait(false) is { } order
            ? Seen(new PlacedOrder(order, await ReadOutcomeAsync(id, cancellationToken).ConfigureAwait(false)))
            : null;
    }

    /// <summary>Cancels an order if it was not shipped; null if it was never placed.</summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public Task<Settlement?> CancelAsync(string id, CancellationToken cancellationToken = default) =>
        SettleAsync(id, OrderState.Cancelled, cancellationToken);

    /// <summary>Ships an order if it was not cancelled; null if it was never placed.</summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public Task<Settlement?> ShipAsync(string id, CancellationToken cancellationToken = default) =>
        SettleAsync(id, OrderState.Shipped, cancellationToken);

    /// <summary>Completes with the order as soon as it is placed, here or elsewhere.</summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public async Task<Order> PlacedAsync(string id, CancellationToken cancellationToken = default)
    {
        RequireId(id);
        var register = ContentOf(id);
        return Placed(register, id, await register.WaitForValueAsync(cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Completes with the outcome of an order as soon as it is decided, here or elsewhere.</summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public async Task<OrderOutcome> OutcomeAsync(string id, CancellationToken cancellationToken = default)
    {
        RequireId(id);
        var register = OutcomeOf(id);
        return Settled(register, await register.WaitForValueAsync(cancellationToken).ConfigureAwait(false));
    }

    /// <summary>The register that decides what an order is.</summary>
    public static string ContentKey(string id) => $"{DemoKeys.Orders}{id}";

    /// <summary>The register that decides what becomes of an order.</summary>
    public static string OutcomeKey(string id) => $"{ContentKey(id)}/outcome";

    private static void RequireId(string id)
    {
        if (Order.ProblemOfId(id) is { } problem)
            throw new ArgumentException(problem, nameof(id));
    }

    private async Task<Settlement?> SettleAsync(string id, OrderState asked, CancellationToken cancellationToken)
    {
        if (await ReadContentAsync(id, cancellationToken).ConfigureAwait(false) is not { } order)
            return null;
        var register = OutcomeOf(id);
        var own = new OrderOutcome(asked, time.GetUtcNow());
        var decision = await register.TryInitializeAsync(own, cancellationToken).ConfigureAwait(false);
        var outcome = Settled(register, decision.Value);
        return new Settlement(outcome.State == asked, Seen(new PlacedOrder(order, outcome)));
    }

    private PlacedOrder Seen(PlacedOrder order)
    {
        history?.Note(order);
        return order;
    }

    private async Task<Order?> ReadContentAsync(string id, CancellationToken cancellationToken)
    {
        RequireId(id);
        var register = ContentOf(id);
        return await register.ReadAsync(cancellationToken).ConfigureAwait(false) is { } order ? Placed(register, id, order) : null;
    }

    private async Task<OrderOutcome?> ReadOutcomeAsync(string id, CancellationToken cancellationToken)
    {
        var register = OutcomeOf(id);
        return await register.ReadAsync(cancellationToken).ConfigureAwait(false) is { } outcome ? Settled(register, outcome) : null;
    }

    private static Order Placed(DemoRegister<Order> register, string id, Order order) =>
        order.IsValidAs(id) ? order : throw register.Foreign();

    private static OrderOutcome Settled(DemoRegister<OrderOutcome> register, OrderOutcome outcome) =>
        outcome.IsValid ? outcome : throw register.Foreign();

    private DemoRegister<Order> ContentOf(string id) => new(contentOf(ContentKey(id)), ContentKey(id));

    private DemoRegister<OrderOutcome> OutcomeOf(string id) => new(outcomeOf(OutcomeKey(id)), OutcomeKey(id));
}

/// <summary>The answer to placing an order.</summary>
/// <param name="Result">How it ended.</param>
/// <param name="Order">The order that has the id, and what became of it.</param>
public sealed record Placement(PlaceResult Result, PlacedOrder Order);

/// <summary>How placing an order ended.</summary>
public enum PlaceResult
{
    /// <summary>This call placed it.</summary>
    Placed,

    /// <summary>It was there already, with the same content: a repetition.</summary>
    Repeated,

    /// <summary>Another order has this id.</summary>
    Taken,
}

/// <summary>The answer to shipping or cancelling an order.</summary>
/// <param name="Done">Whether the order now is what was asked for, by this call or an earlier one; false if the other one won.</param>
/// <param name="Order">The order, shipped or cancelled.</param>
public sealed record Settlement(bool Done, PlacedOrder Order);
