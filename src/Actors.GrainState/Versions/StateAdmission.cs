using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;

namespace Actors.GrainState.Versions;

/// <summary>Gives each grain type a lane for its states and fences.</summary>
/// <param name="gate">Returns the gate of the silo, if its registers have one. Called when the gate is needed.</param>
/// <param name="isDeactivating">Whether a grain deactivates on this silo; null outside a silo.</param>
internal sealed class StateAdmission(Func<AdmissionGate?> gate, CallTime time, Predicate<GrainId>? isDeactivating = null)
{
    private readonly ConcurrentDictionary<GrainType, AdmissionLane> _lanes = new();

    public AdmissionLane LaneOf(GrainType type) =>
        Find(type) ?? _lanes.GetOrAdd(type, new AdmissionLane(gate(), time, $"State of grain type '{type}'"));

    /// <summary>Null until a grain of the type has used its state on this silo.</summary>
    public AdmissionLane? Find(GrainType type) => _lanes.TryGetValue(type, out var lane) ? lane : null;

    /// <summary>Makes a call on a grain's state when its turn has come.</summary>
    /// <param name="priority">The call's priority unless the grain deactivates.</param>
    /// <inheritdoc cref="AdmissionLane.RunAsync(int, Func{CancellationToken, Task}, CallPriority, CancellationToken)"/>
    public Task RunAsync(GrainId grain, int bytes, CallPriority priority, Func<CancellationToken, Task> call) =>
        LaneOf(grain.Type).RunAsync(bytes, call, isDeactivating?.Invoke(grain) == true ? CallPriority.Final : priority);
}

/// <summary>The time for the calls on one log of a grain, in all its lives.</summary>
/// <param name="Timeout">How long each step asks.</param>
internal sealed record StepLimit(TimeSpan Timeout)
{
    /// <summary>Ends all steps of the present call, if that call has spent a part of its time waiting for admission.</summary>
    public CancellationToken Deadline { get; private set; }

    public Task RunAsync(Func<Task> call, CancellationToken deadline) => deadline.CanBeCanceled ? RunUntilAsync(call, deadline) : call();

    private async Task RunUntilAsync(Func<Task> call, CancellationToken deadline)
    {
        Deadline = deadline;
        try
        {
            await call().ConfigureAwait(false);
        }
        finally
        {
            Deadline = default;
        }
    }
}
