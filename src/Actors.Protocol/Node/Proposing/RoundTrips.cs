namespace Actors.Protocol.Node.Proposing;

/// <summary>The usual time until a node answers, and how long to wait for it: RFC 6298, section 2.</summary>
internal sealed class RoundTrips(ProposerOptions options)
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(5);

    private double _mean;
    private double _deviation;
    private TimeSpan _shortestBefore = TimeSpan.MaxValue,
        _shortestNow = TimeSpan.MaxValue,
        _turnsAt;

    /// <summary>How long an answer may take before it is late.</summary>
    public TimeSpan AnswerTimeout { get; private set; } = Clamp(options, TimeSpan.FromMilliseconds(100));

    /// <summary>The shortest time of the last 5 to 10 s: how far away the node is, however busy it is. Zero in the first 5 s, because few
    /// answers show more than how busy it is.</summary>
    public TimeSpan Distance =>
        _shortestBefore == TimeSpan.MaxValue ? default
        : _shortestNow < _shortestBefore ? _shortestNow
        : _shortestBefore;

    public void Observe(TimeSpan sample, TimeSpan now)
    {
        if (now >= _turnsAt)
            (_shortestBefore, _shortestNow, _turnsAt) = (_shortestNow, TimeSpan.MaxValue, now + Window);
        if (sample < _shortestNow)
            _shortestNow = sample;
        var seconds = Math.Min(sample.TotalSeconds, options.PatienceMax.TotalSeconds);
        if (_mean == 0)
            (_mean, _deviation) = (seconds, seconds / 2);
        else
        {
            _deviation += (Math.Abs(seconds - _mean) - _deviation) / 4;
            _mean += (seconds - _mean) / 8;
        }
        AnswerTimeout = Clamp(options, TimeSpan.FromSeconds(_mean + 4 * _deviation));
    }

    private static TimeSpan Clamp(ProposerOptions options, TimeSpan value) =>
        value < options.PatienceMin ? options.PatienceMin
        : value > options.PatienceMax ? options.PatienceMax
        : value;
}
