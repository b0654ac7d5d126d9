using Actors;
using Actors.Protocol.Declarations;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Singletons;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>A leader for work that only one node may do at a time.</summary>
public static class ClusterSingletonServiceCollectionExtensions
{
    /// <summary>
    /// Runs a job on one node of the cluster at a time: the leader's. If the leader dies, another node takes over after the lease. If it
    /// stops in an orderly way, another node takes over at once.
    /// <code>
    /// builder.UseOrleans(silo => silo.UseWriteOnce(...));
    /// builder.Services.AddClusterSingleton&lt;Invoicing&gt;("invoicing");
    /// </code>
    /// </summary>
    /// <typeparam name="TJob">The work. Each term has a scope and an instance of its own.</typeparam>
    /// <param name="services">The services of a silo or an Orleans client with <c>UseWriteOnce</c>.</param>
    /// <param name="name">Names the leadership in the cluster: 1 to 256 characters.</param>
    /// <param name="configure">Changes the defaults.</param>
    /// <returns>The same services.</returns>
    public static IServiceCollection AddClusterSingleton<TJob>(
        this IServiceCollection services,
        string name,
        Action<ClusterSingletonOptions>? configure = null
    )
        where TJob : class, IClusterSingleton
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        services.Declare(all =>
            [
                Feature.Of(
                    FeatureKinds.Singleton,
                    name,
                    (nameof(ClusterSingletonOptions.Lease), all.GetOptionsByName<ClusterSingletonOptions>(name).Lease)
                ),
            ]
        );
        return services.AddLeadership<TJob>(name, configure);
    }

    /// <summary>The same for a feature that declares itself.</summary>
    internal static IServiceCollection AddLeadership<TJob>(
        this IServiceCollection services,
        string name,
        Action<ClusterSingletonOptions>? configure
    )
        where TJob : class, IClusterSingleton
    {
        services
            .AddOptions<ClusterSingletonOptions>(name)
            .Configure(configure ?? (static _ => { }))
            .Validate(options => options.Problem() is null, $"The options of cluster singleton '{name}' are out of range.")
            .ValidateOnStart();
        LeaderElection.Add(services);
        services.TryAddSingleton<JobHost>();
        services.TryAddSingleton<DrillGate>();
        return services.AddSingleton<IHostedService>(provider =>
            ActivatorUtilities.CreateInstance<ClusterSingletonService<TJob>>(provider, name)
        );
    }
}
