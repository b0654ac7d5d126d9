using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Actors.GrainState.Versions;
using Actors.Runtime;

namespace Actors.GrainState.Storage;

/// <summary>The position of each state object that a storage has seen, for as long as the object is in use.</summary>
/// <remarks>Every garbage collection visits all entries of a weak table, which takes milliseconds for 100,000 activations. So objects that
/// end with an activation are in an ordinary one.</remarks>
internal sealed class StatePositions
{
    /// <summary>A grain may use a storage with a new object for each call.</summary>
    private const int ObjectsOfActivationMax = 8;

    private readonly ConcurrentDictionary<object, StrongBox<StatePosition?>> _ofActivations = new(ReferenceEqualityComparer.Instance);
    private readonly ConditionalWeakTable<object, StatePosition> _others = [];

    /// <summary>An object is not needed after an activation has ended. Call it on that activation.</summary>
    public void KeepFor(IGrainContext activation, object grainState)
    {
        if (activation.GetComponent<Kept>() is not { } kept)
            activation.SetComponent(kept = new Kept());
        if (kept.Count == ObjectsOfActivationMax || _others.TryGetValue(grainState, out _) || !_ofActivations.TryAdd(grainState, new()))
            return;
        kept.Count++;
        _ = ForgetAsync(grainState, activation.Deactivated);
    }

    public bool TryGetValue(object grainState, [NotNullWhen(true)] out StatePosition? position) =>
        _ofActivations.TryGetValue(grainState, out var kept)
            ? (position = kept.Value) is not null
            : _others.TryGetValue(grainState, out position);

    public void AddOrUpdate(object grainState, StatePosition position)
    {
        if (_ofActivations.TryGetValue(grainState, out var kept))
            kept.Value = position;
        else
            _others.AddOrUpdate(grainState, position);
    }

    private async Task ForgetAsync(object grainState, Task deactivated)
    {
        await Detached.FromCaller();
        await deactivated.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ofActivations.TryRemove(grainState, out _);
    }

    private sealed class Kept
    {
        public int Count { get; set; }
    }
}
