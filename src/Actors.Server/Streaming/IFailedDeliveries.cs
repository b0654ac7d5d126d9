using Actors.Operations;

namespace Actors.Server.Streaming;

/// <summary>The events of a stream provider that subscriptions did not take, as operators see them. The package <c>Actors.Streaming</c>
/// adds one for each of its providers, with the name as its key.</summary>
/// <remarks>All calls throw a <see cref="RegisterException"/> if no quorum answers.</remarks>
internal interface IFailedDeliveries
{
    /// <summary>The failures that are neither sent again nor removed, the oldest first.</summary>
    Task<IReadOnlyList<StreamFailureStatus>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Sends the events of a failure once more to the subscription that has failed, and removes the failure.</summary>
    /// <returns>False if there is no such failure.</returns>
    /// <exception cref="InvalidOperationException">The failure stays, because its events would reach no subscription, or others
    /// too.</exception>
    Task<bool> SendAgainAsync(long id, CancellationToken cancellationToken);

    /// <summary>Removes a failure.</summary>
    /// <returns>False if there is no such failure.</returns>
    Task<bool> RemoveAsync(long id, CancellationToken cancellationToken);
}

/// <summary>The failures of the stream providers of all applications, at any silo.</summary>
/// <remarks>All calls throw a <see cref="RegisterException"/> if there is no answer, and a <c>ProblemException</c> if there is no such
/// provider, or no silo with it runs.</remarks>
internal interface IClusterFailures
{
    /// <summary>Those of one provider; of all if it is null.</summary>
    Task<FailureListing> ListAsync(string? provider, CancellationToken cancellationToken);

    /// <summary>Removes a failure, optionally after sending its events again.</summary>
    /// <returns>False if there is no such failure.</returns>
    Task<bool> EndAsync(string provider, long id, bool sendsAgain, CancellationToken cancellationToken);
}

/// <summary>The failures of some providers.</summary>
/// <param name="Failures">By provider, the oldest first.</param>
/// <param name="HasProviders">Whether there is any provider.</param>
/// <param name="Gap">Which providers the list lacks, and why; null if it is complete.</param>
internal sealed record FailureListing(IReadOnlyList<StreamFailureStatus> Failures, bool HasProviders, string? Gap);
