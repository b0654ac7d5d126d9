namespace Actors.Storage.RocksDb.Pacing;

/// <summary>One run of a job, which takes one step at a time, and calls <see cref="RestAsync"/> after each.</summary>
internal sealed class BackgroundJob(string name, WorkBudget budget) : IDisposable
{
    /// <summary>Timers are too coarse for shorter rests, so short steps add up.</summary>
    private static readonly TimeSpan RestMin = TimeSpan.FromMilliseconds(5);

    /// <summary>Guarantees progress under any load, and after a step that has waited for an outage.</summary>
    private static readonly TimeSpan RestMax = TimeSpan.FromSeconds(2);

    /// <summary>How often a resting job samples the demand, and how far a job may run ahead of its rate limit.</summary>
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(20);

    /// <summary>The time constant of the moving average of these samples.</summary>
    private static readonly TimeSpan Smoothing = TimeSpan.FromMilliseconds(100);

    private readonly long _began = budget.Time.GetTimestamp();
    private (TimeSpan Busy, TimeSpan Total) _sampled;
    private TimeSpan _stepBegan,
        _unpaidWork,
        _rateAllowsAt;

    public string Name => name;

    public required JobPriority Priority
    {
        get => Elapsed >= UrgentAfter ? JobPriority.Urgent : field;
        set;
    }

    /// <summary>For a job with a deadline; null for any other job.</summary>
    public TimeSpan? UrgentAfter { get; set; }

    /// <summary>The most units in a second, usually bytes; null for no limit.</summary>
    public double? RateLimit { get; set; }

    /// <summary>Describes the progress to operators, on any thread. Without a description, the job is not listed.</summary>
    public Func<string?> Progress { get; set; } = () => null;

    /// <summary>Why the present step is being retried; null if it has not failed.</summary>
    public string? Error { get; private set; }

    public bool IsResting { get; private set; }

    /// <summary>Whether callers were busy during the recent rests; true before the first.</summary>
    public bool AreCallersBusy => Utilization >= WorkBudget.BusyUtilization;

    private double Utilization => _sampled.Total > TimeSpan.Zero ? _sampled.Busy / _sampled.Total : 1;

    public TimeSpan Elapsed => budget.Time.GetElapsedTime(_began);

    /// <summary>Ends a step, and waits until the rate limit and the budget allow the next one.</summary>
    /// <param name="units">What the step counts towards <see cref="RateLimit"/>.</param>
    public async Task RestAsync(long units, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var (now, rested) = (Elapsed, TimeSpan.Zero);
        (_unpaidWork, Error) = (_unpaidWork + now - _stepBegan, null);
        _rateAllowsAt = Max(_rateAllowsAt, _stepBegan) + TimeSpan.FromSeconds(units / RateLimit ?? 0);
        if (_rateAllowsAt - now > Slice)
            rested = await SampleAsync(_rateAllowsAt - now - (Slice / 2), cancellationToken).ConfigureAwait(false);
        try
        {
            IsResting = true;
            while (RestOwed() - rested is var left && left >= (rested > TimeSpan.Zero ? RestMin / 5 : RestMin))
                rested += await SampleAsync(Min(left, Slice), cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            IsResting = false;
        }
        if (rested > TimeSpan.Zero)
            _unpaidWork = TimeSpan.Zero;
        BeginStep();
    }

    /// <summary>The time since the last rest was a wait, and costs nothing.</summary>
    public void BeginStep() => _stepBegan = Elapsed;

    /// <summary>Waits at no cost.</summary>
    public async Task WaitAsync(TimeSpan time, CancellationToken cancellationToken)
    {
        await Task.Delay(time, budget.Time, cancellationToken).ConfigureAwait(false);
        BeginStep();
    }

    /// <summary>Repeats a step until it succeeds, so that a restart of a node does not end a long job.</summary>
    /// <param name="shouldRetry">Takes a failure, and the time since the first attempt. If false, the failure is thrown.</param>
    public async Task RetryAsync(Func<Task> step, Func<Exception, TimeSpan, bool> shouldRetry, TimeSpan delay, CancellationToken token)
    {
        for (var since = Elapsed; ; await WaitAsync(delay, token).ConfigureAwait(false))
            try
            {
                await step().ConfigureAwait(false);
                return;
            }
            catch (Exception exception) when (shouldRetry(exception, Elapsed - since))
            {
                Error = exception.Message;
            }
    }

    public void Dispose() => budget.End(this);

    private TimeSpan RestOwed() => Min(RestMax, _unpaidWork * budget.RestFactorOf(this, Utilization));

    /// <summary>Sleeps, and measures the callers' demand meanwhile. Returns the time slept.</summary>
    private async Task<TimeSpan> SampleAsync(TimeSpan time, CancellationToken cancellationToken)
    {
        var (began, busyBefore) = (Elapsed, budget.BusyTime());
        await Task.Delay(time, budget.Time, cancellationToken).ConfigureAwait(false);
        var slept = Max(time, Elapsed - began);
        var (busy, decay) = (Min(slept, budget.BusyTime() - busyBefore), Math.Exp(-slept / Smoothing));
        _sampled = ((decay * _sampled.Busy) + busy, (decay * _sampled.Total) + slept);
        return slept;
    }

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
