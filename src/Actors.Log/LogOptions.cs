using Actors.Protocol.Node.Admitting;

namespace Actors.Log;

/// <summary>Options for writing and following a log.</summary>
public sealed record LogOptions
{
    /// <summary>How long an append may take before it ends with "unknown outcome", at most a day. Default: 15 s, as for a
    /// register.</summary>
    /// <remarks>With the default, the wait for admission is extra, up to 25 s in all. Any other timeout includes that wait.</remarks>
    public TimeSpan Timeout { get; init; } = DefaultTimeout;

    internal CallTime CallTime => new(Timeout, IsDefault: Timeout == DefaultTimeout);

    private static TimeSpan DefaultTimeout => TimeSpan.FromSeconds(15);

    /// <summary>The time without a new slot after which a reader looks for a gap, 10 ms to 10 s. Default: 200 ms.</summary>
    /// <remarks>A node that dies while it appends leaves one. The time doubles until a new slot comes.</remarks>
    public TimeSpan GapCheck { get; init; } = TimeSpan.FromMilliseconds(200);

    internal void Validate()
    {
        // A timer waits for at most 49 days. Without this check, a longer timeout would fail only when an entry waits.
        if (Timeout <= TimeSpan.Zero || Timeout > TimeSpan.FromDays(1))
            throw new ArgumentException($"{nameof(Timeout)} must be positive and at most a day; it is {Timeout}.");
        if (GapCheck < TimeSpan.FromMilliseconds(10) || GapCheck > TimeSpan.FromSeconds(10))
            throw new ArgumentException($"{nameof(GapCheck)} must be between 10 ms and 10 s; it is {GapCheck}.");
    }
}
