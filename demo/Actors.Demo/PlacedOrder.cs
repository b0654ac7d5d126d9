using System.Text.Json.Serialization;

namespace Actors.Demo;

/// <summary>An order and what became of it.</summary>
/// <param name="Order">What was ordered.</param>
/// <param name="Outcome">What became of it; null while it is pending.</param>
public sealed record PlacedOrder(Order Order, OrderOutcome? Outcome)
{
    /// <summary>Where it stands.</summary>
    public OrderState State => Outcome?.State ?? OrderState.Pending;

    /// <summary>Since when it is shipped or cancelled; null while it is pending.</summary>
    public DateTimeOffset? DecidedAt => Outcome?.DecidedAt;
}

/// <summary>The outcome of an order. It never changes.</summary>
/// <param name="State">Shipped or cancelled.</param>
/// <param name="DecidedAt">The time of the winning call, by its caller's clock.</param>
public sealed record OrderOutcome(OrderState State, DateTimeOffset DecidedAt)
{
    internal bool IsValid => State is OrderState.Shipped or OrderState.Cancelled;
}

/// <summary>Where an order stands. Written as its name in JSON.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<OrderState>))]
public enum OrderState
{
    /// <summary>Neither shipped nor cancelled yet.</summary>
    Pending,

    /// <summary>Shipped, and can never be cancelled.</summary>
    Shipped,

    /// <summary>Cancelled, and can never be shipped.</summary>
    Cancelled,
}
