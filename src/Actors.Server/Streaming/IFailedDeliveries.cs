using System.Globalization;
using Actors.Operations;

namespace Actors.Server.Streaming;

/// <summary>The events of a stream provider that subscriptions did not take, as operators see them. The package <c>Actors.Streaming</c>
/// adds one for each of its providers.</summary>
/// <remarks>All calls throw a <see cref="RegisterException"/> if no quorum answers.</remarks>
internal interface IFailedDeliveries
{
    /// <summary>The name of the provider.</summary>
    string Provider { get; }

    /// <summary>The failures that are neither sent again nor removed, the oldest first.</summary>
    Task<IReadOnlyList<StreamFailureStatus>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Sends the events of a failure once more to all subscriptions of their stream, and removes the failure.</summary>
    /// <returns>False if there is no such failure.</returns>
    Task<bool> SendAgainAsync(long id, CancellationToken cancellationToken);

    /// <summary>Removes a failure.</summary>
    /// <returns>False if there is no such failure.</returns>
    Task<bool> RemoveAsync(long id, CancellationToken cancellationToken);
}

/// <summary>What operators can do with a failure, for the page and for HTTP.</summary>
internal static class FailedDeliveries
{
    /// <summary>Those of one provider; null if there is no such provider.</summary>
    public static IFailedDeliveries? Of(this IEnumerable<IFailedDeliveries> all, string provider) =>
        all.FirstOrDefault(each => each.Provider == provider);

    /// <summary>Finds what an operator asks for.</summary>
    /// <param name="failures">Those of a provider.</param>
    /// <param name="id">The failure.</param>
    /// <param name="action"><c>send</c> or <c>remove</c>.</param>
    /// <returns>Null if there is no such action, or if the id is no number.</returns>
    public static Func<CancellationToken, Task<bool>>? Find(this IFailedDeliveries failures, string id, string action) =>
        long.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? action switch
            {
                "send" => ended => failures.SendAgainAsync(number, ended),
                "remove" => ended => failures.RemoveAsync(number, ended),
                _ => null,
            }
            : null;
}
