namespace Actors.Server.Repairs;

/// <summary>Rests between the steps of a round. The rest follows the time of the steps, so repair yields when callers queue.</summary>
/// <param name="restFactor">The rest is so many times as long as the work.</param>
/// <param name="bytesPerSecond">The highest rate of a scan.</param>
internal sealed class RepairPace(int restFactor, int bytesPerSecond, TimeProvider time)
{
    /// <summary>In seconds. A longer step has waited for an outage.</summary>
    private const double RestMin = 0.005,
        StepMax = 1;

    private long _began = time.GetTimestamp(),
        _scanned;

    /// <param name="scanned">The bytes that the round has scanned so far.</param>
    public async Task RestAsync(long scanned, CancellationToken cancellationToken)
    {
        var worked = Math.Min(StepMax, time.GetElapsedTime(_began).TotalSeconds);
        var rest = Math.Max(restFactor * worked, ((double)(scanned - _scanned) / bytesPerSecond) - worked);
        if (rest < RestMin)
            return;
        await Task.Delay(TimeSpan.FromSeconds(rest), time, cancellationToken);
        (_began, _scanned) = (time.GetTimestamp(), scanned);
    }
}
