namespace Actors;

/// <summary>When a test counts as hung. The longest ones take about a minute, and must pass on a machine four times as slow.</summary>
internal static class Hang
{
    /// <summary>The <c>Timeout</c> of a test.</summary>
    public const int AfterMs = 300_000;

    /// <summary>The limit of one wait. It is shorter, so that a failure names what did not happen.</summary>
    public static readonly TimeSpan OfWait = TimeSpan.FromMilliseconds(0.8 * AfterMs);
}
