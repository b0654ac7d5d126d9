using Actors.Infrastructure;
using Actors.Server.Maps;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Settings;

/// <summary>Has the settings of this process follow the map.</summary>
/// <remarks>It begins after all services of the host have started, so that the cluster can be asked, and ends before the first of them
/// stops.</remarks>
internal sealed class MapSettingsFeed(IServiceProvider services, MapSettingsFeed.Cluster cluster, IConfiguration? configuration = null)
    : BackgroundService,
        IHostedLifecycleService,
        IProblemSource
{
    private readonly (MapSettingsFollower Follower, HostStart Start)[] _parts =
    [
        .. MapSettingsProvider
            .In(configuration)
            .Select(provider =>
                (
                    ActivatorUtilities.CreateInstance<MapSettingsFollower>(services, provider, cluster),
                    ActivatorUtilities.CreateInstance<HostStart>(services, provider.Start)
                )
            ),
    ];

    /// <summary>Adds it to a silo or a client. Without settings in a map, it does nothing.</summary>
    /// <param name="nodes">The addresses of the cluster's nodes, as this process is configured with them.</param>
    public static void Add(IServiceCollection services, Func<IServiceProvider, IEnumerable<string>> nodes)
    {
        ApplicationMap.Add(services);
        SettingWarnings.Add(services);
        services.AddSingleton<IConfigurationValidator, CopyPathCheck>();
        services.AddSingleton(provider => new Cluster([.. nodes(provider)]));
        services.AddSingleton(provider => new OptionsCheck(services, provider));
        services.AddSingleton<MapSettingsFeed>();
        services.AddHostedService(provider => provider.GetRequiredService<MapSettingsFeed>());
        services.AddSingleton<IProblemSource>(provider => provider.GetRequiredService<MapSettingsFeed>());
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>([.. _parts.SelectMany(part => part.Follower.Problems.Find())]);

    public override Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartingAsync(CancellationToken cancellationToken)
    {
        foreach (var (follower, start) in _parts)
            start.OnStarting(hasCopy: follower.Begin());
        return Task.CompletedTask;
    }

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        foreach (var (_, start) in _parts)
            start.OnStarted();
        return base.StartAsync(cancellationToken);
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => base.StopAsync(cancellationToken);

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Dispose()
    {
        foreach (var (_, start) in _parts)
            start.Dispose();
        base.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(
            _parts.Select(part =>
                RestartingLoop.RunAsync(() => part.Follower.RunAsync(stoppingToken), part.Follower.OnFailure, stoppingToken)
            )
        );

    /// <summary>The cluster of this process.</summary>
    /// <param name="Nodes">The addresses of its nodes.</param>
    internal sealed record Cluster(IReadOnlyList<string> Nodes);
}
