using Actors.Infrastructure;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient.Relay;

/// <summary>
/// Keeps a session at one node while callers of a client wait for registers. So each decision costs one copy, and all waits together cost
/// one long poll. If that node fails, the client goes on at another. While none relays, each wait also looks by itself.
/// </summary>
/// <remarks>Safety does not depend on the node: it tells only decisions, and never that a register is undecided.</remarks>
/// <param name="nodes">Finds nodes that relay.</param>
/// <param name="decided">The decisions that the client remembers. Call <see cref="OnDecided"/> for each one that it takes.</param>
/// <param name="look">Waits for a register without a relay.</param>
/// <param name="onForeign">Called when the node belongs to another cluster or epoch. It must call <see cref="Stop"/>.</param>
internal sealed class RelayListener(
    RelayNodes nodes,
    KnownDecisions decided,
    Func<RegisterKey, CancellationToken, Task<Proposal>> look,
    Action onForeign,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>How long a follower pauses before a poll that no caller waits for.</summary>
    public static readonly TimeSpan GatherTime = TimeSpan.FromMilliseconds(50);

    /// <summary>A session counts as a success once it has outlasted the node's next check of itself. Otherwise nodes that fail soon after
    /// each beginning would keep the waits from looking by themselves.</summary>
    private static readonly TimeSpan Proven = 2 * RelayRequest.Hold;

    private static readonly TimeSpan PauseWithoutRelay = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly RelayedWaits _waits = new(decided, look);
    private readonly CancellationTokenSource _stopping = new();
    private volatile bool _isRunning;

    /// <summary>Completes with the winner of a register.</summary>
    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        var winner = _waits.WaitAsync(key, cancellationToken);
        lock (_lock)
        {
            if (!_isRunning)
                Detached.Run(() => RestartingLoop.RunAsync(RunAsync, logger.RestartsOf("relayed decisions"), CancellationToken.None));
            _isRunning = true;
        }
        return winner;
    }

    /// <inheritdoc cref="Infrastructure.ILogRegisters.IsRelayed"/>
    public bool IsRelayed(SlotKey slot) => _isRunning && _waits.IsRelayed(slot);

    /// <inheritdoc cref="Infrastructure.ILogRegisters.GatherAsync"/>
    public Task GatherAsync(CancellationToken cancellationToken) => Task.Delay(GatherTime, time, cancellationToken);

    /// <inheritdoc cref="RelayedWaits.OnDecided"/>
    public void OnDecided(RegisterKey key, Proposal winner) => _waits.OnDecided(key, winner);

    /// <inheritdoc cref="RelayedWaits.Stop"/>
    public void Stop(Func<Exception> reason)
    {
        _waits.Stop(reason);
        _ = _stopping.CancelAsync();
    }

    private async Task RunAsync()
    {
        while (GoesOn())
            if (await nodes.FindAsync().ConfigureAwait(false) is { } node)
                await ListenAsync(node).ConfigureAwait(false);
            else
            {
                _waits.SetLacksRelay(true);
                await Task.Delay(PauseWithoutRelay, time, _stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
    }

    private bool GoesOn()
    {
        lock (_lock)
            return _isRunning = _waits.Any;
    }

    private async Task ListenAsync(RelayNode node)
    {
        var (session, began, state) = (new RelaySession(node.AskAsync, time), time.GetTimestamp(), RelayState.Ended);
        _waits.SetSession(session);
        try
        {
            state = await session.RunAsync(OnNews, () => _waits.Any, _stopping.Token).ConfigureAwait(false);
        }
        catch (Exception)
        {
            // Whatever the cause, another node may answer.
        }
        _waits.SetSession(null);
        if (state == RelayState.Foreign)
            onForeign();
        else if (state == RelayState.Ended)
            nodes.OnFailure();
        else
            OnSuccess();

        void OnNews(RelayedDecision[] news)
        {
            _waits.Take(news);
            if (time.GetElapsedTime(began) >= Proven)
                OnSuccess();
        }
    }

    private void OnSuccess()
    {
        nodes.OnSuccess();
        _waits.SetLacksRelay(false);
    }
}
