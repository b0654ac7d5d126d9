using Actors.Operations;
using Actors.Server.Streaming;
using Actors.Streaming.Agents;
using Microsoft.Extensions.Logging;

namespace Actors.Streaming;

/// <inheritdoc cref="IStreamErasure"/>
/// <param name="factory">Null if another provider has taken the name.</param>
internal sealed partial class StreamErasure(StreamAdapterFactory? factory, ILogger<StreamErasure> logger) : IStreamErasure
{
    public Task<TrimmedQueue[]> TrimAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(
            from queue in factory?.Queues ?? []
            where queue.Here is not null
            select TrimAsync(factory!, queue.Number, queue.Here!, cancellationToken)
        );

    public Task ReleaseAsync(object stream) =>
        stream is QualifiedStreamId id && id.ProviderName == factory?.Name && factory.AgentOf(id.StreamId) is { } agent
            ? agent.Lookups.Departures.ReleaseAsync(id)
            : Task.CompletedTask;

    /// <summary>The agent of the first queue also trims the provider's dead letters.</summary>
    private async Task<TrimmedQueue> TrimAsync(StreamAdapterFactory provider, uint number, StreamQueue queue, CancellationToken token)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(queue.Cache.Ended, token);
        try
        {
            var kept = await Task.WhenAll(
                    queue.Erasure.RunAsync(ended.Token),
                    number == 0 ? EraseFailuresAsync(provider, ended.Token) : Task.FromResult<KeptData?>(null)
                )
                .ConfigureAwait(false);
            return new(provider.Name, number, [.. kept.OfType<KeptData>()]);
        }
        catch (Exception exception)
        {
            var cause = ended.IsCancellationRequested
                ? "The queue has moved to another silo, or its trim took too long."
                : exception.Message;
            LogNotTrimmed(provider.Name, number, cause);
            KeptData kept = new()
            {
                Subject = IStreamErasure.EventsOf(provider.Name),
                Reason = $"A trim has failed. {cause} Compact again.",
            };
            return new(provider.Name, number, [kept]);
        }
    }

    private static async Task<KeptData?> EraseFailuresAsync(StreamAdapterFactory provider, CancellationToken cancellationToken) =>
        await provider.Failures.EraseEndedAsync(cancellationToken).ConfigureAwait(false) == 0
            ? null
            : new()
            {
                Subject = $"dead letters of stream provider '{provider.Name}'",
                Reason =
                    "Removed ones stay while any is left. Resend or remove all that 'actors stream failures' lists. Then compact again.",
            };

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Queue {Queue} of stream provider '{Provider}' keeps its last delivered events until the next compaction. {Cause}"
    )]
    private partial void LogNotTrimmed(string provider, uint queue, string cause);
}
