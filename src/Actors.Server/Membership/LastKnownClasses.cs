using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Metadata;

namespace Actors.Server.Membership;

/// <summary>Keeps a client's grain classes while no silo is active.</summary>
/// <remarks>The last silo that stops gives its clients a manifest without silos. With that manifest, <c>GetGrain</c> throws an
/// <see cref="ArgumentException"/>, which no caller retries, even after the restart until the client's next refresh.</remarks>
internal sealed class LastKnownClasses(IClusterManifestProvider manifests)
    : IClusterManifestProvider,
        ILifecycleParticipant<IClusterClientLifecycle>
{
    private volatile ClusterManifest _known = manifests.Current;

    public ClusterManifest Current => Refresh();

    public IAsyncEnumerable<ClusterManifest> Updates => manifests.Updates.Where(HasSilos);

    public GrainManifest LocalGrainManifest => manifests.LocalGrainManifest;

    /// <summary>Only <c>GetGrain</c> uses these classes. Other readers of the manifest see that no silo is active.</summary>
    public static void Add(IServiceCollection client) =>
        client
            .AddSingleton<LastKnownClasses>()
            .AddSingleton<ILifecycleParticipant<IClusterClientLifecycle>>(Of)
            .Replace(ServiceDescriptor.Singleton(static services => new GrainInterfaceTypeToGrainTypeResolver(Of(services))));

    /// <summary>A client may make its first call during an outage.</summary>
    public void Participate(IClusterClientLifecycle lifecycle) =>
        lifecycle.Subscribe<LastKnownClasses>(ServiceLifecycleStage.Active, _ => Task.FromResult(Refresh()));

    private static LastKnownClasses Of(IServiceProvider services) => services.GetRequiredService<LastKnownClasses>();

    private static bool HasSilos(ClusterManifest manifest) => manifest.Silos.Keys.Any(static address => !address.IsClient);

    private ClusterManifest Refresh() => manifests.Current is var latest && latest != _known && HasSilos(latest) ? _known = latest : _known;
}
