using System.Collections.Concurrent;
using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>Calls each grain at a fixed pace. While a grain has not answered, it gets no further call, and each call that is left out
/// counts until that answer: so a stall weighs as long as it lasts.</summary>
internal sealed class PacedWriters : IAsyncDisposable
{
    /// <summary>Four times as many calls fill two cores before any silo stops, and then mostly wait for them.</summary>
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(4);

    private readonly ConcurrentQueue<(long Started, Task<double> Ms)> _calls = [];
    private readonly ConcurrentQueue<(long Started, Exception Cause)> _failures = [];
    private readonly Task _pacing;
    private volatile bool _goes = true;

    public PacedWriters(IReadOnlyList<IStoringGrain> grains) =>
        _pacing = Task.Factory.StartNew(() => Pace(grains), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Ends the load, and waits for all answers.</summary>
    public async ValueTask DisposeAsync()
    {
        _goes = false;
        await _pacing;
        await Task.WhenAll(_calls.Select(call => call.Ms));
    }

    /// <summary>The calls that began between two timestamps, once the load has ended; null if there are none. A call that failed counts
    /// with Orleans' timeout.</summary>
    public (double P50Ms, double FailedPercent)? Between(long from, long to)
    {
        const double TimeoutMs = 30_000;
        var times = _calls.Where(call => call.Started >= from && call.Started < to).Select(call => call.Ms.Result).ToList();
        return times.Count == 0
            ? null
            : (Rounds.Median(times.Select(ms => Math.Min(ms, TimeoutMs))), 100.0 * times.Count(double.IsInfinity) / times.Count);
    }

    /// <summary>Why those of them have failed that did.</summary>
    public IEnumerable<Exception> FailuresBetween(long from, long to) =>
        _failures.Where(call => call.Started >= from && call.Started < to).Select(call => call.Cause);

    private void Pace(IReadOnlyList<IStoringGrain> grains)
    {
        var (started, index) = (Stopwatch.GetTimestamp(), 0);
        var latest = new Task?[grains.Count];
        for (; _goes; Thread.Sleep(1))
        for (; index < Stopwatch.GetElapsedTime(started) / Period * grains.Count; index++)
        {
            var (grain, now) = (index % grains.Count, Stopwatch.GetTimestamp());
            var call = latest[grain] is { IsCompleted: false } open ? open : grains[grain].StoreAsync(Keys.Value(grain, index));
            latest[grain] = call;
            _calls.Enqueue((now, MillisecondsAsync(call, now)));
        }
    }

    /// <returns>Infinity if the call fails.</returns>
    private async Task<double> MillisecondsAsync(Task call, long started)
    {
        try
        {
            await call;
            return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        }
        catch (Exception cause)
        {
            _failures.Enqueue((started, cause));
            return double.PositiveInfinity;
        }
    }
}
