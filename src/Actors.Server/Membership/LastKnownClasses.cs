using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Metadata;

namespace Actors.Server.Membership;

/// <summary>Keeps a client's grain classes while no silo runs the application.</summary>
/// <remarks>The last silo that stops gives its clients a manifest without silos, and servers give one without the application's classes.
/// With such a manifest, <c>GetGrain</c> throws an <see cref="ArgumentException"/>, which no caller retries, even after the restart until
/// the client's next refresh.</remarks>
internal sealed class LastKnownClasses(IClusterManifestProvider manifests)
    : IClusterManifestProvider,
        ILifecycleParticipant<IClusterClientLifecycle>
{
    /// <summary>Stands for the classes of a client that has only ever seen servers.</summary>
    public static readonly GrainType Unknown = GrainType.Create("actors.unknown");

    private readonly Lock _lock = new();
    private volatile View _view = new(manifests.Current, manifests.Current, HasApplication: false);

    public ClusterManifest Current => Refresh();

    public IAsyncEnumerable<ClusterManifest> Updates => manifests.Updates.Select(_ => Refresh());

    public GrainManifest LocalGrainManifest => manifests.LocalGrainManifest;

    /// <summary>Only <c>GetGrain</c> uses these classes. Other readers of the manifest see which silos are active.</summary>
    public static void Add(IServiceCollection client) =>
        client
            .AddSingleton<LastKnownClasses>()
            .AddSingleton<ILifecycleParticipant<IClusterClientLifecycle>>(Of)
            .Replace(ServiceDescriptor.Singleton(static services => new GrainInterfaceTypeToGrainTypeResolver(Of(services))));

    /// <summary>Whether a silo has a class that servers lack.</summary>
    public static bool RunsApplication(GrainManifest silo) =>
        silo.Grains.Values.Any(static grain =>
            grain.Properties.GetValueOrDefault("diag.asm") is not ("Actors.Server" or "Orleans.Runtime")
        );

    /// <summary>A client may make its first call during an outage.</summary>
    public void Participate(IClusterClientLifecycle lifecycle) =>
        lifecycle.Subscribe<LastKnownClasses>(ServiceLifecycleStage.Active, _ => Task.FromResult(Refresh()));

    private static LastKnownClasses Of(IServiceProvider services) => services.GetRequiredService<LastKnownClasses>();

    private ClusterManifest Refresh()
    {
        if (_view is var view && view.Latest == manifests.Current)
            return view.Known;
        lock (_lock)
        {
            var latest = manifests.Current;
            _view =
                latest.Silos.Values.Any(RunsApplication) ? new(latest, latest, HasApplication: true)
                : _view.HasApplication || latest.Silos.Keys.All(static address => address.IsClient) ? _view with { Latest = latest }
                : new(latest, WithUnknown(latest), HasApplication: false);
            return _view.Known;
        }
    }

    /// <summary>Adds <see cref="Unknown"/> as the class of each interface of this client that the servers do not implement.</summary>
    private ClusterManifest WithUnknown(ClusterManifest servers)
    {
        const string Implements = WellKnownGrainTypeProperties.ImplementedInterfacePrefix;
        var served =
            from silo in servers.Silos.Values
            from grain in silo.Grains.Values
            from property in grain.Properties
            where property.Key.StartsWith(Implements, StringComparison.Ordinal)
            select property.Value;
        var properties = LocalGrainManifest
            .Interfaces.Keys.Select(static id => $"{id}")
            .Except(served)
            .Select(static (id, index) => KeyValuePair.Create($"{Implements}{index}", id))
            .Append(new(WellKnownGrainTypeProperties.FullTypeName, $"{Unknown}"))
            .ToImmutableDictionary(StringComparer.Ordinal, StringComparer.Ordinal);
        var classes = ImmutableDictionary<GrainType, GrainProperties>.Empty.Add(Unknown, new(properties));
        return new(servers.Version, servers.Silos.ToImmutableDictionary().SetItem(SiloAddress.Zero, new(classes, [])));
    }

    /// <param name="Latest">The manifest of the cluster.</param>
    /// <param name="Known">The classes for <c>GetGrain</c>.</param>
    /// <param name="HasApplication">Whether those include the application's.</param>
    private sealed record View(ClusterManifest Latest, ClusterManifest Known, bool HasApplication);
}
