using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient;

/// <summary>The present <see cref="ClusterProposer"/> of a client. It begins with the handshake of any node. When a node shows the
/// fingerprint of another cluster, another one begins.</summary>
/// <remarks>Only single registers go on in a cluster that was set up anew. Logs stay bound to the cluster in which the first of them was
/// used: what follows a log remembers its slots, and would apply the new cluster's later ones to the old one's state.</remarks>
/// <param name="routes">Makes the endpoint of a route, by the route's number.</param>
internal sealed class ClusterProposers(Func<long, ClientEndpoint> routes, TimeProvider time, ILogger logger) : IDisposable
{
    private static readonly TimeSpan HandshakeMax = TimeSpan.FromMilliseconds(500),
        Pause = TimeSpan.FromMilliseconds(20),
        BeginMax = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _ended = new();
    private readonly FirstRoutes _first = new();
    private string? _ofLogs;
    private volatile string? _whyUnreachable;
    private ClusterProposer? _current;
    private Task<ClusterProposer?>? _beginning;
    private volatile bool _isDisposed;

    /// <summary>The proposer; null if none has begun or if it is over.</summary>
    public ClusterProposer? Current => !_isDisposed && Volatile.Read(ref _current) is { IsOver: false } proposer ? proposer : null;

    /// <summary>The format that the cluster is known to have reached. Asks no node.</summary>
    public int Format => Current?.Format ?? FormatRange.Present.Min;

    /// <inheritdoc cref="ILogRegisters.Ended"/>
    public CancellationToken Ended => _ended.Token;

    /// <summary>The same as <see cref="Current"/>, but null if the logs of this client are those of another cluster.</summary>
    public ClusterProposer? OfLogs => Current is { } proposer && HasLogs(proposer.Cluster) ? proposer : null;

    /// <summary>The same as <see cref="GetAsync(CancellationToken)"/>, for a call about a register.</summary>
    /// <exception cref="InvalidOperationException">It is a slot of a log, and the logs of this client are those of another
    /// cluster.</exception>
    public async ValueTask<ClusterProposer?> GetAsync(RegisterKey key, CancellationToken cancellationToken) =>
        Ended.IsCancellationRequested && IsOfLog(key) ? throw EndedCluster.Refusal()
        : (Current ?? await GetAsync(cancellationToken).ConfigureAwait(false)) is not { } proposer ? null
        : !IsOfLog(key) || HasLogs(proposer.Cluster) ? proposer
        : throw EndedCluster.Refusal();

