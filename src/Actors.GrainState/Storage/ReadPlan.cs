using Actors.GrainState.Fences;
using Actors.Protocol.Node.Admitting;

namespace Actors.GrainState.Storage;

/// <summary>What a read of a state does besides reading, decided before its first message.</summary>
/// <param name="Activation">The caller, if the state is its own.</param>
/// <param name="IsFirst">Whether the storage has not seen the caller's state object before.</param>
internal readonly record struct ReadPlan(
    IGrainContext? Caller,
    IGrainContext? Activation,
    ActivationFence? Fence,
    StateKind Kind,
    bool IsMoving,
    bool IsFirst
)
{
    /// <inheritdoc cref="OpenWrites.SettledBy"/>
    public OpenWrites.SettledLogs? Settled { get; } = OpenWrites.SettledBy(Activation, Kind);

    /// <summary>An activation whose fence was taken over must not take the state back when it reads again.</summary>
    public bool TakesOver => Fence is not null && IsFirst;

    /// <summary>Another grain only observes the state.</summary>
    public bool SettlesOpenWrites => Caller == Activation || Caller!.GrainId.IsClient();

    /// <summary>A fence and a migration have waited for admission already.</summary>
    public CallPriority Priority =>
        Fence is not null || IsMoving ? CallPriority.Started
        : Kind is StateKind.Transactional ? CallPriority.Participant
        : CallPriority.Normal;
}
