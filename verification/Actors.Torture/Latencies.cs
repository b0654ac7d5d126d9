using HdrHistogram;

namespace Actors.Torture;

/// <summary>Counts latencies of up to a day, from any thread, to within 1%.</summary>
internal sealed class Latencies
{
    private readonly LongHistogram _microseconds = new(TimeSpan.MicrosecondsPerDay, numberOfSignificantValueDigits: 2);

    public void Add(TimeSpan latency)
    {
        lock (_microseconds)
            _microseconds.RecordValue(Math.Clamp((long)latency.TotalMicroseconds, 0, TimeSpan.MicrosecondsPerDay));
    }

    /// <summary>The latency that a share of all calls does not exceed; null if there are no calls.</summary>
    /// <param name="share">Above 0, at most 1.</param>
    public TimeSpan? Percentile(double share)
    {
        lock (_microseconds)
            return _microseconds.TotalCount == 0 ? null : TimeSpan.FromMicroseconds(_microseconds.GetValueAtPercentile(100 * share));
    }
}
