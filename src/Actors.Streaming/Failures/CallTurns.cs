namespace Actors.Streaming.Failures;

/// <summary>Lets a call to a subscriber run alone among the calls of all agents of a silo. The queues of a silo die together, so a call
/// that is alone only in its queue would get the blame for another one.</summary>
internal sealed class CallTurns(TimeProvider time)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private TaskCompletionSource? _closed;
    private int _ordinary;

    /// <summary>Begins a call that needs no turn. End it with <see cref="EndOrdinary"/>.</summary>
    /// <returns>Null if it has begun; otherwise what to wait for before the next attempt.</returns>
    public Task? TryBeginOrdinary()
    {
        Interlocked.Increment(ref _ordinary);
        if (Volatile.Read(ref _closed) is not { } closed)
            return null;
        EndOrdinary();
        return closed.Task;
    }

    public void EndOrdinary() => Interlocked.Decrement(ref _ordinary);

    /// <summary>Waits until no other call has a turn. End the turn with <see cref="EndTurn"/>.</summary>
    public Task TakeTurnAsync(CancellationToken cancellationToken) => _turn.WaitAsync(cancellationToken);

    /// <summary>Keeps ordinary calls out for the rest of the turn, and waits for those that run.</summary>
    public async Task CloseAsync(CancellationToken cancellationToken)
    {
        Interlocked.Exchange(ref _closed, new(TaskCreationOptions.RunContinuationsAsynchronously));
        while (Volatile.Read(ref _ordinary) > 0)
            await Task.Delay(LookEvery, time, cancellationToken).ConfigureAwait(false);
    }

    public void EndTurn()
    {
        Interlocked.Exchange(ref _closed, null)?.SetResult();
        _turn.Release();
    }
}
