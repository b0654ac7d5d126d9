using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

public interface IProbeGrain : IGrainWithStringKey
{
    Task SubscribeAsync(string provider, StreamId stream, StreamSequenceToken? from);

    Task SubscribeToBatchesAsync(string provider, StreamId stream, StreamSequenceToken from);

    Task SubscribeToEarliestAsync(string provider, StreamId stream);

    Task LeaveAsync();
}

/// <summary>Hands its events to the <see cref="Probe"/> of its key: those of the stream of its key, and of others on demand.</summary>
[ImplicitStreamSubscription(Implicit)]
public sealed class ProbeGrain : Grain, IProbeGrain, IStreamSubscriptionObserver
{
    public const string Implicit = "probed";

    private Probe Probe => Probe.Of(this.GetPrimaryKeyString());

    public Task SubscribeAsync(string provider, StreamId stream, StreamSequenceToken? from) =>
        this.GetStreamProvider(provider).GetStream<int>(stream).SubscribeAsync((IAsyncObserver<int>)Probe, from);

    public Task SubscribeToBatchesAsync(string provider, StreamId stream, StreamSequenceToken from) =>
        this.GetStreamProvider(provider).GetStream<int>(stream).SubscribeAsync((IAsyncBatchObserver<int>)Probe, from);

    public Task SubscribeToEarliestAsync(string provider, StreamId stream) =>
        this.GetStreamProvider(provider)
            .GetStream<int>(stream)
            .SubscribeAsync((IAsyncObserver<int>)Probe, StreamSubscriptionStartPosition.EarliestAvailable);

    public Task LeaveAsync()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) =>
        handleFactory.Create<int>().ResumeAsync((IAsyncObserver<int>)Probe, Probe.Checkpoint);
}
