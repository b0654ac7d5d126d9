using System.Collections;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;
using static Actors.Streaming.Orleans10.Internals;

namespace Actors.Streaming.Orleans10;

/// <summary>A subscription as an Orleans client has it in memory. Orleans offers no public way to list them, or to register one again under
/// its id, so that the application's handle stays valid.</summary>
internal sealed class ClientSubscription
{
    private readonly IDictionary _handles;
    private readonly GuidId _id;
    private readonly object _handle;
    private readonly GrainId _consumer;
    private readonly IStreamPubSub _pubSub;

    private ClientSubscription(IDictionary handles, DictionaryEntry entry, GrainId consumer, IStreamPubSub pubSub)
    {
        (_handles, _id, _handle, _consumer, _pubSub) = (handles, (GuidId)entry.Key, entry.Value!, consumer, pubSub);
        Stream = Get(_handle, "streamImpl") is IAsyncStream stream ? new(stream.ProviderName, stream.StreamId) : default;
    }

    public Guid Id => _id.Guid;

    public QualifiedStreamId Stream { get; }

    /// <summary>The token that the subscriber tells an agent: that of its last batch, or the one that it has asked for.</summary>
    public StreamSequenceToken? Token => Handshake is { } handshake ? (StreamSequenceToken?)Get(handshake, "Token") : null;

    /// <summary>Whether it has asked for all events that are kept, and got none yet.</summary>
    public bool BeginsWithEarliest =>
        Handshake is { } handshake && Token is null && Get(handshake, "StartPosition") is StreamSubscriptionStartPosition.EarliestAvailable;

    private object? Handshake => Get(_handle, "expectedToken");

    /// <summary>The subscriptions of a client to the streams of a provider.</summary>
    /// <exception cref="MissingMemberException">This version of Orleans keeps them in another way.</exception>
    public static List<ClientSubscription> AllOf(IServiceProvider client, string provider)
    {
        var extensions = (IDictionary)Get(client.GetRequiredService<IGrainContextAccessor>().GrainContext, "_extensions")!;
        if (extensions[TypeOf("IStreamConsumerExtension")] is not (object extension, IAddressable reference))
            return [];
        var handles = (IDictionary)Get(extension, "allStreamObservers")!;
        var pubSub = ExplicitPubSubOf(client);
        var all = new List<ClientSubscription>();
        foreach (DictionaryEntry entry in handles)
            all.Add(new(handles, entry, reference.GetGrainId(), pubSub));
        return all.FindAll(subscription => subscription.Stream.ProviderName == provider);
    }

    /// <summary>Whether the application has it, but the silos do not.</summary>
    public async Task<bool> IsLostAsync(CancellationToken cancellationToken) =>
        !(await _pubSub.GetAllSubscriptions(Stream, _consumer, cancellationToken).ConfigureAwait(false)).Exists(known =>
            known.SubscriptionId == Id
        ) && _handles.Contains(_id);

    /// <summary>Registers it at the silos again.</summary>
    public async Task RegisterAsync(CancellationToken cancellationToken)
    {
        await _pubSub
            .RegisterConsumer(_id, Stream, _consumer, (string?)Get(_handle, "filterData"), cancellationToken)
            .ConfigureAwait(false);
        // The application may have unsubscribed meanwhile.
        if (!_handles.Contains(_id))
            await _pubSub.UnregisterConsumer(_id, Stream, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Replaces the <see cref="Token"/> that it has.</summary>
    public void ReplaceToken(StreamSequenceToken token) => TypeOf("StreamHandshakeToken").GetProperty("Token")!.SetValue(Handshake, token);

    /// <summary>Calls the subscriber's <c>OnErrorAsync</c>.</summary>
    public Task TellAsync(Exception exception) => (Task)_handle.GetType().GetMethod("ErrorInStream")!.Invoke(_handle, [exception])!;
}
