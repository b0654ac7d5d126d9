using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Server.Relay;

/// <summary>The registers that a node waits for on behalf of sessions: once each, however many sessions want it.</summary>
/// <param name="node">What the node knows and can ask.</param>
/// <param name="sessions">The lock of all sessions. Hold it for <see cref="Join"/> and <see cref="Leave"/>.</param>
/// <param name="end">Ends a session, under that lock.</param>
internal sealed class SharedWaits(RelaySource node, Lock sessions, Action<Subscriber> end, TimeProvider time)
{
    /// <summary>How many registers one check reads. They take turns.</summary>
    private const int CheckedMax = 256;

    /// <summary>How often a register is read before the next look for a gap behind it.</summary>
    private const int ChecksPerGapCheck = 4;

    private static readonly TimeSpan FirstGapCheck = TimeSpan.FromMilliseconds(200);

    private readonly Dictionary<RegisterKey, Wait> _waits = [];

    /// <summary>Has a session told when a register is decided.</summary>
    public void Join(Subscriber session, RegisterKey key)
    {
        if (node.Decided.Knows(key))
        {
            session.Tell(key);
            return;
        }
        if (!_waits.TryGetValue(key, out var wait))
        {
            _waits.Add(key, wait = new Wait(key));
            Detached.Run(() => WaitAsync(wait));
        }
        wait.Sessions.Add(session);
    }

    public void Leave(Subscriber session, RegisterKey key)
    {
        if (_waits.TryGetValue(key, out var wait) && wait.Sessions.Remove(session) && wait.Sessions.Count == 0)
            Remove(wait);
    }

    /// <summary>Whether the node would learn of decisions in time, judged by some registers.</summary>
    public Task<bool> CheckAsync(IEnumerable<RegisterKey> keys) => node.CheckAsync([.. keys.Take(CheckedMax)], OnDecided);

    /// <summary>The same, judged by the registers that were not read for the longest time. Also looks for gaps behind them.</summary>
    public async Task<bool> CheckAsync()
    {
        List<Wait> due;
        lock (sessions)
            due = [.. _waits.Values.OrderBy(wait => wait.CheckedAt).Take(CheckedMax)];
        var now = time.GetTimestamp();
        due.ForEach(wait => wait.CheckedAt = now);
        if (!await CheckAsync(due.Select(wait => wait.Key)).ConfigureAwait(false))
            return false;
        foreach (var wait in due.Where(wait => ++wait.Checks % ChecksPerGapCheck == 0))
            _ = CheckGapAsync(wait);
        return true;
    }

    private void Remove(Wait wait)
    {
        _waits.Remove(wait.Key);
        _ = wait.Over.CancelAsync();
    }

    private async Task WaitAsync(Wait wait)
    {
        try
        {
            var decided = node.WaitAsync(wait.Key, wait.Over.Token);
            if (await Task.WhenAny(decided, Task.Delay(FirstGapCheck, time, wait.Over.Token)).ConfigureAwait(false) != decided)
                _ = CheckGapAsync(wait);
            await decided.ConfigureAwait(false);
            OnDecided(wait.Key);
        }
        catch (Exception)
        {
            // The node has stopped, or no session is left.
            lock (sessions)
                if (!wait.Over.IsCancellationRequested)
                    wait.Sessions.ToList().ForEach(end);
        }
    }

    private void OnDecided(RegisterKey key)
    {
        lock (sessions)
            if (_waits.TryGetValue(key, out var wait))
            {
                Remove(wait);
                wait.Tell(key);
            }
    }

    /// <summary>Tells of a decided slot behind the one that sessions wait for. Their followers then fill the gap.</summary>
    private async Task CheckGapAsync(Wait wait)
    {
        await Detached.FromCaller();
        if (
            wait.Over.IsCancellationRequested
            || !SlotKey.TryParse(wait.Key, out var slot)
            || await node.ReadOnAsync(slot).ConfigureAwait(false) is not { } later
        )
            return;
        lock (sessions)
            if (!wait.Over.IsCancellationRequested)
                wait.Tell(later);
    }

    private sealed class Wait(RegisterKey key)
    {
        public RegisterKey Key => key;

        public HashSet<Subscriber> Sessions { get; } = [];

        public CancellationTokenSource Over { get; } = new();

        public long CheckedAt { get; set; }

        public int Checks { get; set; }

        public void Tell(RegisterKey decided)
        {
            foreach (var session in Sessions)
                session.Tell(decided);
        }
    }
}
