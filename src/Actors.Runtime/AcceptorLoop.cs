using System.Diagnostics;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;
using Actors.Runtime.Tracing;

namespace Actors.Runtime;

/// <summary>
/// The one thread that writes a node's store. It takes batches from its <see cref="AcceptorQueue{TRequest}"/>, has them answered with
/// one write, and goes on. A request that needs a slow disk first goes to the <see cref="StoreReaders"/>, and then queues again.
/// </summary>
internal sealed class AcceptorLoop : IDisposable
{
    /// <summary>Once requests of this size wait for reads, further ones that need the disk are refused.</summary>
    public const int ColdBytesMax = 16 * 1024 * 1024;

    /// <summary>Up to so many replies are sent sooner than another thread wakes up for them.</summary>
    private const int BriefMessagesMax = 16;

    private readonly Lock _lock = new();

    // Set outside the lock. A monitor wakes the thread while its lock is held, so the thread falls asleep and is woken three times more.
    // A BlockingCollection spins before it sleeps, which costs a fifth of a core at one caller.
    private readonly AutoResetEvent _alarm = new(false);
    private readonly AcceptorQueue<Request> _arrived = new();
    private readonly string _node;
    private bool _isAsleep,
        _stopping;
    private readonly AcceptorEngine _engine;
    private readonly Action<IReadOnlyList<KeyValuePair<RegisterKey, Proposal>>> _onChosen;
    private readonly Action<IReadOnlyList<string>> _onViolated;
    private readonly Action<string?> _onVoting;
    private readonly INodeObserver? _observer;
    private readonly NodeMetrics? _metrics;
    private readonly Thread _thread;
    private readonly StoreReaders _readers;
    private long _coldBytes,
        _busySince,
        _busyTicks;
    private string? _refusesBecause;
    private (StoreMark Before, TaskCompletionSource Signal)? _nextWrite;

    /// <param name="engine">Used by this loop alone.</param>
    /// <param name="onChosen">Told what the node has learned, after it is stored.</param>
    /// <param name="onViolated">Told what the protocol rules out and was asked all the same.</param>
    /// <param name="onVoting">Told when the node stops voting, and why, and with null when it votes again.</param>
    /// <param name="observer">Told what arrives and what is answered, while it is on; null for none.</param>
    /// <param name="metrics">Told how much was answered at once; null to count nothing.</param>
    /// <param name="node">The node's name.</param>
    public AcceptorLoop(
        AcceptorEngine engine,
        Action<IReadOnlyList<KeyValuePair<RegisterKey, Proposal>>> onChosen,
        Action<IReadOnlyList<string>> onViolated,
        Action<string?> onVoting,
        INodeObserver? observer,
        NodeMetrics? metrics,
        string node
    )
    {
        (_engine, _onChosen, _onViolated, _onVoting, _observer, _metrics) = (engine, onChosen, onViolated, onVoting, observer, metrics);
        (_node, _refusesBecause) = (node, engine.NotVotingReason);
        _readers = new StoreReaders(engine.ColdReads.Load, node);
        _thread = new Thread(Run) { IsBackground = true, Name = $"acceptor {node}" };
        _thread.UnsafeStart();
    }

    /// <summary>Why the node does not vote, null if it does.</summary>
    public string? NotVotingReason => Volatile.Read(ref _refusesBecause);

    /// <summary>How long the present write has taken so far, with its reads; zero between writes.</summary>
    public TimeSpan BusyFor => Volatile.Read(ref _busySince) is not 0 and var since ? Stopwatch.GetElapsedTime(since) : TimeSpan.Zero;

    /// <summary>The total time spent on requests for which a caller waits. A batch counts as at least a millisecond, because cached reads
    /// load the node's other threads more than this one.</summary>
    public TimeSpan BusyTime => new(Volatile.Read(ref _busyTicks));

    /// <summary>How far the store has come. Only once it is stopped: it is read by the one thread otherwise.</summary>
    public StoreMark Mark => _engine.Mark;

