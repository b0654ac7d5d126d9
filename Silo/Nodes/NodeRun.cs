using System.Net;
using System.Net.Sockets;
using Actors.Node.Configuration;
using Actors.Node.Lifetime;
using Actors.Protocol.Node;
using Actors.Runtime;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Problems;

namespace Actors.Silo.Nodes;

/// <summary>
/// A node from its start to its stop. If a silo cannot go on, a new one follows. After a request to stop, the run waits only for its silo
/// to be gone.
/// </summary>
internal sealed partial class NodeRun
{
    private readonly string _name;
    private readonly Func<DemoSilo> _open;
    private readonly Action _changed;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _sayGoodbye;
    private volatile DemoSilo? _silo;
    private volatile NodeServices? _services;
    private volatile string _lastAttempt = "";
    private volatile IPAddress? _address;

    /// <param name="name">The node's name.</param>
    /// <param name="open">Prepares a silo; throws what <see cref="LocalNode.StartAsync"/> throws.</param>
    /// <param name="after">The run before this one: its ports and its store must be free.</param>
    /// <param name="changed">Called when the node begins or ceases to serve.</param>
    /// <param name="logger">The node's.</param>
    /// <param name="time">The clock.</param>
    public NodeRun(string name, Func<DemoSilo> open, Task after, Action changed, ILogger logger, TimeProvider time)
    {
        (_name, _open, _changed, _logger, _time) = (name, open, changed, logger, time);
        // On the thread pool, because the node opens its store and its sockets before the first await.
        Ended = Task.Run(() => RunAsync(after));
    }

    /// <summary>Completes when the node serves for the first time. Fails if the node can never serve.</summary>
    public Task Started => _started.Task;

    /// <summary>Completes when the node is gone. Never fails.</summary>
    public Task Ended { get; }

    /// <summary>Whether it has neither been stopped nor failed.</summary>
    public bool IsWanted => !_stop.IsCancellationRequested;

    /// <summary>The interfaces of the node; null unless it serves.</summary>
    public NodeServices? Services => _services;

    /// <summary>The address of its latest silo; null until it is known.</summary>
    public IPAddress? Address => _address;

    /// <summary>Its part in the clustering; null between two silos.</summary>
    public MembershipHost? Cluster => _silo?.Cluster;

    /// <summary>Operates the cluster through it; null between two silos.</summary>
    public ClusterOperator? Operator => _silo?.Operator;

    /// <inheritdoc cref="DemoSilo.Problems"/>
    public ClusterProblems? Problems => _silo?.Problems;

    /// <summary>Why it does not serve yet; null if it does, or is to stop.</summary>
    public string? StartingBecause =>
        !IsWanted || _services is not null
            ? null
            : $"Node {_name} does not serve yet. {Cluster?.NotVotingReason ?? "Its silo is starting."}{_lastAttempt}";

    /// <summary>Stops the node. Completes when it is gone.</summary>
    public Task StopAsync(bool sayGoodbye)
    {
        _sayGoodbye = sayGoodbye;
        _stop.Cancel();
        return Ended;
    }

    private async Task RunAsync(Task after)
    {
        await after;
        var backoff = new Backoff(Random.Shared);
        var said = new LogThrottle(_time);
        while (IsWanted)
        {
            var began = _time.GetTimestamp();
            var reason = await RunSiloAsync();
            if (reason is null)
                break;
            var pause = backoff.Next(_time.GetElapsedTime(began));
            _lastAttempt = $" The last attempt ended: {reason}";
            if (said.IsDue(reason))
                LogStartsAgain(_name, reason, pause);
            await Task.Delay(pause, _time, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        _started.TrySetCanceled();
    }

    /// <returns>Why another silo is needed; null if none is.</returns>
    private async Task<string?> RunSiloAsync()
    {
        try
        {
            await using var silo = _silo = _open();
            _address = await silo.FindAddressAsync(_stop.Token);
            await silo.StartAsync(_stop.Token);
            Serve(silo);
            var reason = await silo.WaitUntilBrokenAsync(_stop.Token);
            Serve(null);
            if (reason is null && _sayGoodbye)
                await silo.SayGoodbyeAsync();
            return reason;
        }
        catch (Exception) when (!IsWanted)
        {
            return null;
        }
        catch (Exception exception)
            when (exception is SettingsException or StartException or StoreException or IOException or SocketException
                && _started.TrySetException(exception)
            )
        {
            // Not in a later attempt: the node has served before, so it can serve again once the obstacle is gone.
            await _stop.CancelAsync();
            return null;
        }
        catch (Exception exception)
        {
            LogFailed(exception, _name);
            return exception.Message;
        }
        finally
        {
            _silo = null;
        }
    }

    private void Serve(DemoSilo? silo)
    {
        _services = silo?.Services;
        if (silo is not null)
            _started.TrySetResult();
        _changed();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} starts again: {Reason} The next attempt is in {Pause}.")]
    private partial void LogStartsAgain(string node, string reason, TimeSpan pause);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Node {Node} could not start.")]
    private partial void LogFailed(Exception exception, string node);
}
