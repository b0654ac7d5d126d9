namespace Actors.Server.Sweeps;

/// <summary>Bounds of the time between passes.</summary>
internal static class Pauses
{
    /// <summary>A silo that has started gets so long before a pass.</summary>
    public static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);

    /// <summary>A pass that has left work is repeated within this time.</summary>
    public static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(1);

    /// <summary>No pause grows beyond this by itself.</summary>
    public static readonly TimeSpan PauseMax = TimeSpan.FromHours(1);

    public static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    public static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
