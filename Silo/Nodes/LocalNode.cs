using System.Net;
using Actors.Node.Configuration;
using Actors.Node.Lifetime;
using Actors.Pages.Tracing;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Problems;
using Actors.Silo.Configuration;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Silo.Nodes;

/// <summary>One node of the cluster: a silo with an acceptor's store. It can be stopped and started again while the process runs.</summary>
/// <param name="address">Which of the nodes it is.</param>
/// <param name="settings">The whole cluster.</param>
/// <param name="cuts">Which nodes of this process are cut off.</param>
/// <param name="shared">What the process runs for all its nodes.</param>
/// <param name="loggers">Shared by all nodes of the process.</param>
/// <param name="time">The clock.</param>
/// <param name="changed">Called on any thread when it begins or ceases to serve.</param>
internal sealed class LocalNode(
    NodeEntry address,
    SiloSettings settings,
    NodeCuts cuts,
    SharedServices shared,
    ILoggerFactory loggers,
    TimeProvider time,
    Action changed
)
{
    private readonly Lock _lock = new();
    private volatile NodeRun? _run;

    public string Name => address.Name;

    /// <summary>Whether it was started, and not stopped since.</summary>
    public bool IsWanted => _run is { IsWanted: true };

    /// <summary>The interfaces of this node; null unless it serves.</summary>
    public NodeServices? Services => _run?.Services;

    /// <summary>Its part in the clustering, which starts before the silo; null if there is none.</summary>
    public MembershipHost? Cluster => _run?.Cluster;

    /// <summary>Operates the cluster through it; null if there is none.</summary>
    public ClusterOperator? Operator => _run?.Operator;

    /// <inheritdoc cref="DemoSilo.Problems"/>
    public ClusterProblems? Problems => _run?.Problems;

    /// <summary>Where Orleans clients reach it; null until its address is known.</summary>
    public IPEndPoint? Gateway => _run?.Address is { } own ? new IPEndPoint(own, address.Ports.Gateway) : null;

    /// <summary>Why it does not serve yet; null if it does, or is stopped.</summary>
    public string? StartingBecause => _run?.StartingBecause;

    /// <summary>Starts the node unless it is already started. Completes when the node serves. The node waits for a majority, and retries
    /// after every temporary failure, without a limit.</summary>
    /// <exception cref="SettingsException">Other machines would reach its ports.</exception>
    /// <exception cref="StartException">One of its ports is in use, or its store or another node is of another cluster.</exception>
    /// <exception cref="Protocol.Node.StoreException">Its store refuses.</exception>
    /// <exception cref="OperationCanceledException">The node was stopped meanwhile, or the caller cancelled.</exception>
    public Task StartAsync(CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            if (!IsWanted)
            {
                var silos = new DemoSilos(address, settings, cuts, shared, loggers);
                _run = new NodeRun(
                    Name,
                    silos.Open,
                    after: _run?.Ended ?? Task.CompletedTask,
                    changed,
                    loggers.CreateLogger<LocalNode>(),
                    time
                );
            }
            return _run!.Started.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Stops with a goodbye if there is a majority to take it. Completes when the node is gone.</summary>
    public Task StopAsync() => _run?.StopAsync(sayGoodbye: true) ?? Task.CompletedTask;

    /// <summary>Stops without a goodbye, as if its machine had lost power. Completes when the node is gone.</summary>
    public Task KillAsync() => _run?.StopAsync(sayGoodbye: false) ?? Task.CompletedTask;

    /// <summary>Runs one of the health checks of <see cref="NodeHost"/>.</summary>
    /// <returns>The problem; null if the node is healthy.</returns>
    public async Task<string?> ProblemAsync(string check, CancellationToken cancellationToken)
    {
        if (Services is not { } services)
            return StartingBecause ?? $"Node {Name} is stopped.";
        var entry = (await services.Health.CheckHealthAsync(registration => registration.Name == check, cancellationToken)).Entries[check];
        return entry.Status == HealthStatus.Healthy ? null : entry.Description ?? entry.Exception?.Message ?? $"Node {Name} is stopping.";
    }
}
