namespace Actors;

/// <summary>Repeats calls on registers until the outcome is known.</summary>
internal static class RegisterRetry
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Repeats a call that has failed until it returns, or until there is no time left.</summary>
    /// <param name="call">See <see cref="UntilKnownAsync"/>.</param>
    /// <param name="left">How long to repeat it.</param>
    /// <param name="time">The clock.</param>
    /// <param name="last">What the first attempt ended with.</param>
    /// <param name="earlier">Ends the time early.</param>
    /// <exception cref="RegisterException">What the last attempt ended with.</exception>
    public static async Task<T> AgainAsync<T>(
        Func<CancellationToken, Task<T>> call,
        TimeSpan left,
        TimeProvider time,
        RegisterException last,
        CancellationToken earlier = default
    )
    {
        using var deadline = new CancellationTokenSource(left, time);
        using var link = earlier.Register(deadline.Cancel);
        try
        {
            return await UntilKnownAsync(call, time, deadline.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException exception)
        {
            throw exception.InnerException as RegisterException ?? last;
        }
    }

    /// <summary>Repeats a call until it returns. A proposal keeps its id, so it counts once however often it is made.</summary>
    /// <param name="call">Throws while the outcome is unknown.</param>
    /// <param name="time">The clock.</param>
    /// <param name="deadline">Ends the attempts.</param>
    /// <param name="isTransient">Whether to try again after an exception; after a <see cref="RegisterException"/> if null.</param>
    /// <exception cref="OperationCanceledException">The deadline passed. The cause is what the last attempt ended with.</exception>
    public static async Task<T> UntilKnownAsync<T>(
        Func<CancellationToken, Task<T>> call,
        TimeProvider time,
        CancellationToken deadline,
        Predicate<Exception>? isTransient = null
    )
    {
        Exception? last = null;
        while (true)
        {
            try
            {
                deadline.ThrowIfCancellationRequested();
                return await call(deadline).ConfigureAwait(false);
            }
            catch (Exception exception)
                when (deadline.IsCancellationRequested && (exception is OperationCanceledException || IsTransient(exception)))
            {
                throw new OperationCanceledException(
                    "The deadline passed before the outcome was known.",
                    IsTransient(exception) ? exception : last ?? exception,
                    deadline
                );
            }
            catch (Exception exception) when (IsTransient(exception))
            {
                last = exception;
            }
            await Task.Delay(Pause, time, deadline).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        bool IsTransient(Exception exception) => isTransient?.Invoke(exception) ?? exception is RegisterException;
    }
}
