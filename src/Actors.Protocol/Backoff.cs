namespace Actors.Protocol;

/// <summary>Pauses between attempts that double up to a limit. One caller at a time.</summary>
internal sealed class Backoff(TimeSpan first, TimeSpan max)
{
    private TimeSpan _pause;

    /// <summary>The pause after another failure.</summary>
    public TimeSpan Next() => _pause = TimeSpan.FromTicks(Math.Min(Math.Max(2 * _pause.Ticks, first.Ticks), max.Ticks));

    /// <summary>An attempt has succeeded.</summary>
    public void Reset() => _pause = TimeSpan.Zero;
}
