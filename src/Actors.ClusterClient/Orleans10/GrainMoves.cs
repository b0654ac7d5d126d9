using System.Reflection;
using Orleans.Configuration;
using Orleans.Core.Internal;
using Orleans.Runtime.Placement;
using Orleans.Serialization.Invocation;

namespace Actors.ClusterClient.Orleans10;

/// <summary>
/// Moves a grain to another silo by a deactivation, so that the next activation reads its stored states. Orleans' migration would copy the
/// states with Orleans' serializer instead, and silently lose each class and member that is not made for that serializer.
/// </summary>
/// <remarks>On the old silo, this filter makes Orleans migrate the grain's directory entry without the states. Otherwise a busy caller
/// would activate the grain on the old silo again. A silo without this filter only deactivates the grain.</remarks>
internal sealed class GrainMoves : IIncomingGrainCallFilter
{
    private const string Key = "Actors.Move";

    private static readonly MethodInfo? Participants = typeof(GrainDirectoryOptions)
        .Assembly.GetType("Orleans.Runtime.GrainLifecycle")
        ?.GetMethod("GetMigrationParticipants");

    public static async Task MoveAsync(IAddressable grain, SiloAddress silo)
    {
        RequestContext.Set(Key, grain.GetGrainId());
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        var activation = grain.AsReference<IGrainManagementExtension>();
        await activation.DeactivateOnIdle().ConfigureAwait(true);
        // Follows the grain, or activates it on the new silo. The answer corrects the cache of the directory.
        await activation.DeactivateOnIdle().ConfigureAwait(true);
    }

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.Request.GetInterfaceType() == typeof(IGrainManagementExtension) && context.TargetId.Equals(RequestContext.Get(Key))
            ? LeaveAsync(context)
            : context.Invoke();

    private static async Task LeaveAsync(IIncomingGrainCallContext context)
    {
        var activation = context.TargetContext;
        if (Equals(activation.Address.SiloAddress, RequestContext.Get(IPlacementDirector.PlacementHintKey)))
        {
            context.Response = Response.Completed;
            return;
        }
        // Comes first, so that the grain sees an ordinary deactivation, and saves what it has not written yet.
        await context.Invoke().ConfigureAwait(true);
        var lifecycle = activation.ObservableLifecycle;
        if (Participants?.Invoke(lifecycle, null) is not IEnumerable<IGrainMigrationParticipant> states)
            return;
        foreach (var state in states.ToList())
            lifecycle.RemoveMigrationParticipant(state);
        activation.Migrate(RequestContext.Entries.ToDictionary());
    }
}
