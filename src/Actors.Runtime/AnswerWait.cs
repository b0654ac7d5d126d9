namespace Actors.Runtime;

/// <summary>Waits for answers without blaming another process for a pause of this one.</summary>
internal static class AnswerWait
{
    private const int ExtensionsMax = 3;

    private static readonly TimeSpan Extension = TimeSpan.FromSeconds(1);

    /// <summary>Like <see cref="Task.WaitAsync(TimeSpan, TimeProvider, CancellationToken)"/>, but up to 3 s longer while this process
    /// stalls: the question may be unsent, or the answer unread.</summary>
    public static Task<T> WaitForAnswerAsync<T>(this Task<T> call, TimeSpan timeout, TimeProvider time, CancellationToken token = default)
    {
        // No stall moves the clock of a test.
        if (call.IsCompleted || time != TimeProvider.System)
            return call.WaitAsync(timeout, time, token);
        var collected = GC.GetTotalPauseDuration();
        return call.WaitForAnswerAsync(timeout, time, HasStalledWithin, token);

        // Several garbage collections in a row may each be too short for the watch.
        bool HasStalledWithin(TimeSpan wait)
        {
            (var before, collected) = (collected, GC.GetTotalPauseDuration());
            return collected - before > wait / 4 || ThreadPoolWatch.HasStalledWithin(wait);
        }
    }

    internal static async Task<T> WaitForAnswerAsync<T>(
        this Task<T> call,
        TimeSpan timeout,
        TimeProvider time,
        Func<TimeSpan, bool> hasStalledWithin,
        CancellationToken token
    )
    {
        for (var extensions = 0; ; extensions++)
            try
            {
                return await call.WaitAsync(timeout, time, token).ConfigureAwait(false);
            }
            catch (TimeoutException) when (extensions < ExtensionsMax && hasStalledWithin(timeout))
            {
                timeout = timeout < Extension ? timeout : Extension;
            }
    }
}
