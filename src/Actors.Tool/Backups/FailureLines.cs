namespace Actors.Tool;

/// <summary>Chooses the failures that a follower prints. It retries every few seconds, and the message varies with the node that it
/// asks.</summary>
internal sealed class FailureLines(TimeProvider time)
{
    private const int PerMinuteMax = 3;

    private readonly List<(string Message, long At)> _printed = [];

    public bool Admits(string message)
    {
        _printed.RemoveAll(line => time.GetElapsedTime(line.At) >= TimeSpan.FromMinutes(1));
        if (_printed.Count == PerMinuteMax || _printed.Exists(line => line.Message == message))
            return false;
        _printed.Add((message, time.GetTimestamp()));
        return true;
    }

    /// <summary>After a success, each failure is news.</summary>
    public void Reset() => _printed.Clear();
}