    /// <summary>Completes with the replies when all that they rest on is durable; fails if there will be none.</summary>
    /// <param name="asked">The request.</param>
    /// <param name="goesOnBriefly">Whether the caller only passes the replies on, and never blocks. If the request is small and the thread
    /// has nothing else to do, the caller then goes on in this thread. A busy one leaves that to others: all requests would wait.</param>
    public Task<AcceptorResult> ProcessAsync(AcceptorRequest asked, bool goesOnBriefly = false) =>
        EnqueueAsync(asked, does: null, goesOnBriefly);

    /// <summary>Does something that the node wants for itself, between two batches. Completes when it is durable: all that is answered
    /// later is answered after it.</summary>
    public Task DoAsync(Action<AcceptorEngine> does) => EnqueueAsync(new AcceptorRequest("", default, []), does, isBrief: false);

    /// <summary>Loads from a slow disk what the acceptors will read when they take an inherited part.</summary>
    public Task LoadAsync(InheritanceStep part)
    {
        var loaded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return _engine.ColdReads.Find(part) is [_, ..] reads && _readers.TryLoad(reads, loaded.SetResult)
            ? loaded.Task
            : Task.CompletedTask;
    }

    /// <summary>Completes after the next durable write. Only for what <see cref="DoAsync"/> runs.</summary>
    public Task NextWrite() => (_nextWrite ??= (_engine.Mark, new(TaskCreationOptions.RunContinuationsAsynchronously))).Signal.Task;

    private Task<AcceptorResult> EnqueueAsync(AcceptorRequest asked, Action<AcceptorEngine>? does, bool isBrief)
    {
        var goesOnHere = asked.Messages.Count <= BriefMessagesMax && Volatile.Read(ref _isAsleep);
        var request = new Request(asked, does, isBrief, isPosted: isBrief && !goesOnHere);
        Enqueue(request);
        return request.Task;
    }

    private void Enqueue(Request request)
    {
        try
        {
            bool wakes;
            lock (_lock)
            {
                if (_stopping)
                    throw new StoreException("The node is stopping.");
                if (request.Does is not null)
                    _arrived.AddOwn(request);
                else if (!_arrived.TryAdd(request, request.From, request.Messages.Count, request.Bytes))
                    throw Overloaded();
                (wakes, _isAsleep) = (_isAsleep, false);
            }
            if (wakes)
                _alarm.Set();
        }
        catch (Exception exception)
        {
            request.TrySetException(exception);
        }
    }

    private NotVotingException Overloaded() => new(_node, "Too many requests wait for the node's disk.");

    /// <summary>Answers what has arrived, then stops.</summary>
    public void Dispose()
    {
        _readers.Dispose();
        bool wakes;
        lock (_lock)
            (wakes, _isAsleep, _stopping) = (_isAsleep, false, true);
        if (wakes)
            _alarm.Set();
        _thread.Join();
        _engine.Repairs.Stop();
        _alarm.Dispose();
    }

    private void Run()
    {
        var waiting = new List<Request>();
        var messages = new List<RegisterMessage>();
        Predicate<Request> leaves = request => !Admits(request) || Defers(request);
        while (Take(waiting))
        {
            var (started, seen) = (Stopwatch.GetTimestamp(), default(StoreMark));
            Volatile.Write(ref _busySince, started);
            waiting.RemoveAll(leaves);
            foreach (var request in waiting)
            {
                messages.AddRange(request.Messages);
                seen = StoreMark.Join(seen, request.Seen);
            }
            if (waiting.Count > 0)
                Process(waiting, messages, seen);
            Volatile.Write(ref _busySince, 0);
            var took = Stopwatch.GetElapsedTime(started);
            if (messages.Exists(static each => each.Message is not Learn))
                Volatile.Write(ref _busyTicks, _busyTicks + Math.Max(took.Ticks, TimeSpan.TicksPerMillisecond));
            waiting.Clear();
            messages.Clear();
            lock (_lock)
                _arrived.OnWritten(took);
        }
    }

    /// <summary>Waits for the requests of the next write; false when there will be none any more.</summary>
    private bool Take(List<Request> taken)
    {
        while (true)
        {
            lock (_lock)
            {
                if (!_arrived.IsEmpty || _stopping)
                {
                    _arrived.Take(taken);
                    return taken.Count > 0;
                }
                _isAsleep = true;
            }
            _alarm.WaitOne();
        }
    }

