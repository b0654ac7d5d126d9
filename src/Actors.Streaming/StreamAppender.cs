using Actors.Protocol.Log;
using Actors.Streaming.Orleans10;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>Appends the events of Orleans clients, in the silo that a client is connected to.</summary>
[Alias("actors.stream-appender")]
internal interface IStreamAppender : IGrainWithStringKey
{
    /// <summary>What an id of an entry needs: see <see cref="EntryId.Since"/>.</summary>
    [Alias("next")]
    Task<long> NextAsync(StreamId stream);

    /// <summary>Appends an entry, once for its id.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    [Alias("append")]
    Task AppendAsync(StreamId stream, Guid id, long since, [Immutable] ReadOnlyMemory<byte> entry);
}

/// <inheritdoc cref="IStreamAppender"/>
[StatelessWorker(1), Reentrant, GrainType(SiloProviders.Appender)]
internal sealed class StreamAppender(SiloProviders providers, IServiceProvider services) : Grain, IStreamAppender
{
    private StreamAdapterFactory Queues =>
        services.GetKeyedService<IQueueAdapterFactory>(this.GetPrimaryKeyString()) as StreamAdapterFactory
        ?? throw new InvalidOperationException(
            $"This silo has no stream provider '{this.GetPrimaryKeyString()}', only {string.Join(", ", providers.Names)}. Call "
                + "silo.AddWriteOnceStreams with this name."
        );

    public async Task<long> NextAsync(StreamId stream) => await (await Queues.FindLogAsync(stream)).NextAsync();

    public async Task AppendAsync(StreamId stream, Guid id, long since, ReadOnlyMemory<byte> entry) =>
        await (await Queues.FindLogAsync(stream)).AppendAsync(new EntryId(id, since), entry);
}
