using Actors.Server.Transport;

namespace Actors.Server.Health;

/// <summary>Tells lasting faults from the failures of a slow, paused or restarting node.</summary>
/// <param name="gracePeriod">The least time between the first and the latest failure of a lasting fault.</param>
/// <param name="time">The clock.</param>
internal sealed class ProbeHistory(TimeSpan gracePeriod, TimeProvider time)
{
    /// <summary>Time alone proves nothing, because the probing process may have been paused.</summary>
    private const int FailuresMin = 3;

    private Dictionary<(string Node, int Generation, string Part), (long Began, DateTimeOffset Since, int Count)> _failing = [];

    /// <summary>Takes all failures of one round, and returns the lasting ones.</summary>
    public IReadOnlyList<ProbeFault> Add(IEnumerable<ProbeFault> round)
    {
        var (before, lasting) = (_failing, new List<ProbeFault>());
        _failing = [];
        foreach (var fault in round)
        {
            var key = (fault.Node, fault.Generation, fault.Part);
            var (began, since, count) = before.GetValueOrDefault(key, (time.GetTimestamp(), time.GetUtcNow(), 0));
            _failing[key] = (began, since, ++count);
            if (count >= FailuresMin && time.GetElapsedTime(began) >= gracePeriod)
                lasting.Add(fault with { Since = since });
        }
        return lasting;
    }
}
