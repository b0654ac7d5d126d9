using System.Runtime.CompilerServices;

namespace Actors.GrainState.Storage;

/// <summary>Tells a call that has waited whether another call on its state object has passed it, as in a reentrant grain. It would undo
/// that call: a write would store an older state under the new ETag, and a read would replace a later state by an older one.</summary>
internal sealed class WaitingCalls
{
    /// <summary>Has only objects on which a call has waited, and only until the next call overtakes.</summary>
    private readonly ConditionalWeakTable<object, object> _tickets = [];

    /// <summary>The ticket of a call that begins to wait.</summary>
    public object Enter(object grainState) => _tickets.GetOrAdd(grainState, static _ => new object());

    /// <summary>Voids the tickets of the calls that wait now.</summary>
    public void Overtake(object grainState)
    {
        // Only a removal takes the table's lock.
        if (_tickets.TryGetValue(grainState, out _))
            _tickets.Remove(grainState);
    }

    /// <summary>Ends a wait. A call that has not waited has no ticket.</summary>
    /// <exception cref="UnknownOutcomeException">The call was overtaken.</exception>
    public void RequireValid(GrainStateId id, object grainState, object? ticket)
    {
        if (ticket is not null && !(_tickets.TryGetValue(grainState, out var valid) && valid == ticket))
            throw new UnknownOutcomeException(
                $"The {id}: this call has changed nothing, because another call used the state while this one waited.",
                "Retry the call. In a reentrant grain, await each call on a state before the next one begins."
            );
    }
}
