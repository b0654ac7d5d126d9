using Orleans.Concurrency;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

public interface IProbeGrain : IGrainWithStringKey
{
    Task SubscribeAsync(string provider, StreamId stream, StreamSequenceToken? from);

    Task SubscribeToBatchesAsync(string provider, StreamId stream, StreamSequenceToken from);

    Task SubscribeToEarliestAsync(string provider, StreamId stream);

    Task WakeAsync();

    Task LeaveAsync();

    /// <summary>Takes no other call until its probe is released.</summary>
    [OneWay]
    Task KeepBusyAsync();
}

/// <summary>Hands its events to the <see cref="Probe"/> of its key: those of the stream of its key, and of others on demand.</summary>
[ImplicitStreamSubscription(Implicit), ImplicitStreamSubscription(Numbered.Space)]
public sealed class ProbeGrain : Grain, IProbeGrain, IStreamSubscriptionObserver
{
    public const string Implicit = "probed";

    /// <summary>What its probe hears when it begins to be busy.</summary>
    public const int Busy = -2;

    private Probe Probe => Probe.Of(this.GetPrimaryKeyString());

    public Task SubscribeAsync(string provider, StreamId stream, StreamSequenceToken? from) =>
        this.GetStreamProvider(provider).GetStream<int>(stream).SubscribeAsync((IAsyncObserver<int>)Probe, from);

    public Task SubscribeToBatchesAsync(string provider, StreamId stream, StreamSequenceToken from) =>
        this.GetStreamProvider(provider).GetStream<int>(stream).SubscribeAsync((IAsyncBatchObserver<int>)Probe, from);

    public Task SubscribeToEarliestAsync(string provider, StreamId stream) =>
        this.GetStreamProvider(provider)
            .GetStream<int>(stream)
            .SubscribeAsync((IAsyncObserver<int>)Probe, StreamSubscriptionStartPosition.EarliestAvailable);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        Probe.Activating();
        return Task.CompletedTask;
    }

    public async Task KeepBusyAsync()
    {
        await Probe.OnNextAsync(Busy);
        await Probe.Released.Task;
    }

    public Task WakeAsync() => Task.CompletedTask;

    public Task LeaveAsync()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) =>
        handleFactory.Create<int>().ResumeAsync((IAsyncObserver<int>)Probe, Probe.Checkpoint);
}

/// <summary>Has no grain for a stream whose key is no number.</summary>
[ImplicitStreamSubscription(Space)]
public sealed class Numbered : Grain, IGrainWithIntegerKey
{
    public const string Space = "numbered";
}
