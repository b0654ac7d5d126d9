using System.Net;
using Actors.Node.Lifetime;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Problems;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Silo.Nodes;

/// <summary>One silo of a node, from its start to its end.</summary>
internal sealed partial class DemoSilo(string name, IHost host, Action<IPAddress> check, Task<string> broken, ILogger logger)
    : IAsyncDisposable
{
    /// <summary>The time for the goodbyes of this silo and of the others. Together with the time that HTTP takes before, it is less than
    /// <see cref="StopSignal.Limit"/>.</summary>
    private static readonly TimeSpan GoodbyeWithin = TimeSpan.FromSeconds(6.5);

    private bool _isStarted;

    /// <summary>Its part in the clustering, which starts before the rest.</summary>
    public MembershipHost Cluster { get; } = host.Services.GetRequiredService<MembershipHost>();

    /// <summary>Operates the cluster through this node.</summary>
    public ClusterOperator Operator { get; } = host.Services.GetRequiredService<ClusterOperator>();

    /// <summary>Makes the list of problems.</summary>
    public ClusterProblems Problems { get; } = host.Services.GetRequiredService<ClusterProblems>();

    /// <summary>The interfaces of the node; available once the silo has started.</summary>
    public NodeServices Services => NodeServices.Of(host.Services);

    /// <summary>Finds the address of the node, and checks the one on which its ports will listen.</summary>
    public async Task<IPAddress> FindAddressAsync(CancellationToken cancellationToken)
    {
        var own = host.Services.GetRequiredService<OwnAddress>();
        check(await own.ListenAsync(cancellationToken));
        return await own.FindAsync(cancellationToken);
    }

    /// <summary>Completes when it serves. Waits for a majority.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            // This opens the stores. A refusal during the silo's start would come with the stack of everything that was starting.
            await host.Services.GetRequiredService<SiloStart>().StartMembershipAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is ClusteringException or OrleansConfigurationException)
        {
            // The wait for a majority throws nothing, so this exception means another cluster.
            throw new StartException(exception.Message, exception);
        }
        using var hurry = cancellationToken.Register(Cluster.Abandon);
        await host.StartAsync(cancellationToken);
        _isStarted = true;
    }

    /// <returns>Why the silo cannot go on; null if it must stop.</returns>
    public async Task<string?> WaitUntilBrokenAsync(CancellationToken stop)
    {
        try
        {
            return await broken.WaitAsync(stop);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Stops in order: hands over its grains, says goodbye to the others, and waits for the goodbyes of other silos that
    /// leave.</summary>
    public async Task SayGoodbyeAsync()
    {
        // Without a majority, the goodbye cannot be written, and Orleans would try for minutes. A silo may vanish at any time, so it
        // leaves.
        if (!await HasMajorityAsync())
        {
            LogNoGoodbye(name, "no majority is up");
            return;
        }
        using var late = new CancellationTokenSource(GoodbyeWithin);
        using var hurry = late.Token.Register(() =>
        {
            LogNoGoodbye(name, $"the update timed out after {GoodbyeWithin.TotalSeconds} s");
            Cluster.Abandon();
        });
        await StopAsync(late.Token);
    }

    /// <summary>Ends the silo at once, as a crash would, if it has not stopped yet. The others notice by themselves.</summary>
    public async ValueTask DisposeAsync()
    {
        Cluster.Abandon();
        await StopAsync(new CancellationToken(canceled: true));
        // Some services of a silo can only be disposed of asynchronously.
        await ((IAsyncDisposable)host).DisposeAsync();
    }

    private async Task<bool> HasMajorityAsync() =>
        (
            await host
                .Services.GetRequiredService<HealthCheckService>()
                .CheckHealthAsync(check => check.Name == WriteOnceHealthChecksBuilderExtensions.Quorum)
        ).Status == HealthStatus.Healthy;

    private async Task StopAsync(CancellationToken cancellationToken)
    {
        if (!Interlocked.Exchange(ref _isStarted, false))
            return;
        try
        {
            await host.StopAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // In a hurry.
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Node {Node} stops without leaving the membership: {Reason}. Nothing is lost, and the other nodes will notice."
    )]
    private partial void LogNoGoodbye(string node, string reason);
}
