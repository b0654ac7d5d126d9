using Actors.Protocol.Declarations;
using Actors.Protocol.Log;
using Actors.Server.Sharing;
using Actors.Streaming.Orleans10;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using Orleans.Configuration;
using Orleans.Runtime.Placement;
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
/// <remarks>Its key is the provider. A client's gateway may lack that, or have it for another service. Then the call goes on to a silo that
/// has it, under a key that also names that silo: Orleans remembers where it has placed a key, and ignores hints from then on.</remarks>
[StatelessWorker(1), Reentrant, GrainType(ProviderProperties.Appender)]
internal sealed class StreamAppender : Grain, IStreamAppender
{
    /// <summary>The client's <c>ServiceId</c> in the request context. It may be that of no silo: Orleans does not compare them.</summary>
    public const string ServiceKey = "actors.service";

    private const char BeforeSilo = '\0';

    private readonly KnownSilos _silos;
    private readonly string _serviceId;

    /// <param name="streams">A service that only streams add: <c>StreamGrains</c> keeps this class off other silos by it.</param>
    /// <param name="silos">The other silos.</param>
    /// <param name="cluster">Names the service.</param>
    public StreamAppender(SubscriberClasses streams, KnownSilos silos, IOptions<ClusterOptions> cluster)
    {
        ArgumentNullException.ThrowIfNull(streams);
        (_silos, _serviceId) = (silos, cluster.Value.ServiceId);
    }

    private string Provider => field ??= this.GetPrimaryKeyString().Split(BeforeSilo)[0];

    private StreamAdapterFactory? Here => field ??= ServiceProvider.GetKeyedService<IQueueAdapterFactory>(Provider) as StreamAdapterFactory;

    // The client repeats its call after an exception of Orleans.
    private StreamAdapterFactory Queues =>
        Here
        ?? throw new OrleansException(
            $"This silo has no stream provider '{Provider}', and knows no silo with it. Call silo.AddWriteOnceStreams with this name."
        );

    public async Task<long> NextAsync(StreamId stream) =>
        await (FindOther()?.NextAsync(stream) ?? (await Queues.FindRoomAsync(stream)).SinceAsync());

    public async Task AppendAsync(StreamId stream, Guid id, long since, ReadOnlyMemory<byte> entry)
    {
        if (FindOther() is { } other)
            await other.AppendAsync(stream, id, since, entry);
        else
            await (await Queues.FindLogAsync(stream)).AppendAsync(new EntryId(id, since), entry);
    }

    /// <summary>The appender of a silo that suits the client better; null if there is none.</summary>
    private IStreamAppender? FindOther()
    {
        var wanted = RequestContext.Get(ServiceKey) as string ?? _serviceId;
        if ((Here is not null && wanted == _serviceId) || this.GetPrimaryKeyString() != Provider)
            return null;
        var having = _silos.Current.Silos.Where(silo => silo.Declaration?.Find(FeatureKinds.Streams, Provider) is not null).ToList();
        if (
            (having.Find(silo => silo.Declaration!.ServiceId == wanted) ?? (Here is null ? having.FirstOrDefault() : null)) is not { } other
        )
            return null;
        RequestContext.Set(IPlacementDirector.PlacementHintKey, other.Address);
        return GrainFactory.GetGrain<IStreamAppender>($"{Provider}{BeforeSilo}{other.Address}");
    }
}
