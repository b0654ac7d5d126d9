using System.Reflection;
using System.Runtime.CompilerServices;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;

namespace Actors.GrainState.Tests;

public sealed class StatePositionsTests
{
    private readonly StatePositions _positions = new();
    private readonly IGrainContext _activation = DispatchProxy.Create<IGrainContext, Activation>();

    // Only its identity counts.
    private readonly StatePosition _position = (StatePosition)RuntimeHelpers.GetUninitializedObject(typeof(StatePosition));

    [Fact]
    public async Task An_activation_keeps_few_of_its_state_objects_and_none_after_its_end()
    {
        var objects = Enumerable.Range(0, 100).Select(_ => ReadWithNewObject()).ToList();
        await Eventually.IsAsync("8 are left", () => Task.FromResult(CountAlive(objects) == 8));

        ((Activation)_activation).End.SetResult();

        await Eventually.IsAsync("none is left", () => Task.FromResult(CountAlive(objects) == 0));
    }

    [Fact]
    public void An_object_that_was_used_outside_an_activation_keeps_its_position()
    {
        var state = new object();
        _positions.AddOrUpdate(state, _position);
        _positions.KeepFor(_activation, state);
        Assert.True(_positions.TryGetValue(state, out _));
    }

    private static int CountAlive(List<WeakReference> objects)
    {
        GC.Collect();
        return objects.Count(each => each.IsAlive);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference ReadWithNewObject()
    {
        var state = new object();
        _positions.KeepFor(_activation, state);
        Assert.False(_positions.TryGetValue(state, out _));
        _positions.AddOrUpdate(state, _position);
        Assert.True(_positions.TryGetValue(state, out var found));
        Assert.Same(_position, found);
        return new(state);
    }

    /// <summary>Has one component, and an end.</summary>
    public class Activation : DispatchProxy
    {
        private object? _component;

        public TaskCompletionSource End { get; } = new();

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod!.Name switch
            {
                nameof(IGrainContext.SetComponent) => _component = args![0],
                "GetComponent" => _component,
                "get_Deactivated" => End.Task,
                _ => throw new NotSupportedException(targetMethod.Name),
            };
    }
}
