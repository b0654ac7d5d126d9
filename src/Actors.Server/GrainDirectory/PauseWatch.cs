using Actors.Protocol.Activations;
using Microsoft.Extensions.Options;

namespace Actors.Server.GrainDirectory;

/// <summary>Ends a process that wakes from a pause without its lease, if calls still run that began before the pause
/// (<see cref="SiloLeaseOptions.EndsAfterPause"/>). Otherwise, they would run on beside the calls of the grains' new activations.</summary>
internal sealed class PauseWatch(SiloLeaseKeeper lease, LeaseGate gate, IOptions<SiloLeaseOptions> options, [OwnClock] TimeProvider time)
    : ILifecycleParticipant<ISiloLifecycle>
{
    /// <summary>A call that is about to be refused counts for a moment.</summary>
    private static readonly TimeSpan Refusal = TimeSpan.FromMilliseconds(50);

    /// <summary>A process that misses a question for its lease stood still.</summary>
    private readonly TimeSpan _pauseMin = options.Value.Length / SiloLeaseKeeper.QuestionsPerLease;

    private readonly ManualResetEventSlim _stopping = new();
    private ClockReading _lookedAt = MachineClocks.Read(time);

    /// <summary>Ends the process at once, for a reason that it logs.</summary>
    internal Action<string> End { get; init; } = Environment.FailFast;

    public void Participate(ISiloLifecycle lifecycle)
    {
        if (options.Value.EndsAfterPause)
            lifecycle.Subscribe(nameof(PauseWatch), ServiceLifecycleStage.Active, Start, Stop);
    }

    /// <summary>Looks whether the process stood still since the last look.</summary>
    internal void Look()
    {
        var now = MachineClocks.Read(time);
        var pause = now.Since(_lookedAt);
        _lookedAt = now;
        if (
            pause >= _pauseMin
            && !lease.IsHeld
            && !SpinWait.SpinUntil(() => gate.Running == 0, Refusal)
            && gate.Running is > 0 and var running
        )
            End(
                $"This process was paused for {pause.TotalSeconds:0.0} s, and the lease of its silo has expired. {running} calls that "
                    + "began earlier still run, and their grains may be active elsewhere. So the process ends."
            );
    }

    private Task Start(CancellationToken cancellationToken)
    {
        _lookedAt = MachineClocks.Read(time);
        // A thread of its own, because after a pause much waits for those of the pool.
        new Thread(() =>
        {
            while (!_stopping.Wait(_pauseMin / 4))
                Look();
        })
        {
            IsBackground = true,
            Name = nameof(PauseWatch),
        }.UnsafeStart();
        return Task.CompletedTask;
    }

    private Task Stop(CancellationToken cancellationToken)
    {
        _stopping.Set();
        return Task.CompletedTask;
    }
}
