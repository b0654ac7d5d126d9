using System.Collections.Concurrent;

namespace Actors.Server.Calls;

/// <summary>Asks the same nodes repeatedly, and waits only for enough answers. A slow or silent node delays nothing unless it is needed,
/// and gets no further call while one is overdue.</summary>
internal sealed class QuorumCalls(TimeProvider time)
{
    private readonly ConcurrentDictionary<string, Task> _overdue = new();

    /// <summary>Returns the replies once their answers are enough, or no call is open. If the answers are not enough, the caller's retry
    /// also asks the nodes with overdue calls.</summary>
    /// <param name="grace">How much longer to wait after enough answers, and for which nodes.</param>
    public async Task<List<Reply<T>>> AskAsync<T>(
        IEnumerable<string> nodes,
        Func<string, CancellationToken, Task<T>> ask,
        Func<Dictionary<string, T>, bool> isEnough,
        TimeSpan timeout,
        CancellationToken cancellationToken,
        (TimeSpan Time, Func<string, bool> IsFor)? grace = null
    )
    {
        var unasked = nodes.ToDictionary(node => node, node => _overdue.GetValueOrDefault(node, Task.CompletedTask));
        var calls = new Dictionary<string, Task<Reply<T>>>();
        while (true)
        {
            foreach (var (node, earlier) in unasked)
                if (earlier.IsCompleted && unasked.Remove(node))
                    calls[node] = NodeCalls.AskAsync(node, token => ask(node, token), timeout, time, cancellationToken);
            var open = calls.Values.Where(call => !call.IsCompleted).ToList();
            if (open is [] || isEnough(Replies().Answers()))
                break;
            await Task.WhenAny([.. open, .. unasked.Values]).ConfigureAwait(false);
        }
        if (grace is var (wait, isFor))
            await Task.WhenAll(calls.Keys.Where(isFor).Select(Task (node) => calls[node]))
                .WaitAsync(wait, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        foreach (var (node, call) in calls.Where(call => !call.Value.IsCompleted))
            _overdue[node] = call;
        var replies = Replies();
        if (!isEnough(replies.Answers()))
            _overdue.Clear();
        return replies;

        List<Reply<T>> Replies() => [.. calls.Values.Where(call => call.IsCompletedSuccessfully).Select(call => call.Result)];
    }
}
