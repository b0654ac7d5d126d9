namespace Actors.GrainState.Json;

/// <summary>The right to encode a large state, and to read it back. That takes several times the state's size, and a process may have
/// many more threads than its memory allows for.</summary>
/// <remarks>The thread waits, because a state shows its size only while it is encoded, and its grain may change it after any await. The
/// threads that it waits for only compute.</remarks>
internal sealed class EncodingTurn : IDisposable
{
    private const long MemoryOfTurn = 384 * 1024 * 1024;

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(20);
    private static readonly SemaphoreSlim Turns = new((int)Math.Max(2, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / MemoryOfTurn));

    private bool _isTaken;

    /// <exception cref="InsufficientMemoryException">The turn has not come.</exception>
    public void Take() => _isTaken = _isTaken || Turns.Wait(WaitMax) ? true : throw new InsufficientMemoryException();

    public void Dispose()
    {
        if (_isTaken)
            Turns.Release();
        _isTaken = false;
    }
}
