using System.Diagnostics;
using Actors.Protocol.Log;
using Actors.Runtime;

namespace Actors.Log;

/// <summary>Runs a <see cref="Gathering"/>, one call at a time. It goes by the clock of the machine: the clock of a test may stand still,
/// and entries would wait without end.</summary>
/// <param name="lookAgain">Called when a wait may be over.</param>
internal sealed class AppendGathering(Action lookAgain)
{
    private readonly Gathering _rules = new();
    private readonly long _started = Stopwatch.GetTimestamp();
    private int _isTimerSet;

    private TimeSpan Now => Stopwatch.GetElapsedTime(_started);

    /// <summary>A slot has answered so many entries, and so many are still open.</summary>
    public void OnAnswered(int answered, int open) => _rules.OnAnswered(answered, open, Now);

    /// <summary>Whether so many entries wait for more: see <see cref="Gathering.TakeWait"/>.</summary>
    public bool Waits(int open, bool fillSlot)
    {
        if (_rules.TakeWait(open, fillSlot, Now) is not { } wait)
            return false;
        // Most waits end before their timer. The next one keeps it, because each new timer wakes a thread.
        if (Interlocked.Exchange(ref _isTimerSet, 1) == 0)
            _ = LookAgainAsync(wait);
        return true;
    }

    private async Task LookAgainAsync(TimeSpan wait)
    {
        await Detached.FromCaller();
        try
        {
            await Task.Delay((int)Math.Ceiling(wait.TotalMilliseconds)).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }
        finally
        {
            Volatile.Write(ref _isTimerSet, 0);
        }
        lookAgain();
    }
}
