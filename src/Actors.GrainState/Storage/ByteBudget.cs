namespace Actors.GrainState.Storage;

/// <summary>Bytes that calls borrow, in the order of their arrival. One call alone may take any number.</summary>
/// <param name="bytesMax">How many there are.</param>
/// <param name="waitMax">How long a call waits for them.</param>
internal sealed class ByteBudget(long bytesMax, TimeSpan waitMax, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly LinkedList<Loan> _waiting = [];
    private long _lent;

    /// <summary>Null if the call would have to wait.</summary>
    public IDisposable? TryBorrow(int bytes)
    {
        lock (_lock)
            return _waiting.Count == 0 && Fits(bytes, bytesMax) ? Lend(new(this, bytes)) : null;
    }

    /// <summary>For a call that cannot wait. Null if a multiple of the budget is used up.</summary>
    public IDisposable? TryOverdraw(int bytes, int times)
    {
        lock (_lock)
            return Fits(bytes, times * bytesMax) ? Lend(new(this, bytes)) : null;
    }

    /// <summary>Null if the wait is over.</summary>
    public async Task<IDisposable?> BorrowAsync(int bytes)
    {
        var loan = new Loan(this, bytes);
        lock (_lock)
        {
            _waiting.AddLast(loan);
            Advance();
        }
        try
        {
            await loan.Lent.Task.WaitAsync(waitMax, time).ConfigureAwait(false);
            return loan;
        }
        catch (Exception failure) when (failure is TimeoutException or OutOfMemoryException)
        {
            loan.Dispose();
            return null;
        }
    }

    private bool Fits(int bytes, long limit) => _lent == 0 || _lent + bytes <= limit;

    private Loan Lend(Loan loan)
    {
        _lent += loan.Bytes;
        loan.Lent.SetResult();
        return loan;
    }

    private void Advance()
    {
        while (_waiting.First?.Value is { } next && Fits(next.Bytes, bytesMax))
        {
            _waiting.RemoveFirst();
            Lend(next);
        }
    }

    private void End(Loan loan)
    {
        lock (_lock)
        {
            if (loan.Lent.Task.IsCompleted)
                _lent -= loan.Bytes;
            else
                _waiting.Remove(loan);
            Advance();
        }
    }

    private sealed class Loan(ByteBudget budget, int bytes) : IDisposable
    {
        public int Bytes => bytes;

        public TaskCompletionSource Lent { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose() => budget.End(this);
    }
}
