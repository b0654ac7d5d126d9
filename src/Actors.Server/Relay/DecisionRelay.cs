using Actors.ClusterClient.Relay;
using Actors.Infrastructure;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Relay;

/// <summary>
/// Tells guests and Orleans clients of the decisions that they wait for. While it has sessions, the node checks that it would learn of
/// decisions, and ends them if not: their clients go on at another node.
/// </summary>
/// <remarks>Sessions hold keys and no values, and their number is bounded, so a client that does not read costs little memory.</remarks>
internal sealed class DecisionRelay
{
    /// <summary>The most sessions, and the most keys of all sessions together. Clients beyond them look by themselves.</summary>
    public const int SessionsMax = 4096,
        KeysMax = 100_000;

    private static readonly TimeSpan SilenceMax = 3 * RelayRequest.Hold;

    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, Subscriber> _sessions = [];
    private readonly SharedWaits _waits;
    private readonly KnownDecisions _decided;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private bool _isChecking,
        _isClosed;
    private int _keys;

    /// <param name="node">What the node knows and can ask.</param>
    public DecisionRelay(RelaySource node, TimeProvider time, ILogger logger) =>
        (_waits, _decided, _time, _logger) = (new SharedWaits(node, _lock, End, time), node.Decided, time, logger);

    /// <summary>How many sessions it has, and how many keys they hold.</summary>
    public (int Sessions, int Keys) Counts
    {
        get
        {
            lock (_lock)
                return (_sessions.Count, _keys);
        }
    }

    /// <summary>Answers when there is news for the session, at the latest after <see cref="RelayRequest.Hold"/>.</summary>
    /// <exception cref="ArgumentException">The request has too many keys, or one that names no register.</exception>
    public async Task<RelayAnswer> AskAsync(RelayRequest request)
    {
        var (added, dropped) = (KeysOf(request.Added), KeysOf(request.Dropped));
        if (Admit(request, added, dropped) is not { } session)
            return RelayAnswer.Ended;
        if (request.Number != 0)
            await HoldAsync(session).ConfigureAwait(false);
        // A node that would miss decisions must not take the client from one that works.
        else if (!await _waits.CheckAsync(added).ConfigureAwait(false))
            End(session);
        lock (_lock)
        {
            if (session.HasEnded)
                return RelayAnswer.Ended;
            var news = session.TakeNews(_decided);
            foreach (var decision in news)
                Leave(session, new RegisterKey(decision.Key));
            return new RelayAnswer(RelayState.Open, news);
        }
    }

    /// <summary>Ends all present and later sessions.</summary>
    public void Close()
    {
        lock (_lock)
            _isClosed = true;
        End(static _ => true);
    }

    private static RegisterKey[] KeysOf(string[]? keys) =>
        keys is { Length: <= RelayRequest.KeysMax }
            ? Array.ConvertAll(keys, key => new RegisterKey(key))
            : throw new ArgumentException($"A request has two lists of at most {RelayRequest.KeysMax} keys each.", nameof(keys));

    /// <summary>Applies the changes of a request to its session; null if there is none, or no room.</summary>
    private Subscriber? Admit(RelayRequest request, RegisterKey[] added, RegisterKey[] dropped)
    {
        lock (_lock)
        {
            if (request.Number == 0 && !_isClosed && _sessions.Count < SessionsMax)
                _sessions.TryAdd(request.Session, new Subscriber(request.Session));
            if (!_sessions.TryGetValue(request.Session, out var session))
                return null;
            session.HeardAt = _time.GetTimestamp();
            // A drop that was overtaken must not end a later wait for the same register.
            foreach (var key in dropped.Where(key => session.Keys.GetValueOrDefault(key, long.MaxValue) < request.Number))
                Leave(session, key);
            if (_keys + added.Length > KeysMax)
            {
                End(session);
                return null;
            }
            foreach (var key in added)
                Join(session, key, request.Number);
            if (!_isChecking)
                Detached.Run(() =>
                    RestartingLoop.RunAsync(CheckAsync, _logger.RestartsOf("the relay of decisions"), CancellationToken.None)
                );
            _isChecking = true;
            return session;
        }
    }

    private async Task HoldAsync(Subscriber session)
    {
        TaskCompletionSource held;
        lock (_lock)
            held = session.Hold();
        await held.Task.WaitAsync(RelayRequest.Hold, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
            session.Release(held);
    }

    private void Join(Subscriber session, RegisterKey key, long number)
    {
        if (session.Remember(key, number))
            _keys++;
        _waits.Join(session, key);
    }

    private void Leave(Subscriber session, RegisterKey key)
    {
        if (session.Forget(key))
            _keys--;
        _waits.Leave(session, key);
    }

    private async Task CheckAsync()
    {
        while (true)
        {
            await Task.Delay(RelayRequest.Hold, _time).ConfigureAwait(false);
            End(session => _time.GetElapsedTime(session.HeardAt) > SilenceMax);
            lock (_lock)
                if (!(_isChecking = _sessions.Count > 0))
                    return;
            if (!await _waits.CheckAsync().ConfigureAwait(false))
                End(static _ => true);
        }
    }

    private void End(Func<Subscriber, bool> which)
    {
        lock (_lock)
            _sessions.Values.Where(which).ToList().ForEach(End);
    }

    private void End(Subscriber session)
    {
        lock (_lock)
        {
            if (session.HasEnded)
                return;
            _sessions.Remove(session.Id);
            foreach (var key in session.Keys.Keys.ToList())
                Leave(session, key);
            session.End();
        }
    }
}
