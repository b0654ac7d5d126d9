using System.Collections.Concurrent;

namespace Actors.Infrastructure;

/// <summary>The state machines of this library that a process cannot follow. Its silo is not ready while it has one.</summary>
internal sealed class StoppedMachines
{
    private readonly ConcurrentDictionary<object, string> _reasons = new();

    /// <summary>Why one of them has stopped, with what to do; null if all run.</summary>
    public string? Problem => _reasons.Values.Min(StringComparer.Ordinal);

    public void Add(object machine, string reason) => _reasons[machine] = reason;

    /// <summary>The process does not use a machine any more.</summary>
    public void Remove(object machine) => _reasons.TryRemove(machine, out _);
}
