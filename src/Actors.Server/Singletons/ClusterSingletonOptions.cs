using Actors.Log.Locks;

namespace Actors;

/// <summary>Options for the replacement of a leader.</summary>
public sealed class ClusterSingletonOptions
{
    /// <summary>How long a leader may lead without renewing its lease, 100 ms to a day. If the leader dies, another silo takes over after
    /// this time plus 5 % for clock drift. Default: 10 s.</summary>
    public TimeSpan Lease { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The pause between the end of a leader's job and that silo's next request for the leadership. Default: 1 s.</summary>
    public TimeSpan Pause { get; set; } = TimeSpan.FromSeconds(1);

    internal string? Problem() =>
        Lease < LockOptions.LeaseMin || Lease > LockOptions.LeaseMax
            ? $"{nameof(Lease)} must be between {LockOptions.LeaseMin} and {LockOptions.LeaseMax}; it is {Lease}."
        : Pause < TimeSpan.Zero || Pause > LockOptions.LeaseMax
            ? $"{nameof(Pause)} must be between zero and {LockOptions.LeaseMax}; it is {Pause}."
        : null;
}
