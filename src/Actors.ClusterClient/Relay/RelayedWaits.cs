using Actors.Protocol.Log;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.ClusterClient.Relay;

/// <summary>The registers that callers of a client wait for. Each is in the present session, or looks by itself, or both.</summary>
/// <param name="decided">The decisions that the client remembers.</param>
/// <param name="look">Waits for a register without a relay.</param>
internal sealed class RelayedWaits(KnownDecisions decided, Func<RegisterKey, CancellationToken, Task<Proposal>> look)
{
    /// <summary>Further registers are not relayed: one client must not take all the room of a node.</summary>
    public const int RelayedMax = 10_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<RegisterKey, Wait> _waits = [];
    private RelaySession? _session;
    private Func<Exception>? _stopped;
    private bool _lacksRelay;

    /// <summary>Whether a caller waits.</summary>
    public bool Any
    {
        get
        {
            lock (_lock)
                return _waits.Count > 0;
        }
    }

    /// <summary>Completes with the winner of a register.</summary>
    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        var wait = Join(key);
        try
        {
            // After the join, so that no decision comes in between.
            return decided.Find(key) ?? await wait.Winner.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            lock (_lock)
                if (--wait.Callers == 0 && !wait.Winner.Task.IsCompleted)
                    Remove(key);
        }
    }

    /// <inheritdoc cref="Infrastructure.ILogRegisters.IsRelayed"/>
    public bool IsRelayed(SlotKey slot)
    {
        lock (_lock)
            return !_lacksRelay
                && _waits.GetValueOrDefault(slot.Key) is not { IsRelayed: false }
                && (decided.Knows(slot.Key) || !slot.Later().Take(LogReplica.Reach - 1).Any(decided.Knows));
    }

    /// <summary>The client has learned a decision, from any source.</summary>
    public void OnDecided(RegisterKey key, Proposal winner)
    {
        lock (_lock)
            Remove(key)?.Winner.TrySetResult(winner);
    }

    /// <summary>Takes what the node of the present session has told.</summary>
    public void Take(RelayedDecision[] news)
    {
        lock (_lock)
            // From the end: a follower that wakes must find the later slots, or it would ask for them again.
            foreach (var (name, winner) in news.Reverse())
            {
                var key = new RegisterKey(name);
                if (winner is not null)
                    decided.Add(key, winner);
                else if (_waits.TryGetValue(key, out var wait))
                {
                    wait.IsRelayed = false;
                    Arrange(key, wait);
                }
                _session!.OnTold(key);
            }
    }

    /// <summary>A session begins, and gets all registers; or it has ended.</summary>
    public void SetSession(RelaySession? session)
    {
        lock (_lock)
        {
            _session = session;
            foreach (var (key, _) in _waits.Where(wait => wait.Value.IsRelayed))
                session?.Add(key);
        }
    }

    /// <summary>Whether all waits look by themselves.</summary>
    public void SetLacksRelay(bool lacks)
    {
        lock (_lock)
        {
            if (_lacksRelay == lacks)
                return;
            _lacksRelay = lacks;
            foreach (var (key, wait) in _waits)
                Arrange(key, wait);
        }
    }

    /// <summary>Ends all present and later waits with an exception.</summary>
    public void Stop(Func<Exception> reason)
    {
        lock (_lock)
        {
            _stopped = reason;
            foreach (var key in _waits.Keys.ToList())
                Remove(key)!.Winner.TrySetException(reason());
        }
    }

    private Wait Join(RegisterKey key)
    {
        lock (_lock)
        {
            if (_stopped is not null)
                throw _stopped();
            if (!_waits.TryGetValue(key, out var wait))
            {
                _waits.Add(key, wait = new Wait { IsRelayed = _waits.Count < RelayedMax });
                if (wait.IsRelayed)
                    _session?.Add(key);
                Arrange(key, wait);
            }
            wait.Callers++;
            return wait;
        }
    }

    private Wait? Remove(RegisterKey key)
    {
        if (!_waits.Remove(key, out var wait))
            return null;
        if (wait.IsRelayed)
            _session?.Drop(key);
        _ = wait.Looking?.CancelAsync();
        return wait;
    }

    /// <summary>Has a wait look by itself exactly while no node relays its register.</summary>
    private void Arrange(RegisterKey key, Wait wait)
    {
        if (wait.IsRelayed && !_lacksRelay)
        {
            _ = wait.Looking?.CancelAsync();
            wait.Looking = null;
        }
        else if (wait.Looking is null)
        {
            var over = (wait.Looking = new CancellationTokenSource()).Token;
            Detached.Run(() => LookAsync(key, over));
        }
    }

    private async Task LookAsync(RegisterKey key, CancellationToken over)
    {
        try
        {
            OnDecided(key, await look(key, over).ConfigureAwait(false));
        }
        catch (Exception exception)
        {
            lock (_lock)
                if (!over.IsCancellationRequested)
                    Remove(key)?.Winner.TrySetException(exception);
        }
    }

    private sealed class Wait
    {
        public TaskCompletionSource<Proposal> Winner { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int Callers { get; set; }

        /// <summary>Whether nodes are asked to relay its register.</summary>
        public bool IsRelayed { get; set; }

        /// <summary>Ends its own look; null if it does not look.</summary>
        public CancellationTokenSource? Looking { get; set; }
    }
}
