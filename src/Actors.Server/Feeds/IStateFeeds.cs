using System.Diagnostics.CodeAnalysis;
using Actors.Operations;

namespace Actors;

/// <summary>Waits for the feeds of state in the cluster, and steers them. Each silo with <c>UseWriteOnce</c> has this service.</summary>
/// <remarks>A call throws <see cref="ArgumentException"/> if the cluster has no feed of that name, and <see cref="RegisterException"/> if
/// no quorum answers.</remarks>
[SuppressMessage("ApiDesign", "RS0026", Justification = "The overloads differ in a required argument.")]
public interface IStateFeeds
{
    /// <summary>Waits until the target has every write and clear that was confirmed before this call. It also waits while the feed lists,
    /// fails, is paused or has set a state aside, so pass a token with a timeout.</summary>
    Task WaitAsync(string feed, CancellationToken cancellationToken = default);

    /// <summary>Waits in the same way for the writes of one grain. States of other grains may be set aside.</summary>
    Task WaitAsync(string feed, GrainId grain, CancellationToken cancellationToken = default);

    /// <summary>All feeds by name, also those that no silo runs.</summary>
    Task<IReadOnlyList<FeedStatus>> ListAsync(CancellationToken cancellationToken = default);

    /// <summary>Stops a feed, and cancels a handler's call that lasts another second. The feed stays paused across restarts.</summary>
    Task PauseAsync(string feed, CancellationToken cancellationToken = default);

    /// <summary>Lets a paused feed continue.</summary>
    Task ResumeAsync(string feed, CancellationToken cancellationToken = default);

    /// <summary>Has a feed pass on all its states again, and then remove the other rows of its target.</summary>
    Task RebuildAsync(string feed, CancellationToken cancellationToken = default);

    /// <summary>Lets a feed take over a target that belongs to another cluster. The feed replaces all data there with its own.</summary>
    Task AdoptAsync(string feed, CancellationToken cancellationToken = default);

    /// <summary>Forgets a feed that was removed from the code. Its target stays as it is.</summary>
    /// <exception cref="InvalidOperationException">A running silo has the feed.</exception>
    Task RemoveAsync(string feed, CancellationToken cancellationToken = default);
}
