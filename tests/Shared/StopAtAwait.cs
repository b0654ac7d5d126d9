namespace Actors.Testing;

/// <summary>Runs a component, and stops it when one of its awaits ends. It counts the awaits that return to their context.</summary>
internal sealed class StopAtAwait(Action onAwait) : SynchronizationContext
{
    /// <param name="number">The await, from 1 on.</param>
    /// <param name="run">Runs until its token is cancelled.</param>
    /// <param name="hasStarted">Whether the start is over, which stops the component too.</param>
    /// <returns>Whether the start has so many awaits.</returns>
    public static async Task<bool> RunAsync(int number, Func<CancellationToken, Task> run, Func<bool> hasStarted)
    {
        // Not disposed: work that the component has abandoned may still return.
        var stop = new CancellationTokenSource();
        var context = new StopAtAwait(() =>
        {
            if (!stop.IsCancellationRequested && (hasStarted() || Interlocked.Decrement(ref number) == 0))
                stop.Cancel();
        });
        var running = await Task.Run<Task>(() =>
        {
            SetSynchronizationContext(context);
            return run(stop.Token);
        });
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running.WaitAsync(Hang.OfWait));
        return number <= 0;
    }

    public override void Post(SendOrPostCallback d, object? state) =>
        ThreadPool.QueueUserWorkItem(_ =>
        {
            onAwait();
            // A new context, because an await continues without a post in the context that it has captured.
            SetSynchronizationContext(new StopAtAwait(onAwait));
            d(state);
        });
}
