using System.Net;
using Actors.Node.Configuration;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Node.Lifetime;

/// <summary>The silo of the node. A host would make and start it before HTTP, and no probe would be answered while the node waits for its
/// address or its peers. So this starts it after HTTP, and stops it after HTTP.</summary>
internal sealed partial class NodeSilo(IServiceProvider services, ILogger<NodeSilo> logger) : IHostedLifecycleService
{
    /// <summary>Together with the time that HTTP takes before, it is less than <see cref="StopSignal.Limit"/>.</summary>
    private static readonly TimeSpan GoodbyeWithin = TimeSpan.FromSeconds(6.5);

    private volatile IHostedService[]? _parts;

    /// <summary>Runs once HTTP listens, and may refuse the start.</summary>
    public event Action? Starting;

    /// <summary>Whether the services of the silo can be asked for without a wait.</summary>
    public bool IsMade => _parts is not null;

    public static void AddTo(WebApplicationBuilder builder)
    {
        var (services, others) = (builder.Services, builder.Services.ToHashSet());
        builder.UseOrleans(silo => silo.UseWriteOnceLocalhost());
        foreach (var part in services.Except(others).Where(service => service.ServiceType == typeof(IHostedService)).ToList())
        {
            services.Remove(part);
            services.AddKeyedSingleton(nameof(NodeSilo), (provider, _) => Make(provider, part));
        }
        services.AddSingleton<NodeSilo>().AddHostedService(provider => provider.GetRequiredService<NodeSilo>());
        services.AddSingleton<IFatalErrorHandler, RestartOfProcess>();
        // Orleans places a grain on any silo that has its class, and its packages bring some for applications, such as storage in memory.
        services.PostConfigure<GrainTypeOptions>(grains =>
            grains.Classes.RemoveWhere(grain => grain.Assembly.GetName().Name is not ("Actors.Server" or "Orleans.Runtime"))
        );
    }

    /// <summary>Why a health check fails; null if it does not.</summary>
    public async Task<string?> ProblemAsync(string check)
    {
        if (!IsMade)
            return "The node is resolving its address and opening its stores.";
        var entry = (await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(each => each.Name == check)).Entries[check];
        return entry.Status == HealthStatus.Healthy ? null : entry.Description;
    }

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        Starting?.Invoke();
        try
        {
            RequireFreePorts();
            _parts = [.. services.GetKeyedServices<IHostedService>(nameof(NodeSilo))];
            foreach (var part in _parts)
                await part.StartAsync(cancellationToken);
        }
        catch (OrleansConfigurationException exception)
        {
            throw SettingsException.Of(exception);
        }
        catch (Exception exception) when (exception is ClusteringException or NoQuorumException or OrleansException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new StartException(exception.Message, exception);
        }
    }

    /// <summary>Says goodbye to the other silos. Without a majority, Orleans would try that for minutes.</summary>
    public async Task LeaveAsync()
    {
        using var late = new CancellationTokenSource(GoodbyeWithin);
        if (await ProblemAsync(WriteOnceHealthChecksBuilderExtensions.Quorum) is not null)
        {
            LogNoGoodbye();
            await late.CancelAsync();
        }
        foreach (var part in Enumerable.Reverse(_parts!))
            await part.StopAsync(late.Token).WaitAsync(late.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static IHostedService Make(IServiceProvider services, ServiceDescriptor part) =>
        (IHostedService)(
            part.ImplementationInstance
            ?? part.ImplementationFactory?.Invoke(services)
            ?? ActivatorUtilities.CreateInstance(services, part.ImplementationType!)
        );

    private void RequireFreePorts()
    {
        var first = services.GetRequiredService<IOptions<EndpointOptions>>().Value.SiloListeningEndpoint!;
        var node = services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.Node;
        foreach (var port in Enumerable.Range(first.Port, WriteOnceNodeOptions.PortsPerNode))
            ServerProcess.RequireFree(node, new IPEndPoint(first.Address, port));
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The node stops without leaving the membership: no majority is up. Nothing is lost, and the other nodes will notice."
    )]
    private partial void LogNoGoodbye();
}