    /// <summary>Begins a proposer if there is none. Null if no node answered the handshake within 2 s.</summary>
    /// <exception cref="InvalidOperationException">This build does not read the cluster's format.</exception>
    public async Task<ClusterProposer?> GetAsync(CancellationToken cancellationToken)
    {
        if (Current is { } proposer)
            return proposer;
        Task<ClusterProposer?> beginning;
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, typeof(ClientRegisters));
            // One may have begun meanwhile. A second one would end the calls of the first.
            if (Current is { } begun)
                return begun;
            beginning = _beginning is { IsCompleted: false } ? _beginning : _beginning = BeginAsync();
        }
        return await beginning.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Proposes, or reads if there is no proposal. If a proposer ends, the call goes on with the next one.</summary>
    public Task<Outcome> CallAsync(
        RegisterKey key,
        Proposal? own,
        TimeSpan timeout,
        CancellationToken cancellationToken,
        SystemKey? slot = null
    ) =>
        (IsOfLog(key) ? OfLogs : Current)?.Find(key) is { } known
            ? Task.FromResult(new Outcome(OutcomeKind.Decided, known, 0, 0))
            : AskAcceptorsAsync(key, own, slot, timeout, cancellationToken);

    /// <exception cref="InvalidOperationException">The logs of this client are those of another cluster than that of a node.</exception>
    public void RequireLogsOf(Handshake node)
    {
        if (!HasLogs(Handshake.ClusterOf(node.Fingerprint)))
            throw EndedCluster.Refusal();
    }

    public void Dispose()
    {
        _isDisposed = true;
        Volatile.Read(ref _current)?.Dispose();
    }

    private async Task<Outcome> AskAcceptorsAsync(
        RegisterKey key,
        Proposal? own,
        SystemKey? slot,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        string? cluster = null;
        while (timeout - time.GetElapsedTime(started) is var left && left > TimeSpan.Zero)
        {
            // A call that has begun is of unknown outcome, and not refused.
            var proposer = await (cluster is null ? GetAsync(key, cancellationToken) : new(GetAsync(cancellationToken))).ConfigureAwait(
                false
            );
            if (proposer is null)
                return cluster is null ? ClusterProposer.Unreachable with { Missing = _whyUnreachable } : ClusterProposer.Abandoned;
            // The proposal may have won in the cluster that was there before.
            if (cluster is not null && cluster != proposer.Cluster)
                return ClusterProposer.Abandoned;
            var isRepeated = cluster is not null && own is not null;
            cluster = proposer.Cluster;
            try
            {
                var outcome = await proposer.CallAsync(key, own, left, cancellationToken, slot).ConfigureAwait(false);
                return isRepeated ? outcome with { WentOn = true } : outcome;
            }
            catch (NodeStoppedException)
            {
                // Another proposer begins. If only the configuration of the cluster has changed, the same proposal is repeated there.
            }
        }
        return ClusterProposer.Abandoned;
    }

    /// <summary>Whether a call may have been lost, so that another node should be asked.</summary>
    public static bool IsLost(Exception exception) => exception is TimeoutException or OrleansException;

    private static bool IsOfLog(RegisterKey key) => key.Value.StartsWith(KeySpace.Log, StringComparison.Ordinal);

    /// <summary>Whether the logs of this client are those of a cluster. The first call binds them.</summary>
    private bool HasLogs(string cluster)
    {
        if ((Volatile.Read(ref _ofLogs) ?? Interlocked.CompareExchange(ref _ofLogs, cluster, null) ?? cluster) != cluster)
            _ended.CancelAsync().Ignore();
        return !_ended.IsCancellationRequested;
    }

    private async Task<ClusterProposer?> BeginAsync()
    {
        await Detached.FromCaller();
        var (started, attempts) = (time.GetTimestamp(), 0);
        // The last proposer may have begun at a node that is behind.
        var route = Volatile.Read(ref _current) is null ? _first.Any() : _first.Leave(_first.Any());
        string? refusal = null;
        // On a slow link, every handshake is late. So the earlier attempts stay open beside the next one.
        Dictionary<Task<Handshake>, ClientEndpoint> open = [];
        do
        {
            try
            {
                var (endpoint, handshake) = await GreetAsync(routes(route), open).ConfigureAwait(false);
                if (!handshake.IsOfMember())
                    throw new SiloUnavailableException($"Node '{handshake.Node}' is not in the cluster.");
                refusal = FormatRange.Present.Refusal(handshake.Format);
                if (refusal is null)
                {
                    var proposer = new ClusterProposer(endpoint, handshake, routes, time, logger);
                    Interlocked.Exchange(ref _current, proposer)?.Dispose();
                    // Ends the logs and leases at once, also if the caller asks about something else.
                    if (Volatile.Read(ref _ofLogs) is not null)
                        HasLogs(proposer.Cluster);
                    return proposer;
                }
            }
            catch (Exception exception)
            {
                // Whatever the cause, another node may answer.
                (route, _whyUnreachable) = (
                    _first.Leave(route),
                    $"No node has answered the handshake of this process. The last attempt: {SystemCalls.Explain(exception)}"
                );
                await Task.Delay(Pause, time).ConfigureAwait(false);
            }
            if (refusal is not null)
                throw new InvalidOperationException(refusal);
            // A pause of this process must not use up the attempts.
        } while (++attempts < BeginMax / HandshakeMax || time.GetElapsedTime(started) < BeginMax);
        return null;
    }

    /// <summary>Adds an attempt to the open ones, and takes out the first that ends.</summary>
    private async Task<(ClientEndpoint, Handshake)> GreetAsync(ClientEndpoint next, Dictionary<Task<Handshake>, ClientEndpoint> open)
    {
        var attempt = next.HandshakeAsync();
        attempt.Ignore();
        open[attempt] = next;
        var ended = await Task.WhenAny(open.Keys).WaitForAnswerAsync(HandshakeMax, time).ConfigureAwait(false);
        open.Remove(ended, out var endpoint);
        return (endpoint!, await ended.ConfigureAwait(false));
    }
}
