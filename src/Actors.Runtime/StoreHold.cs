using Actors.Protocol.Node.Accepting;

namespace Actors.Runtime;

/// <summary>Stops the acceptors of a node from answering, so that all nodes pause at one moment for a backup, and freezes their
/// store meanwhile.</summary>
/// <param name="max">The time after which the acceptors go on even if they are not released.</param>
/// <param name="reader">The reader of the store's notes that continues at this moment; null for none.</param>
internal sealed class StoreHold(TimeSpan max, string? reader) : IDisposable
{
    private readonly ManualResetEventSlim _released = new();
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<bool> _wasHeld = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private FrozenStore? _view;

    /// <summary>Completes when the acceptors have stopped.</summary>
    public Task Begun => _begun.Task;

    /// <summary>The state of the store during the pause. Readable until this object is disposed.</summary>
    public FrozenStore View => _view ?? throw new InvalidOperationException("The acceptors are not held yet.");

    /// <summary>The epoch of the acceptors.</summary>
    public long Epoch { get; private set; }

    /// <summary>The store's count of durable writes.</summary>
    public long Sequence { get; private set; }

    /// <summary>The last note in <see cref="View"/>, if there is a reader.</summary>
    public NoteCursor Cursor { get; private set; }

    /// <summary>Lets the acceptors go on.</summary>
    /// <returns>Whether they paused until now.</returns>
    public Task<bool> ReleaseAsync()
    {
        _released.Set();
        return _wasHeld.Task;
    }

    public void Dispose()
    {
        _released.Set();
        _view?.Dispose();
    }

    /// <summary>Pauses the thread of the acceptors, which calls this.</summary>
    public void Run(AcceptorEngine engine)
    {
        if (reader is not null)
            Cursor = engine.OpenNotes().Bookmark(reader, Guid.NewGuid());
        (_view, Epoch, Sequence) = (engine.Freeze(), engine.Epoch, engine.Mark.Sequence);
        _begun.SetResult();
        _wasHeld.SetResult(_released.Wait(max));
    }
}
