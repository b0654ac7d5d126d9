using Microsoft.Extensions.Logging;

namespace Actors.Server.Membership;

/// <summary>What a start waits for. The log says it after a second, and again when it changes. Once the start has had its time, the log
/// warns.</summary>
/// <param name="who">What starts, as in "Node n1".</param>
internal sealed partial class WaitLog(string who, ILogger logger, TimeProvider time)
{
    private static readonly TimeSpan First = TimeSpan.FromSeconds(1),
        Next = TimeSpan.FromSeconds(10),
        StartTime = TimeSpan.FromMinutes(1);

    private volatile string? _because;
    private long? _began;
    private TimeSpan _due;
    private string? _said;

    /// <summary>What it waits for at present, as in "waits for 2 of 3 nodes: …"; null if it does not wait.</summary>
    public string? Because => _because;

    /// <summary>It still waits.</summary>
    /// <param name="because">See <see cref="Because"/>.</param>
    /// <param name="isFault">Whether it would not wait if all were well. Then the log warns from the beginning.</param>
    public void Wait(string because, bool isFault = false)
    {
        _because = because;
        if (_began is null)
            (_began, _due, _said) = (time.GetTimestamp(), First, null);
        var waited = time.GetElapsedTime(_began.Value);
        var isLate = waited >= StartTime;
        if (waited < _due || (because == _said && !isLate))
            return;
        (_said, _due) = (because, waited + (isLate ? StartTime : Next));
        if (isLate || isFault)
            LogWaitsLong(who, (long)waited.TotalSeconds, because);
        else
            LogWaits(who, because);
    }

    /// <summary>It waits no longer.</summary>
    public void End() => (_because, _began) = (null, null);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Who} {Because}")]
    private partial void LogWaits(string who, string because);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Who} has not started after {Seconds} s. It {Because}")]
    private partial void LogWaitsLong(string who, long seconds, string because);
}
