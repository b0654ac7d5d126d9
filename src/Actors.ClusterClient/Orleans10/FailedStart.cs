using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Stops what would outlive a silo whose start has failed.</summary>
/// <remarks>Orleans 10.4 stops only silos that have started. The grain directory of any other goes on looking for changes of the
/// membership. It does so without a pause once the silo is disposed of, and keeps a core busy until the process ends. The ports stay open
/// too.</remarks>
internal sealed class FailedStart(IServiceProvider services) : ILifecycleParticipant<ISiloLifecycle>, IDisposable
{
    public static readonly string[] Parts =
    [
        "Orleans.Runtime.GrainDirectory.LocalGrainDirectory",
        DistributedDirectory.Class,
        "Orleans.Runtime.Messaging.SiloConnectionListener",
        "Orleans.Runtime.Messaging.GatewayConnectionListener",
    ];

    private readonly Observers _observers = new();
    private ISiloLifecycle? _lifecycle;

    /// <summary>Adds it to a silo once.</summary>
    public static void Add(IServiceCollection services) =>
        services.TryAddEnumerable(ServiceDescriptor.Singleton<ILifecycleParticipant<ISiloLifecycle>, FailedStart>());

    public void Participate(ISiloLifecycle lifecycle)
    {
        _lifecycle = lifecycle;
        foreach (var participant in services.GetServices<ILifecycleParticipant<ISiloLifecycle>>())
            if (Parts.Contains(participant?.GetType().FullName))
                participant!.Participate(_observers);
    }

    public void Dispose()
    {
        if (_lifecycle is not { LowestStoppedStage: int.MaxValue })
            return;
        _lifecycle = null;
        foreach (var observer in _observers)
            observer.OnStop(new CancellationToken(canceled: true)).Ignore();
    }

    /// <summary>What the parts want called when the silo stops, last.</summary>
    private sealed class Observers : List<ILifecycleObserver>, ISiloLifecycle
    {
        public int HighestCompletedStage => int.MinValue;

        public int LowestStoppedStage => int.MaxValue;

        public IDisposable Subscribe(string observerName, int stage, ILifecycleObserver observer)
        {
            if (stage <= ServiceLifecycleStage.RuntimeServices)
                Add(observer);
            return new CancellationTokenSource();
        }
    }
}
