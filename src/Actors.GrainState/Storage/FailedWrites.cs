using System.Runtime.CompilerServices;
using Actors.Protocol;

namespace Actors.GrainState.Storage;

/// <summary>Paces a <c>JournaledGrain</c> whose writes keep failing. After a failed write, Orleans reads the state and writes again,
/// without end. The read resets Orleans' own backoff, so a write that is refused while reads work would be repeated at once.</summary>
/// <remarks>Any other grain gets each failure at once: its callers wait, and one of them may make the state smaller. A transactional state
/// needs no pause, because Orleans deactivates its grain after ten failures.</remarks>
internal sealed class FailedWrites(TimeProvider time)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(20),
        PauseMax = TimeSpan.FromSeconds(10);

    private readonly ConditionalWeakTable<IGrainContext, Dictionary<string, Backoff>> _writers = [];

    /// <summary>Delays the report of a failed write: the first failure has no pause, and each further one a longer pause.</summary>
    public Task PauseAsync(IGrainContext? writer, string stateName)
    {
        // Orleans keeps retrying after a deactivation, when the activation no longer has a grain.
        if (writer is null || (writer.GrainInstance is { } grain && !StateKinds.IsJournaled(grain.GetType())))
            return Task.CompletedTask;
        var states = _writers.GetOrCreateValue(writer);
        lock (states)
            return states.TryAdd(stateName, new(PauseMin, PauseMax)) ? Task.CompletedTask : Task.Delay(states[stateName].Next(), time);
    }

    /// <summary>Resets the backoff after a successful write.</summary>
    public void OnWritten(IGrainContext? writer, string stateName)
    {
        if (writer is not null && _writers.TryGetValue(writer, out var states))
            lock (states)
                states.Remove(stateName);
    }
}
