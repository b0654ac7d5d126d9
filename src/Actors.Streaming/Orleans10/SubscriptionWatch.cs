using System.Diagnostics;
using Orleans.Streaming.Diagnostics;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Learns from Orleans' diagnostics which subscriptions the agents of this silo add and remove. Orleans asks a cache for cursors without
/// naming their subscriptions.
/// </summary>
/// <param name="provider">The stream provider.</param>
/// <param name="silo">This silo: a process may have several.</param>
/// <param name="queueOf">The subscriptions of a stream's queue; null if this silo does not deliver it.</param>
internal sealed class SubscriptionWatch(string provider, SiloAddress silo, Func<StreamId, QueueSubscriptions?> queueOf)
    : IObserver<DiagnosticListener>,
        IObserver<KeyValuePair<string, object?>>,
        IDisposable
{
    private readonly List<IDisposable> _subscriptions = [];

    public void Start() => _subscriptions.Add(DiagnosticListener.AllListeners.Subscribe(this));

    public void OnNext(DiagnosticListener value)
    {
        // Other events cost nothing if they are not asked for.
        if (value.Name == StreamingEvents.ListenerName)
            _subscriptions.Add(
                value.Subscribe(this, static name =>
                    name
                        is nameof(StreamingEvents.SubscriptionAdded)
                            or nameof(StreamingEvents.SubscriptionAttached)
                            or nameof(StreamingEvents.SubscriptionDetached)
                            or nameof(StreamingEvents.StreamInactive)
                )
            );
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (
            value.Value is not StreamingEvents.StreamingEvent happened
            || happened.StreamProvider != provider
            || happened.SiloAddress != silo
        )
            return;
        switch (happened)
        {
            case StreamingEvents.SubscriptionAdded added:
                queueOf(added.StreamId)?.OnJoining(added.StreamId, added.SubscriptionId, added.ConsumerGrainId);
                break;
            case StreamingEvents.SubscriptionAttached attached:
                queueOf(attached.StreamId)?.OnJoined(attached.StreamId, attached.SubscriptionId, attached.ConsumerGrainId);
                break;
            case StreamingEvents.SubscriptionDetached detached:
                queueOf(detached.StreamId)?.OnRemoved(detached.StreamId, detached.SubscriptionId);
                break;
            case StreamingEvents.StreamInactive inactive:
                queueOf(inactive.StreamId)?.OnForgotten(inactive.StreamId);
                break;
        }
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    public void Dispose() => _subscriptions.ForEach(subscription => subscription.Dispose());
}
