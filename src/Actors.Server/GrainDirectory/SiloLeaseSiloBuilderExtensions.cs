using Actors;
using Actors.ClusterClient.Orleans10;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.GrainDirectory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Orleans.Hosting;

/// <summary>The lease of a silo.</summary>
public static class SiloLeaseSiloBuilderExtensions
{
    /// <summary>
    /// Gives this silo a lease, which it renews as long as it is a member of the cluster. While it has no lease, it begins no calls of
    /// grain classes with <see cref="SiloLeaseAttribute"/>: a call waits for up to one lease, and then throws
    /// <see cref="SiloUnavailableException"/>. Needs <c>UseWriteOnce</c> or <c>UseWriteOnceClustering</c> in the same silo.
    /// <code>
    /// silo.UseWriteOnce(...).UseSiloLease();
    /// </code>
    /// Add your own incoming call filters before you call this method: filters that are added later run between the check of the lease and
    /// the grain call.
    /// </summary>
    /// <param name="builder">The silo.</param>
    /// <param name="configure">Changes the defaults. Each silo may have its own length.</param>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder UseSiloLease(this ISiloBuilder builder, Action<SiloLeaseOptions>? configure = null)
    {
        builder.Services.Configure(configure ?? (static _ => { }));
        if (builder.Services.Any(service => service.ServiceType == typeof(SiloLeaseKeeper)))
            return builder;
        builder.Services.Declare(static services =>
            [
                Feature.Of(
                    FeatureKinds.Lease,
                    "",
                    (nameof(SiloLeaseOptions.Drift), services.GetRequiredService<IOptions<SiloLeaseOptions>>().Value.Drift)
                ),
            ]
        );
        builder.Services.AddSingleton<SiloLeaseKeeper>();
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services => services.GetRequiredService<SiloLeaseKeeper>());
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>, PauseWatch>();
        builder.Services.AddSingleton<IConfigurationValidator, SiloLeaseValidator>();
        builder.Services.TryAddSingleton<LeaseGate>();
        OrleansCheck.Add(builder.Services, Reliances.OfLease);
        builder.Services.AddSingleton<IIncomingGrainCallFilter>(services => services.GetRequiredService<LeaseGate>());
        return builder;
    }
}
