using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>The application's figures for each minute of the last hour, whether or not a page is open.</summary>
public sealed class LastHour
{
    internal const int Length = 60;

    private readonly TimeProvider _time;
    private volatile Step[] _steps = [];

    internal LastHour(TimeProvider time) => _time = time;

    /// <summary>Earliest first; null for a minute without figures. Shorter in the first hour.</summary>
    internal IReadOnlyList<ApplicationRates?> Read()
    {
        var steps = _steps;
        var last = steps is [.., var latest] ? latest.Minute : 0;
        var minutes = Enumerable.Range(1 - Length, Length).Select(offset => steps.LastOrDefault(step => step.Minute == last + offset));
        return [.. minutes.SkipWhile(step => step is null).Select(step => step?.Rates)];
    }

    /// <summary>Asks at each full minute, until it is cancelled.</summary>
    internal async Task KeepAsync(ISiloFigures figures, CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(Minutes.UntilNext(_time), _time, stopping);
            var minute = Minutes.NearestOf(_time);
            // A timer that fires early is set again for the same minute.
            if (_steps is [.., var latest] && latest.Minute == minute)
                continue;
            _steps = [.. _steps.TakeLast(Length - 1), new(minute, await figures.AskMinuteAsync(stopping))];
        }
    }

    private sealed record Step(long Minute, ApplicationRates? Rates);
}
