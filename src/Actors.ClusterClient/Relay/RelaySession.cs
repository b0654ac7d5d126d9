using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.ClusterClient.Relay;

/// <summary>A client's side of one session at one node: keeps a request there, and tells the node which registers it waits for.</summary>
/// <param name="ask">Sends a request to the node.</param>
internal sealed class RelaySession(Func<RelayRequest, Task<RelayAnswer>> ask, TimeProvider time)
{
    /// <summary>How late an answer may be. With <see cref="RelayRequest.Hold"/>, this leaves time to object to new rules.</summary>
    public static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Guid _id = Guid.NewGuid();

    // What the node has not been told yet. Drops cause no request: most registers are waited for again at once.
    private readonly HashSet<RegisterKey> _added = [],
        _dropped = [];
    private TaskCompletionSource _more = new();
    private long _number;

    /// <summary>The client waits for another register.</summary>
    public void Add(RegisterKey key)
    {
        lock (_lock)
            if (!_dropped.Remove(key) && _added.Add(key))
                _more.TrySetResult();
    }

    /// <summary>The client no longer waits for a register.</summary>
    public void Drop(RegisterKey key)
    {
        lock (_lock)
            if (!_added.Remove(key))
                _dropped.Add(key);
    }

    /// <summary>The node has told of a register, and so no longer waits for it.</summary>
    public void OnTold(RegisterKey key)
    {
        lock (_lock)
            _dropped.Remove(key);
    }

    /// <summary>Polls until the node ends the session, or until it is not needed.</summary>
    /// <param name="onNews">Takes the news of each answer.</param>
    /// <param name="isNeeded">Whether the client waits for any register.</param>
    /// <returns><see cref="RelayState.Open"/> if it is not needed.</returns>
    /// <exception cref="Exception">An answer is missing, and with it perhaps some news.</exception>
    public async Task<RelayState> RunAsync(Action<RelayedDecision[]> onNews, Func<bool> isNeeded, CancellationToken cancellationToken)
    {
        var asked = new List<Task<RelayAnswer>>();
        for (var askedMax = 1; ; )
        {
            while (asked.Count < askedMax && Take(evenEmpty: asked.Count == 0) is { } request)
                asked.Add(Ask(request, cancellationToken));
            Task[] awaited = asked.Count < askedMax ? [.. asked, More()] : [.. asked];
            if (await Task.WhenAny(awaited).ConfigureAwait(false) is not Task<RelayAnswer> done)
                continue;
            asked.Remove(done);
            var answer = await done.ConfigureAwait(false);
            if (answer.State != RelayState.Open)
                return answer.State;
            onNews(answer.News);
            // Only at a heartbeat. Otherwise callers that wait in a loop would begin a session for each register.
            if (_number > 1 && answer.News.Length == 0 && asked.Count == 0 && !isNeeded())
                return RelayState.Open;
            askedMax = RelayRequest.HeldMax + 1;
        }
    }

    private Task<RelayAnswer> Ask(RelayRequest request, CancellationToken cancellationToken)
    {
        var call = ask(request);
        var answer = call.WaitAsync(request.Number == 0 ? AnswerTimeout : RelayRequest.Hold + AnswerTimeout, time, cancellationToken);
        // They may fail after the session has ended.
        Task.WhenAll(call, answer).Ignore();
        return answer;
    }

    private Task More()
    {
        lock (_lock)
            return _added.Count > 0 ? Task.CompletedTask : (_more = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    private RelayRequest? Take(bool evenEmpty)
    {
        lock (_lock)
            return evenEmpty || _added.Count > 0
                ? new RelayRequest(_id, _number++, Take(_added), Take(_dropped), FormatRange.Present.Max)
                : null;
    }

    private static string[] Take(HashSet<RegisterKey> from)
    {
        var taken = from.Take(RelayRequest.KeysMax).ToList();
        from.ExceptWith(taken);
        return [.. taken.Select(key => key.Value)];
    }
}
