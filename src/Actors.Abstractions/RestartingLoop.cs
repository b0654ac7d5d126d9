using System.Diagnostics;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Infrastructure;

/// <summary>Keeps a background loop running. Any line can throw, at least <see cref="OutOfMemoryException"/>, and no caller awaits such a
/// loop: it would end in silence, while the process looks alive.</summary>
internal static partial class RestartingLoop
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(100),
        PauseMax = TimeSpan.FromSeconds(10);

    /// <summary>Runs the loop again after each exception, with exponential backoff, until it returns or is stopped. Never throws.</summary>
    /// <param name="loop">Must be able to begin again after a failure at any line.</param>
    /// <param name="stopping">After its cancellation, an exception ends the loop.</param>
    /// <param name="keepsScheduler">Whether the loop must run on the caller's scheduler, such as that of a stream's agent.</param>
    public static async Task RunAsync(Func<Task> loop, Action<Exception> onFailure, CancellationToken stopping, bool keepsScheduler = false)
    {
        await Detached.FromCaller();
        var (pause, failure) = (TimeSpan.Zero, default(Exception));
        while (!stopping.IsCancellationRequested)
        {
            var began = Stopwatch.GetTimestamp();
            try
            {
                // The pause can fail too. It goes by the machine's clock, because the application's may be what fails.
                await Task.Delay(pause, stopping).ConfigureAwait(keepsScheduler);
                Report(failure, onFailure);
                await loop().ConfigureAwait(keepsScheduler);
                return;
            }
            catch (Exception exception)
            {
                var hasWorked = Stopwatch.GetElapsedTime(began) > pause + PauseMax;
                pause = hasWorked ? PauseMin : TimeSpan.FromTicks(Math.Clamp(2 * pause.Ticks, PauseMin.Ticks, PauseMax.Ticks));
                failure = exception;
            }
        }
    }

    /// <summary>Logs the failures of a loop, whose name continues "The background loop for".</summary>
    public static Action<Exception> RestartsOf(this ILogger logger, string loop) => exception => LogRestart(logger, exception, loop);

    private static void Report(Exception? failure, Action<Exception> onFailure)
    {
        try
        {
            if (failure is not null)
                onFailure(failure);
        }
        catch (Exception)
        {
            // A log that fails must not keep the loop from running.
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The background loop for {Loop} failed, and has been restarted.")]
    private static partial void LogRestart(ILogger logger, Exception exception, string loop);
}
