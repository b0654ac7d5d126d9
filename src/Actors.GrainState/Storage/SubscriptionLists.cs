using System.Runtime.CompilerServices;
using Actors.GrainState.Versions;

namespace Actors.GrainState.Storage;

/// <summary>Orleans keeps the subscriptions of a stream in one state, together with the agent that delivers to them. If new subscriptions
/// could fill it, no agent could enter it, and the stream would stop. So only they are held to the limit of the storage.</summary>
/// <param name="bytesMax">That limit.</param>
internal sealed class SubscriptionLists(int bytesMax)
{
    public const string StateName = "PubSubRendezvousGrain";

    /// <summary>The type of the grain that keeps the list of a stream.</summary>
    public const string ListType = "pubsubrendezvous";

    /// <summary>An agent takes about as much as a subscription. There are two while a queue moves.</summary>
    private const int AgentBytes = 16 * 1024;

    private readonly ConditionalWeakTable<object, object> _counts = [];

    /// <summary>The storage has this state as it is now.</summary>
    public void OnStored(object? state)
    {
        if (state is not null)
            _counts.AddOrUpdate(state, CountOf(state));
    }

    /// <summary>The most bytes that a state may have, and what to say if it has more.</summary>
    public (int BytesMax, string Remedy) LimitOf(object? state)
    {
        var (count, own) = (CountOf(state), Math.Min(bytesMax, StateLog.StateBytesMax - AgentBytes));
        var before = state is not null && _counts.TryGetValue(state, out var stored) ? (int)stored : 0;
        var remedy =
            bytesMax < StateLog.StateBytesMax
                ? "Raise StateBytesMax in its options, or spread the subscribers over several streams."
                : "Spread the subscribers over several streams.";
        return count > before
            ? (own, $"The stream has {before} subscriptions, and one beyond this size is refused; the others go on. {remedy}")
            : (own + AgentBytes, remedy);
    }

    private static int CountOf(object? state) =>
        (state?.GetType().GetProperty("Consumers")?.GetValue(state) as IReadOnlyCollection<object>)?.Count ?? 0;
}
