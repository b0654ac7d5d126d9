using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Actors.Testing;

/// <summary>Waits for conditions. A wait that hangs names its condition.</summary>
internal static class Eventually
{
    /// <param name="what">Names the condition in the message if it never holds.</param>
    /// <param name="condition">Checked again and again.</param>
    public static Task IsAsync(string what, Func<Task<bool>> condition) => IsAsync(() => what, condition);

    /// <summary>The same with a message that can quote the last check.</summary>
    public static Task IsAsync(Func<string> what, Func<Task<bool>> condition) => PollAsync(what, condition, pauseMs: 100);

    /// <summary>Waits for a condition that is cheap enough to check every millisecond.</summary>
    public static Task IsAsync(Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        PollAsync(() => what, () => Task.FromResult(condition()), pauseMs: 1);

    /// <summary>Repeats a call for as long as its failures are transient.</summary>
    public static async Task<T> SucceedsAsync<T>(string what, Func<Task<T>> call, Predicate<Exception> isTransient)
    {
        var (result, last) = (default(T)!, default(Exception));
        await IsAsync(
            () => $"{what} succeeds: {last}",
            async () =>
            {
                try
                {
                    result = await call();
                    return true;
                }
                catch (Exception failure) when (isTransient(failure))
                {
                    last = failure;
                    return false;
                }
            }
        );
        return result;
    }

    private static async Task PollAsync(Func<string> what, Func<Task<bool>> condition, int pauseMs)
    {
        var (waited, output) = (Stopwatch.StartNew(), TestContext.Current.TestOutputHelper);
        // The test's own timeout comes first if the wait began late, or if a check hangs.
        using var timeout = TestContext.Current.CancellationToken.Register(() => output?.WriteLine($"Still not: {what()}."));
        for (var check = Stopwatch.StartNew(); !await condition(); check.Restart())
        {
            if (waited.Elapsed > Hang.OfWait)
                Assert.Fail($"Still not: {what()}.");
            // A slow check, such as a cluster's status, takes the cores from the awaited work.
            await Task.Delay(Math.Clamp(3 * (int)check.ElapsedMilliseconds, pauseMs, 5 * pauseMs), CancellationToken.None);
        }
    }
}
