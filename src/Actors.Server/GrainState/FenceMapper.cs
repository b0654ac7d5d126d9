using System.Reflection;
using Actors.GrainState.Fences;
using Actors.GrainState.Versions;

namespace Actors.Server.GrainState;

/// <summary>Makes the fence of an activation.</summary>
internal sealed class FenceMapper(GrainLogs logs) : IAttributeToFactoryMapper<FenceAttribute>
{
    // Before the states are read.
    private const int Stage = GrainLifecycleStage.SetupState - 1;

    /// <exception cref="ArgumentException">The parameter has another type.</exception>
    public Factory<IGrainContext, object> GetFactory(ParameterInfo parameter, FenceAttribute metadata) =>
        parameter.ParameterType == typeof(IActivationFence)
            ? Create
            : throw new ArgumentException(
                $"Parameter '{parameter.Name}' of {parameter.Member.DeclaringType} is a {parameter.ParameterType}. "
                    + $"A parameter with [Fence] must be an {nameof(IActivationFence)}.",
                nameof(parameter)
            );

    private ActivationFence Create(IGrainContext context)
    {
        var fence = new ActivationFence(new FenceLog(logs.FenceOf(context.GrainId)), logs.Admission.LaneOf(context.GrainId.Type));
        context.SetComponent(fence);
        context.ObservableLifecycle.Subscribe(nameof(ActivationFence), Stage, fence);
        return fence;
    }
}
