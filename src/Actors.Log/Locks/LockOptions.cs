using Actors.Log.Machines;
using Actors.Protocol.Register;

namespace Actors.Log.Locks;

/// <summary>Options for locks.</summary>
public sealed record LockOptions
{
    /// <summary>The shortest and the longest lease: 100 ms and a day.</summary>
    public static readonly TimeSpan LeaseMin = TimeSpan.FromMilliseconds(100),
        LeaseMax = TimeSpan.FromDays(1);

    internal const double DriftDefault = 0.05;

    private const int OwnerMax = 200;
    private const double DriftMin = 0.001,
        DriftMax = 1;

    /// <inheritdoc cref="StateMachineOptions.IsOnlyShown"/>
    internal static LockOptions OnlyShown => new() { Machine = new() { IsOnlyShown = true } };

    /// <summary>The holder's name, which other callers see: 1 to 200 characters. Default: the machine and the process.</summary>
    public string Owner { get; init; } = $"{Environment.MachineName}/{Environment.ProcessId}";

    /// <summary>The time after which the lock of a dead holder is free: <see cref="LeaseMin"/> to <see cref="LeaseMax"/>. A live holder
    /// renews the lease three times in this period. Default: 30 s.</summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How much faster one clock may run than another, 0.001 to 1. The value must cover the real clock drift between all processes
    /// that use the locks. Default: 0.05, which is 5 %.</summary>
    /// <remarks>A node waits that much longer than a lease before it lets another owner take the lock.</remarks>
    public double Drift { get; init; } = DriftDefault;

    /// <summary>Limits how many locks may be held at a time. Default: <see cref="MachineQuota.Default"/>.</summary>
    public MachineQuota Quota { get; init; } = MachineQuota.Default;

    /// <summary>The options of the state machine that keeps the locks.</summary>
    public StateMachineOptions Machine { get; init; } = new();

    /// <summary>What earlier objects of this process have seen of the service. It only shortens the leases that are shown.</summary>
    internal LeaseWatch? Seen { get; init; }

    /// <exception cref="ArgumentException">An option is out of its range.</exception>
    internal LockOptions Validated()
    {
        if (Owner is not { Length: >= 1 and <= OwnerMax })
            throw new ArgumentException($"{nameof(Owner)} must have 1 to {OwnerMax} characters; this one has {Owner?.Length ?? 0}.");
        if (WellFormed.Problem(nameof(Owner), Owner) is { } problem)
            throw new ArgumentException(problem);
        Require(Lease);
        if (Drift is not (>= DriftMin and <= DriftMax))
            throw new ArgumentException($"{nameof(Drift)} must be between {DriftMin} and {DriftMax}; this one is {Drift}.");
        Quota.Validated();
        return this;
    }

    /// <exception cref="ArgumentOutOfRangeException">The lease is out of its range.</exception>
    internal static TimeSpan Require(TimeSpan lease) =>
        lease >= LeaseMin && lease <= LeaseMax
            ? lease
            : throw new ArgumentOutOfRangeException(nameof(lease), lease, $"A lease must be between {LeaseMin} and {LeaseMax}.");
}
