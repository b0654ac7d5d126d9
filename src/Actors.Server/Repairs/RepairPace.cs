namespace Actors.Server.Repairs;

/// <summary>Rests between the steps of a round. The rest follows the time of the steps, so repair yields when callers queue.</summary>
/// <param name="bytesPerSecond">The highest rate of a scan.</param>
internal sealed class RepairPace(int bytesPerSecond, TimeProvider time)
{
    /// <summary>In seconds. A longer step has waited for an outage.</summary>
    private const double RestMin = 0.005,
        StepMax = 1;

    private long _began = time.GetTimestamp(),
        _scanned;

    /// <param name="scanned">The bytes that the round has scanned so far.</param>
    /// <param name="isUrgent">Whether the round takes half of the time and the whole rate, instead of an eighth of each.</param>
    public async Task RestAsync(long scanned, bool isUrgent, CancellationToken cancellationToken)
    {
        var worked = Math.Min(StepMax, time.GetElapsedTime(_began).TotalSeconds);
        var (restFactor, rate) = isUrgent ? (1, bytesPerSecond) : (7, bytesPerSecond / 8.0);
        var rest = Math.Max(restFactor * worked, ((scanned - _scanned) / rate) - worked);
        if (rest < RestMin)
            return;
        await Task.Delay(TimeSpan.FromSeconds(rest), time, cancellationToken);
        (_began, _scanned) = (time.GetTimestamp(), scanned);
    }
}
