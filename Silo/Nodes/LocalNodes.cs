using Actors.Pages.Tracing;
using Actors.Silo.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>The nodes that run in this process.</summary>
internal sealed class LocalNodes
{
    public LocalNodes(SiloSettings settings, NodeCuts cuts, SharedServices shared, ILoggerFactory loggers, TimeProvider time) =>
        All = [.. settings.LocalNodes.Select(address => new LocalNode(address, settings, cuts, shared, loggers, time, OnChanged))];

    /// <summary>All nodes, running or not, in the order of the settings.</summary>
    public IReadOnlyList<LocalNode> All { get; }

    /// <summary>Raised on any thread when a node begins or ceases to serve, or is switched.</summary>
    public event Action? Changed;

    /// <summary>Why no node of this process serves yet, although one is starting; null if one serves or all are stopped.</summary>
    public string? StartingBecause =>
        All.Any(node => node.Services is not null)
            ? null
            : All.Select(node => node.StartingBecause).FirstOrDefault(reason => reason is not null);

    /// <summary>Why no node of this process can answer; for use while none serves.</summary>
    public string MissingBecause => StartingBecause ?? "No node of this process runs.";

    /// <summary>Why nodes that should run fail one of the health checks of <see cref="NodeHost"/>; empty if none does.</summary>
    public async Task<string> ProblemAsync(string check, CancellationToken cancellationToken)
    {
        var problems = await Task.WhenAll(All.Where(node => node.IsWanted).Select(node => node.ProblemAsync(check, cancellationToken)));
        return string.Join(' ', problems.Where(problem => problem is not null));
    }

    /// <summary>Starts all nodes, and completes when all serve. A node waits for a majority as long as it takes.</summary>
    /// <inheritdoc cref="LocalNode.StartAsync"/>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        using var failure = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Exception? first = null;
        await Task.WhenAll(All.Select(StartOrCancelAsync));
        if (first is not null)
            throw first;
        cancellationToken.ThrowIfCancellationRequested();

        async Task StartOrCancelAsync(LocalNode node)
        {
            try
            {
                await node.StartAsync(failure.Token);
            }
            catch (OperationCanceledException)
            {
                // Another node failed, all nodes must stop, or this one was switched off before it was up.
            }
            catch (Exception exception)
            {
                Interlocked.CompareExchange(ref first, exception, null);
                await failure.CancelAsync();
            }
        }
    }

    /// <summary>Raises <see cref="Changed"/>.</summary>
    public void OnChanged() => Changed?.Invoke();

    /// <summary>Stops all nodes with a goodbye.</summary>
    public Task StopAsync() => Task.WhenAll(All.Select(node => node.StopAsync()));
}
