using Actors.Infrastructure;

namespace Actors.Log.Machines;

/// <summary>What a running machine tells the readiness of its silo and the list of problems.</summary>
/// <param name="host">The surroundings of the machine.</param>
/// <param name="snapshots">Knows whether the machine gets snapshots.</param>
/// <param name="findNearlyFull">The problem if the machine is near its quota; otherwise null.</param>
internal sealed class MachineHealth(MachineHost host, SnapshotWatch snapshots, Func<Finding?> findNearlyFull) : IRunningMachine
{
    private volatile Stop? _stop;

    /// <summary>Why this process can never run the machine: its state differs from that of the other nodes, or it does not know the version
    /// of the rules. Null if it can.</summary>
    public Exception? Misfit => _stop?.Misfit;

    public string? NotReadyBecause => host.IsOwn ? Misfit?.Message : null;

    /// <summary>Notes that the machine stops.</summary>
    /// <returns>The reason.</returns>
    public Exception StopFor(Exception misfit)
    {
        _stop = new Stop(misfit, host.Time.GetUtcNow());
        host.Logger.Stopped(misfit.Message);
        return misfit;
    }

    public IEnumerable<Finding> FindProblems() =>
        _stop is { } stop ? [Describe(stop)] : new[] { findNearlyFull(), snapshots.FindProblem() }.OfType<Finding>();

    /// <summary>The machine has caught up with its log, or failed to. One oversized command may exhaust the memory at each start.</summary>
    public void OnStart(Exception? failure) =>
        host.Machines?.SetStartFailure(
            host.Registers,
            failure?.GetBaseException() is OutOfMemoryException
                ? new(
                    ProblemNames.MachineStopped,
                    host.Name,
                    "The state machine runs out of memory while it applies its log. Its next call tries again.",
                    "Give the silo more memory. If one command is too large for any silo, deploy a function that rejects that command."
                )
                : null
        );

    private Finding Describe(Stop stop)
    {
        var (cause, remedy) =
            stop.Misfit is VersionUnknownException
                ? ("it follows later rules than this silo knows", "Install the later version of the application on this silo.")
                : (
                    "it is not deterministic, and its state here differs from that of the other processes",
                    "Correct its function so that it depends on the state and the command alone. Then start this silo again."
                );
        return new(ProblemNames.MachineStopped, host.Name, $"The state machine has stopped in this silo: {cause}.", remedy, stop.At);
    }

    private sealed record Stop(Exception Misfit, DateTimeOffset At);
}

/// <summary>The quota of a machine, and what to tell people about it.</summary>
/// <param name="SizeOf">What a state counts against it.</param>
/// <param name="Keys">What its keys are, such as <c>locks</c>.</param>
/// <param name="Remedy">What to do if the machine is full, or nearly.</param>
internal sealed record MachineLimit<TState>(MachineQuota Quota, Func<TState, (long Bytes, int Keys)> SizeOf, string Keys, string Remedy)
{
    /// <summary>Whether the machine may go from one state to another.</summary>
    public bool Allows(TState before, TState after) => Quota.Allows(SizeOf(before), SizeOf(after));

    /// <summary>What the caller of a refused change gets.</summary>
    public QuotaExceededException Refusal(string machine) => new(machine, Quota.Bytes, $"{Quota.Keys} {Keys}", Remedy);

    /// <summary>The problem if a state is near the quota; otherwise null.</summary>
    public Finding? FindNearlyFull(string machine, TState state) =>
        SizeOf(state) is var size && Quota.IsNear(size)
            ? new Finding(
                ProblemNames.QuotaNearlyFull,
                machine,
                "The state machine uses "
                    + FormattableString.Invariant(
                        $"{size.Keys:N0} of {Quota.Keys:N0} {Keys} and {size.Bytes:N0} of {Quota.Bytes:N0} bytes of its quota."
                    ),
                Remedy
            )
            : null;
}
