using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime.Tracing;

namespace Actors.Pages.Tracing;

/// <summary>Records the messages that a node's proposer and acceptors exchange about watched registers, and loses those of nodes that are
/// cut off.</summary>
internal sealed class RoundTrace : INodeObserver, IDisposable
{
    /// <summary>How long a register stays watched after the last <see cref="WatchAsync"/>.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan LongerThanAnyCaller = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly NodeCuts _cuts;
    private readonly TimeProvider _time;
    private readonly ITimer _sweeper;
    private volatile Dictionary<RegisterKey, WatchedRegister>? _watched;
    private long _number;

    /// <param name="time">The clock. Its first reading is the first number, so that numbers also rise across restarts.</param>
    /// <param name="cuts">The nodes that are cut off; null if only their network can do that.</param>
    public RoundTrace(TimeProvider time, NodeCuts? cuts = null)
    {
        (_time, _cuts, _number) = (time, cuts ?? new NodeCuts(), time.GetUtcNow().UtcTicks);
        _sweeper = time.CreateTimer(_ => Sweep(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public bool IsOn => _watched is not null || _cuts.Any;

    public bool IsCut(string node, string other) => node != other && _cuts.Any && (_cuts.IsCut(node) || _cuts.IsCut(other));

    /// <summary>Watches a register from now on, and returns its events after the event <paramref name="after"/>: at once if there are any,
    /// otherwise as soon as one comes, or none after <paramref name="patience"/>. Call it again to continue watching.</summary>
    public Task<IReadOnlyList<TracedEvent>> WatchAsync(RegisterKey key, long after, TimeSpan patience) =>
        Watch(key).ReadAsync(after, patience, _time);

    /// <summary>Stops watching.</summary>
    public void Dispose()
    {
        lock (_lock)
            _watched = null;
        _sweeper.Dispose();
    }

    public void OnCall(RegisterKey key, Proposal? own) => Add(key, new CallBegun(own));

    public void OnEnd(RegisterKey key, Outcome? outcome) => Add(key, new CallEnded(outcome));

    public async Task<AcceptorAnswer> SendAsync(
        string to,
        AcceptorRequest request,
        Func<string, AcceptorRequest, CancellationToken, Task<AcceptorAnswer>> send,
        CancellationToken cancellationToken
    )
    {
        foreach (var (key, message, _) in request.Messages)
            Add(key, message, new MessageSent(to, message));
        try
        {
            var sending = IsCut(request.From, to) ? LoseAsync(cancellationToken) : send(to, request, cancellationToken);
            var answer = await sending.WaitAsync(cancellationToken).ConfigureAwait(false);
            foreach (var ((key, message, _), reply) in request.Messages.Zip(answer.Replies))
                Add(key, message, new ReplyReceived(to, reply));
            return answer;
        }
        catch
        {
            foreach (var (key, message, _) in request.Messages)
                Add(key, message, new MessageLost(to, message));
            throw;
        }
    }

    public void OnReceived(string from, IReadOnlyList<RegisterMessage> messages)
    {
        if (from == INodeObserver.Onlooker)
            return;
        foreach (var (key, message, _) in messages)
            Add(key, message, new MessageReceived(from, message));
    }

    public void OnAnswered(string to, IReadOnlyList<RegisterMessage> messages, IReadOnlyList<AcceptorReply> replies)
    {
        if (to == INodeObserver.Onlooker)
            return;
        for (var i = 0; i < messages.Count; i++)
            Add(messages[i].Key, messages[i].Message, new ReplySent(to, replies[i]));
    }

    /// <summary>Answers nothing, not even an error, as a network that is cut.</summary>
    private async Task<AcceptorAnswer> LoseAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(LongerThanAnyCaller, _time, cancellationToken).ConfigureAwait(false);
        throw new TimeoutException("It is cut off.");
    }

    /// <summary>Leaves out messages about a whole log, which are part of no round, hints that do not name their value, and replies that
    /// say nothing of the register.</summary>
    private void Add(RegisterKey key, AcceptorMessage message, TracedEvent traced)
    {
        var reply = (traced as ReplySent)?.Reply ?? (traced as ReplyReceived)?.Reply;
        if (message is not (Trim or ReadLast or ReadGeneration or Confirm) && reply is not (NotReady or OtherGeneration))
            Add(key, traced);
    }

    private void Add(RegisterKey key, TracedEvent traced)
    {
        if (_watched is { } watched && watched.TryGetValue(key, out var register))
            register.Add(traced, () => Interlocked.Increment(ref _number), _time.GetUtcNow());
    }

    private WatchedRegister Watch(RegisterKey key)
    {
        lock (_lock)
        {
            var watched = _watched;
            if (watched is null || !watched.TryGetValue(key, out var register))
            {
                register = new WatchedRegister();
                // Replaced, never changed: recording reads it without the lock.
                _watched = new(watched ?? []) { [key] = register };
                if (watched is null)
                    _sweeper.Change(Lease, Lease);
            }
            register.ExpiresAt = _time.GetTimestamp() + (long)(Lease.TotalSeconds * _time.TimestampFrequency);
            return register;
        }
    }

    private void Sweep()
    {
        lock (_lock)
        {
            if (_watched is not { } watched)
                return;
            var now = _time.GetTimestamp();
            var left = watched.Where(pair => pair.Value.ExpiresAt > now).ToDictionary();
            _watched = left.Count == 0 ? null : left;
            if (left.Count == 0)
                _sweeper.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }
}