    /// <summary>Whether a request is to be answered: not one of another epoch, nor while a backup is restored. Its sender is told
    /// so.</summary>
    private bool Admits(Request request)
    {
        try
        {
            if (request.Does is null)
                request.RequireEpoch(_engine);
            return true;
        }
        catch (Exception exception) when (exception is OtherConfigurationException or StoreException)
        {
            request.TrySetException(exception);
            return false;
        }
    }

    /// <summary>Whether a request leaves this write because it needs the disk. It does so only once, whatever the cache drops.</summary>
    private bool Defers(Request request)
    {
        try
        {
            return !request.IsLoaded && _engine.ColdReads.Find(request.Messages) is { } cold && TryDefer(request, cold);
        }
        catch (Exception)
        {
            // The acceptors read the same rows next, and report the failure.
            return false;
        }
    }

    private bool TryDefer(Request request, List<RegisterMessage> cold)
    {
        // Small requests renew leases.
        if (Volatile.Read(ref _coldBytes) >= (request.Bytes <= WireSize.SmallBatchMax ? 2 : 1) * ColdBytesMax)
            return request.TrySetException(Overloaded());
        if (!_readers.TryLoad(cold, Resume))
            return false;
        Interlocked.Add(ref _coldBytes, request.Bytes);
        return true;

        void Resume()
        {
            Interlocked.Add(ref _coldBytes, -request.Bytes);
            request.IsLoaded = true;
            Enqueue(request);
        }
    }

    /// <summary>Whatever it throws ends what is asked here, and not the thread: the process would end with that.</summary>
    private void Process(List<Request> waiting, List<RegisterMessage> messages, StoreMark seen)
    {
        try
        {
            if (_observer is { IsOn: true } observer)
                foreach (var request in waiting)
                    observer.OnReceived(request.From, request.Messages);
            waiting[0].Does?.Invoke(_engine);
            var result = _engine.Process(messages, seen);
            SetRefusal(_engine.NotVotingReason);
            Answer(waiting, messages.Count, result);
        }
        catch (Exception exception)
        {
            // Silence is what the protocol expects of a node that cannot store; the sender counts a missing vote.
            SetRefusal(_engine.NotVotingReason);
            foreach (var request in waiting)
                request.TrySetException(exception);
        }
    }

    private void Answer(List<Request> waiting, int messages, AcceptorResult result)
    {
        if (messages > 0)
            _metrics?.OnAcceptorBatch(messages, result.Decided);
        var next = 0;
        foreach (var request in waiting)
        {
            var replies = new ArraySegment<AcceptorReply>((AcceptorReply[])result.Replies, next, request.Messages.Count);
            if (_observer is { IsOn: true } observer)
                observer.OnAnswered(request.From, request.Messages, replies);
            request.Answer(result with { Replies = replies });
            next += request.Messages.Count;
        }
        if (_nextWrite is var (before, signal) && before != result.Mark)
        {
            _nextWrite = null;
            signal.SetResult();
        }
        if (result.Chosen.Count > 0)
            _onChosen(result.Chosen);
        if (result.Violations.Count > 0)
            _onViolated(result.Violations);
    }

    private void SetRefusal(string? reason)
    {
        if (reason == _refusesBecause)
            return;
        Volatile.Write(ref _refusesBecause, reason);
        _onVoting(reason);
    }

    private sealed class Request(AcceptorRequest request, Action<AcceptorEngine>? does, bool isBrief, bool isPosted)
        : TaskCompletionSource<AcceptorResult>(isBrief ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously),
            IThreadPoolWorkItem
    {
        private AcceptorResult _result = default!;

        public string From => request.From;

        public int Bytes { get; } = request.Bytes;

        public bool IsLoaded { get; set; }

        public StoreMark Seen => request.Seen;

        public IReadOnlyList<RegisterMessage> Messages => request.Messages;

        /// <summary>What the node does for itself, in whatever epoch; null if this is a request to its acceptors.</summary>
        public Action<AcceptorEngine>? Does => does;

        public void RequireEpoch(AcceptorEngine engine) => engine.RequireEpoch(request);

        public void Answer(AcceptorResult result)
        {
            _result = result;
            if (isPosted)
                PoolBypass.Post(this);
            else
                Execute();
        }

        public void Execute() => TrySetResult(_result);
    }
}
