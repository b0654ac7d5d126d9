namespace Actors.Pages.Seats;

/// <summary>Asks one node after another until one answers, so that a node that is stopped or cut off does no harm.</summary>
/// <param name="seats">The nodes.</param>
/// <param name="time">The clock for pauses.</param>
internal sealed class AnyNode(INodeChooser seats, TimeProvider time)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250),
        Round = TimeSpan.FromSeconds(1);

    /// <summary>Asks one node, then also the next ones while there is no answer. Returns the first answer. If every node fails, it throws
    /// the last failure.</summary>
    /// <param name="call">A call that is safe to repeat.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<T> AskAsync<T>(Func<NodeAccess, CancellationToken, Task<T>> call, CancellationToken cancellationToken)
    {
        string[] running = [.. seats.Running()];
        Random.Shared.Shuffle(running);
        var next = new Queue<string>(running is [] ? seats.Nodes.Take(1) : running);
        var calls = new List<Task<T>>();
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            while (true)
            {
                if (next.TryDequeue(out var node))
                    calls.Add(seats.AskAsync(node, call, ended.Token));
                var late = Task.Delay(next.Count > 0 ? Patience : Timeout.InfiniteTimeSpan, time, ended.Token);
                if (await Task.WhenAny([.. calls, late]) is not Task<T> done)
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    continue;
                }
                calls.Remove(done);
                if (done.Exception?.InnerException is not RegisterException || calls.Count + next.Count == 0)
                    return await done;
            }
        }
        finally
        {
            await ended.CancelAsync();
        }
    }

    /// <summary>Waits through all running nodes at once, and also through nodes that start meanwhile.</summary>
    /// <param name="wait">The wait at one node. It ends when its token is cancelled.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="InvalidDataException">The register holds an invalid value.</exception>
    /// <exception cref="OperationCanceledException">Only the token ends the wait early. Once it is cancelled, there is no result: the page
    /// shows something else by then.</exception>
    public async Task<T> WaitAsync<T>(Func<NodeAccess, CancellationToken, Task<T>> wait, CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var first = await Task.WhenAny(FirstAsync(wait, ended.Token));
        await ended.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
        return await first;
    }

    private async Task<T> FirstAsync<T>(Func<NodeAccess, CancellationToken, Task<T>> wait, CancellationToken ended)
    {
        var waits = new Dictionary<string, Task<T>>();
        while (true)
        {
            foreach (var node in seats.Running().Except(waits.Keys).ToList())
                waits.Add(node, seats.AskAsync(node, wait, ended));
            var round = Task.Delay(Round, time, ended);
            await Task.WhenAny([.. waits.Values, round]);
            foreach (var (node, done) in waits.Where(pair => pair.Value.IsCompleted).ToList())
            {
                if (done.IsCompletedSuccessfully || done.Exception?.InnerException is InvalidDataException)
                    return await done;
                waits.Remove(node);
            }
            // This avoids a tight loop at a node that ends every wait immediately.
            await round;
        }
    }
}
