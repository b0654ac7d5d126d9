using System.Collections.Concurrent;
using System.Diagnostics;

namespace Actors.Bench.Overload;

/// <summary>What came of calls that were made without waiting for answers.</summary>
/// <param name="Confirmed">Answers that reached their caller within 30 s of the moment at which the call was due.</param>
/// <param name="Goodput">Those a second: while a steady load lasted, or until the last one of a burst.</param>
/// <param name="Shed">Calls that were refused as overloaded.</param>
/// <param name="Failures">All other calls, by their exception.</param>
/// <param name="RecoveryS">From the end of the load until no call was open, and a new one was answered.</param>
/// <param name="OpenEarly">The most unanswered calls in the first two thirds of the load.</param>
/// <param name="OpenLate">The most in the last third.</param>
internal sealed record OpenLoopResult(
    int Confirmed,
    double Goodput,
    int Shed,
    IReadOnlyDictionary<string, int> Failures,
    double RecoveryS,
    int OpenEarly,
    int OpenLate
);

/// <summary>Makes calls at their times, whatever has become of earlier ones.</summary>
/// <param name="time">Over how long the calls are spread; zero for a burst.</param>
internal sealed class OpenLoop(Func<Task> call, int calls, TimeSpan time)
{
    /// <summary>Orleans' response timeout.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentDictionary<string, int> _failures = new();
    private readonly int[] _mostOpen = new int[2];
    private int _open,
        _confirmed,
        _during,
        _shed;
    private double _lastS;

    /// <param name="probe">A call after the load.</param>
    public async Task<OpenLoopResult> RunAsync(Func<Task> probe)
    {
        // A thread of its own, so that a busy thread pool does not lower the load.
        await Task.Factory.StartNew(Offer, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        while (Volatile.Read(ref _open) > 0 && _clock.Elapsed < time + (1.5 * Patience))
            await Task.Delay(50);
        if (_open is > 0 and var open)
            _failures["no answer"] = open;
        else
            await probe();
        var goodput = time > TimeSpan.Zero ? _during / time.TotalSeconds : _confirmed / Math.Max(_lastS, 0.001);
        return new(_confirmed, goodput, _shed, _failures.ToDictionary(), (_clock.Elapsed - time).TotalSeconds, _mostOpen[0], _mostOpen[1]);
    }

    private void Offer()
    {
        for (var made = 0; made < calls; made++)
        {
            var due = time * made / calls;
            while (_clock.Elapsed < due)
                Thread.Sleep(5);
            ref var most = ref _mostOpen[made < calls / 3 * 2 ? 0 : 1];
            most = Math.Max(most, Interlocked.Increment(ref _open));
            _ = CallAsync(due);
        }
    }

    private async Task CallAsync(TimeSpan due)
    {
        try
        {
            await call();
            var now = _clock.Elapsed;
            if (now > due + Patience)
                throw new TimeoutException();
            Interlocked.Increment(ref _confirmed);
            Interlocked.Add(ref _during, now <= time ? 1 : 0);
            _lastS = now.TotalSeconds;
        }
        catch (Exception failure) when (failure.GetBaseException() is UnknownOutcomeException { IsOverloaded: true })
        {
            Interlocked.Increment(ref _shed);
        }
        catch (Exception failure)
        {
            _failures.AddOrUpdate(failure.GetBaseException().GetType().Name, 1, static (_, count) => count + 1);
        }
        Interlocked.Decrement(ref _open);
    }
}
