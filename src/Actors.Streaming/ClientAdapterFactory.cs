using Actors.Log;
using Actors.Protocol.Log;
using Actors.Streaming.Orleans10;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>A stream provider as an Orleans client uses it: silos append and deliver its events.</summary>
internal sealed class ClientAdapterFactory(string name, string serviceId, IGrainFactory grains, Serializer serializer, TimeProvider time)
    : IQueueAdapterFactory,
        IQueueAdapter
{
    private static readonly TimeSpan RepeatsFor = TimeSpan.FromSeconds(10);

    /// <summary>With its type. Orleans would look that up among the classes of the silos, which it reads only now and then.</summary>
    private readonly GrainId _appender = GrainId.Create(ProviderProperties.Appender, name);
    private readonly FailedEvents _failed = new();

    public string Name => name;

    public bool IsRewindable => true;

    public StreamProviderDirection Direction => StreamProviderDirection.ReadWrite;

    [Obsolete("Orleans calls the other overload.")]
    public Task<IQueueAdapter> CreateAdapter() => CreateAdapter(CancellationToken.None);

    public Task<IQueueAdapter> CreateAdapter(CancellationToken cancellationToken) => Task.FromResult<IQueueAdapter>(this);

    /// <inheritdoc cref="StreamAdapterFactory.QueueMessageBatchAsync"/>
    public Task QueueMessageBatchAsync<T>(
        StreamId streamId,
        IEnumerable<T> events,
        StreamSequenceToken? token,
        Dictionary<string, object>? requestContext
    ) => StreamProducer.SendAsync(serializer, streamId, events, requestContext, entry => AppendAsync(streamId, entry));

    public IQueueAdapterReceiver CreateReceiver(QueueId queueId) => throw InSilosOnly();

    public IQueueAdapterCache GetQueueAdapterCache() => throw InSilosOnly();

    public IStreamQueueMapper GetStreamQueueMapper() => throw InSilosOnly();

    public Task<IStreamFailureHandler> GetDeliveryFailureHandler(QueueId queueId) => throw InSilosOnly();

    private static NotSupportedException InSilosOnly() => new("Only silos deliver queues.");

    private async Task AppendAsync(StreamId stream, ReadOnlyMemory<byte> entry)
    {
        var (appender, id) = (grains.GetGrain<IStreamAppender>(_appender), Guid.NewGuid());
        var (since, isOpen) = (default(long?), false);
        RequestContext.Set(StreamAppender.ServiceKey, serviceId);
        try
        {
            await RepeatAsync(stream, AttemptAsync, isSent: () => since is not null).ConfigureAwait(false);
        }
        catch (Exception) when (isOpen)
        {
            _failed.Add(stream, new LogEntry(new(id, since!.Value), entry));
            throw;
        }

        async Task AttemptAsync()
        {
            if (since is null)
                await _failed.SettleAsync(stream, appender).ConfigureAwait(false);
            since ??= await appender.NextAsync(stream).ConfigureAwait(false);
            try
            {
                await appender.AppendAsync(stream, id, since.Value, entry).ConfigureAwait(false);
            }
            catch (Exception exception) when (!IsShed(exception))
            {
                isOpen = true;
                throw;
            }
        }
    }

    private static bool IsShed(Exception exception) => exception is UnknownOutcomeException { IsOverloaded: true } or LogFullException;

    /// <summary>The silo may die before it answers. Another one then finds out whether the entry counts.</summary>
    private async Task RepeatAsync(StreamId stream, Func<Task> attempt, Func<bool> isSent)
    {
        var started = time.GetTimestamp();
        for (var isFirst = true; ; isFirst = false)
            try
            {
                await attempt().ConfigureAwait(false);
                return;
            }
            catch (NoQuorumException refusal) when (!isSent() && refusal.LacksRoom)
            {
                throw;
            }
            catch (RegisterException shed) when (IsShed(shed))
            {
                // Retries would add to the overload.
                if (isFirst)
                    throw;
                throw new UnknownOutcomeException($"Stream {stream}: the cluster is overloaded, and an earlier attempt has no answer.");
            }
            catch (Exception exception)
                when (exception is OrleansException or TimeoutException or RegisterException or TypeLoadException
                    && time.GetElapsedTime(started) < RepeatsFor
                )
            {
                // A gateway logs each call that it cannot decode.
                await Task.Delay(TimeSpan.FromMilliseconds(IsUndecoded(exception) ? 1000 : 100), time).ConfigureAwait(false);
            }
            catch (Exception exception) when (IsUndecoded(exception))
            {
                // A gateway without this package cannot decode the call.
                throw new SiloUnavailableException(
                    $"No silo with stream provider '{name}' runs: this client reaches only silos without streams. "
                        + $"{(isSent() ? "The event may still be delivered" : "The event was not sent")}. Start the application.",
                    exception
                );
            }
    }

    private static bool IsUndecoded(Exception exception) => exception is TypeLoadException or { InnerException: TypeLoadException };
}
