using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Serialization.TypeSystem;
using Orleans.Statistics;

namespace Actors.Testing;

/// <summary>Silos that share a process with hundreds of others.</summary>
internal static class SmallSilos
{
    private const int CachedGrains = 1 << 10;

    /// <summary>Orleans' own provider, which describes the whole process. Each new instance forces a garbage collection.</summary>
    private static readonly IEnvironmentStatisticsProvider Statistics = (IEnvironmentStatisticsProvider)
        Activator.CreateInstance(Type.GetType("Orleans.Statistics.EnvironmentStatisticsProvider, Orleans.Core", throwOnError: true)!)!;

    /// <summary>Orleans' cache of types by name. Each new instance searches all assemblies for hundreds of names.</summary>
    private static readonly TypeResolver Types = new CachedTypeResolver();

    /// <summary>By default, each silo reserves a million places for the addresses of grains, and passes over all of them when another silo
    /// comes or goes.</summary>
    public static IServiceCollection AddSmallCaches(this IServiceCollection services) =>
        services
            .Configure<GrainDirectoryOptions>(options => options.CacheSize = CachedGrains)
            .AddKeyedSingleton<TimeProvider>(TimeProviderNames.GrainDirectory, new WithoutTimers());

    /// <summary>Must follow <c>UseOrleans</c>, because the last registration wins.</summary>
    public static IServiceCollection AddSharedServices(this IServiceCollection services) =>
        services.AddSingleton(Statistics).AddSingleton(Types);

    /// <summary>A silo whose start fails never ends the timer that sweeps this cache every four minutes. It would stay in
    /// memory by it, and slow the collection of all garbage with which each later silo starts.</summary>
    private sealed class WithoutTimers : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }
}
