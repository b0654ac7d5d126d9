namespace Actors.Streaming;

/// <summary>Does not let a silo start that has another number of queues than the provider.</summary>
internal sealed class QueuesCheck(IServiceProvider services, string provider) : ILifecycleParticipant<ISiloLifecycle>
{
    /// <summary>Once the nodes answer.</summary>
    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(QueuesCheck), ServiceLifecycleStage.Active, token =>
            RegisterRetry.UntilKnownAsync(CheckAsync, services.OwnClock(), token)
        );

    private async Task<bool> CheckAsync(CancellationToken cancellationToken)
    {
        await StreamAdapterFactory.Of(services, provider).CheckQueuesAsync(cancellationToken).ConfigureAwait(false);
        return true;
    }
}
