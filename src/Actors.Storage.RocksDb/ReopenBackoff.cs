using System.Diagnostics;

namespace Actors.Storage.RocksDb;

/// <summary>Spaces the attempts to reopen a damaged store. Each request to its node asks for one, and one may read all tables.</summary>
internal sealed class ReopenBackoff
{
    private const int ImmediateAttempts = 3,
        PauseFactor = 9;

    private int _failures;
    private long _notBefore;

    public bool Waits => _failures >= ImmediateAttempts && Stopwatch.GetTimestamp() < _notBefore;

    /// <param name="began">The timestamp at which the attempt began.</param>
    public void OnDamage(long began)
    {
        var now = Stopwatch.GetTimestamp();
        (_failures, _notBefore) = (_failures + 1, now + Math.Max(Stopwatch.Frequency, PauseFactor * (now - began)));
    }

    public void Reset() => _failures = 0;
}
