using System.Net;
using Actors.Node.Configuration;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Node.Lifetime;

/// <summary>The silo of the node. The host starts and stops all its services, as in an application.</summary>
internal sealed partial class NodeSilo(IServiceProvider services, ILogger<NodeSilo> logger) : IHostedService
{
    /// <summary>Together with the time that HTTP takes before, it is less than <see cref="StopSignal.Limit"/>.</summary>
    private static readonly TimeSpan GoodbyeWithin = TimeSpan.FromSeconds(6.5);

    /// <summary>Whether the services of the silo can be asked for without a wait.</summary>
    private volatile bool _isMade;

    public static void AddTo(WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddSingleton<NodeSilo>().AddHostedService(provider => provider.GetRequiredService<NodeSilo>());
        builder.UseOrleans(silo => silo.UseWriteOnceLocalhost());
        services.Configure<HostOptions>(host => host.ShutdownTimeout = GoodbyeWithin);
        services.AddSingleton<IFatalErrorHandler, RestartOfProcess>();
        // Orleans places a grain on any silo that has its class, and its packages bring some for applications, such as storage in memory.
        services.PostConfigure<GrainTypeOptions>(grains =>
            grains.Classes.RemoveWhere(grain => grain.Assembly.GetName().Name is not ("Actors.Server" or "Orleans.Runtime"))
        );
    }

    /// <summary>Why a health check fails; null if it does not.</summary>
    public async Task<string?> ProblemAsync(string check)
    {
        if (!_isMade)
            return "The node is resolving its address and opening its stores.";
        var entry = (await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(each => each.Name == check)).Entries[check];
        return entry.Status == HealthStatus.Healthy ? null : entry.Description;
    }

    public async Task JoinAsync(IHost host, CancellationToken cancellationToken)
    {
        try
        {
            RequireFreePorts();
            await host.StartAsync(cancellationToken);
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
    public async Task LeaveAsync(IHost host)
    {
        using var late = new CancellationTokenSource(GoodbyeWithin);
        if (await ProblemAsync(WriteOnceHealthChecksBuilderExtensions.Quorum) is not null)
        {
            LogNoGoodbye();
            await late.CancelAsync();
        }
        await host.StopAsync(late.Token).WaitAsync(late.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>The host constructs all hosted services before it starts the first one.</summary>
    Task IHostedService.StartAsync(CancellationToken cancellationToken)
    {
        _isMade = true;
        return Task.CompletedTask;
    }

    Task IHostedService.StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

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
