using Actors.Operations;

namespace Actors.Server.Streaming;

/// <summary>Erases what a stream provider no longer needs, in the queues that this silo delivers. The package <c>Actors.Streaming</c> adds
/// one for each of its providers.</summary>
internal interface IStreamErasure
{
    /// <summary>The <see cref="KeptData.Subject"/> for the events of a provider.</summary>
    static string EventsOf(string provider) => $"events of stream provider '{provider}'";

    /// <summary>Trims the events that are delivered and past their retention, and the dead letters that have ended. Never fails.</summary>
    Task<TrimmedQueue[]> TrimAsync(CancellationToken cancellationToken);

    /// <summary>Has the agent of a stream leave its stored list now, as it does when the stream has been idle for long. The agent stays if
    /// a subscription lacks an event.</summary>
    /// <param name="stream">Orleans' <c>QualifiedStreamId</c>. A stream of another provider is ignored.</param>
    Task ReleaseAsync(object stream);
}

/// <summary>A queue that its agent has trimmed, and what stays there.</summary>
internal sealed record TrimmedQueue(string Provider, uint Number, IReadOnlyList<KeptData> Kept);
