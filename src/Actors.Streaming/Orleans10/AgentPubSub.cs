using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// What an agent asks for the subscriptions of a stream, during one run. Orleans' agent reads nothing more from its queue until it has
/// the answer and each subscriber in it has said where to begin. So it is told at once that there are none. The search goes on beside it,
/// and adds each subscription as if it were new: for these, the agent does not wait. Their events wait meanwhile.
/// </summary>
/// <remarks>All of it runs in the turns of the agent.</remarks>
internal sealed partial class AgentPubSub : IStreamPubSub
{
    /// <summary>A backlog may have more new streams than the cluster can look up at once.</summary>
    private const int SearchesMax = 256;

    /// <summary>A search that takes longer no longer counts as under way, and an agent that ends does not wait for longer.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMilliseconds(500);

    private readonly PullingAgent _agent;
    private readonly EventCache _cache;
    private readonly IStreamPubSub? _explicit;
    private readonly ImplicitSubscribers? _implicit;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly TaskScheduler _turns = TaskScheduler.Current;

    /// <summary>Streams that fail again and again do not take the turns of new ones.</summary>
    private readonly SemaphoreSlim _firstAttempts = new(SearchesMax),
        _laterAttempts = new(SearchesMax);

    public AgentPubSub(PullingAgent agent, IServiceProvider services, [OwnClock] TimeProvider time, ILogger<AgentPubSub> logger)
    {
        (_agent, _cache, _time, _logger) = (agent, agent.Cache, time, logger);
        Departures = new(agent, time);
        Begin(() => Departures.RunAsync(_cache.Ended));
        var type = services.GetOptionsByName<StreamPubSubOptions>(agent.Provider).PubSubType;
        _explicit = type switch
        {
            StreamPubSubType.ExplicitGrainBasedOnly => agent.PubSub,
            StreamPubSubType.ExplicitGrainBasedAndImplicit => (IStreamPubSub)Internals.Get(agent.PubSub, "explicitPubSub")!,
            _ => null,
        };
        if (type == StreamPubSubType.ExplicitGrainBasedOnly)
            return;
        _implicit = new(services);
        Begin(() => FollowClassesAsync(services.GetRequiredService<IClusterManifestProvider>()));

        void Begin(Func<Task> loop) =>
            _ = RestartingLoop.RunAsync(loop, logger.RestartsOf($"subscriptions of {agent.Provider}"), _cache.Ended, keepsScheduler: true);
    }

    public Departures Departures { get; }

    private QueueSubscriptions Subscriptions => _cache.Subscriptions;

    public Task<ISet<PubSubSubscriptionState>> RegisterProducer(QualifiedStreamId streamId, GrainId streamProducer)
    {
        SearchAsync(streamId, Subscriptions.OnRegistering(streamId)).Ignore();
        return Task.FromResult<ISet<PubSubSubscriptionState>>(new HashSet<PubSubSubscriptionState>());
    }

    /// <summary>Has the agent read the list of a stream again, if it knows the stream. Call it from any thread.</summary>
    /// <returns>Completes when the stream's next events wait for the subscriptions that it will find.</returns>
    public Task CheckAsync(QualifiedStreamId stream)
    {
        return Task.Factory.StartNew(Check, default, default, _turns);

        void Check()
        {
            if (_agent.Knows(stream) && Subscriptions.OnDoubted(stream) is { } ticket)
                SearchAsync(stream, ticket).Ignore();
        }
    }

    /// <summary>Until the agent has ended, its silo takes no other queue, and does not stop.</summary>
    public async Task UnregisterProducer(QualifiedStreamId streamId, GrainId streamProducer) =>
        await Departures.LeaveAsync(streamId).WaitAsync(AnswerTimeout, _time).ConfigureAwait(Quietly);

    /// <summary>The agent has found no route to a client. It stops delivering to it, whether this succeeds or not.</summary>
    public async Task UnregisterConsumer(GuidId subscriptionId, QualifiedStreamId streamId)
    {
        try
        {
            await _agent.PubSub.UnregisterConsumer(subscriptionId, streamId).WaitAsync(_cache.Ended).ConfigureAwait(true);
        }
        catch (Exception)
        {
            AskAgainAsync(subscriptionId.Guid, streamId).Ignore();
            throw;
        }
        Remove(streamId, subscriptionId.Guid);
    }

    public Task<bool> FaultSubscription(QualifiedStreamId streamId, GuidId subscriptionId) =>
        _agent.PubSub.FaultSubscription(streamId, subscriptionId);

    public Task RegisterConsumer(GuidId subscriptionId, QualifiedStreamId streamId, GrainId streamConsumer, string? filterData) =>
        _agent.PubSub.RegisterConsumer(subscriptionId, streamId, streamConsumer, filterData);

    public Task<int> ProducerCount(QualifiedStreamId streamId) => _agent.PubSub.ProducerCount(streamId);

    public Task<int> ConsumerCount(QualifiedStreamId streamId) => _agent.PubSub.ConsumerCount(streamId);

    public Task<List<StreamSubscription>> GetAllSubscriptions(QualifiedStreamId streamId, GrainId streamConsumer = default) =>
        _agent.PubSub.GetAllSubscriptions(streamId, streamConsumer);

    public GuidId CreateSubscriptionId(QualifiedStreamId streamId, GrainId streamConsumer) =>
        _agent.PubSub.CreateSubscriptionId(streamId, streamConsumer);

    private static ConfigureAwaitOptions Quietly =>
        ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing;

    /// <summary>Implicit subscriptions do not wait for the storage of the others.</summary>
    private async Task SearchAsync(QualifiedStreamId stream, long ticket)
    {
        for (var gate = _firstAttempts; Subscriptions.IsCurrent(stream, ticket); gate = _laterAttempts)
            try
            {
                var found = _implicit?.Of(stream) ?? [];
                Add(stream, found);
                var had = Subscriptions.OnAsking(stream);
                var stored = _explicit is null ? [] : await RegisterAsync(stream, _explicit, gate).ConfigureAwait(true);
                if (!Subscriptions.IsCurrent(stream, ticket))
                    return;
                Add(stream, stored);
                var all = found.Concat(stored).Select(static each => each.Id).ToHashSet();
                var isComplete = Subscriptions.OnRegistered(stream, all);
                foreach (var ended in had.Except(all))
                    Remove(stream, ended);
                if (isComplete)
                    return;
            }
            catch (Exception exception) when (Subscriptions.IsCurrent(stream, ticket))
            {
                LogNotRegistered(stream, exception);
                var pause = _agent.Backoff.Next(Subscriptions.OnNotRegistered(stream, exception) - 1);
                await Task.Delay(pause, _time, _cache.Ended).ConfigureAwait(Quietly | ConfigureAwaitOptions.ForceYielding);
            }
    }

    private async Task<List<FoundSubscription>> RegisterAsync(QualifiedStreamId stream, IStreamPubSub store, SemaphoreSlim gate)
    {
        if (_agent.Leaving.TryGetValue(stream, out var leaving))
            await leaving.ConfigureAwait(Quietly);
        await gate.WaitAsync(_cache.Ended).ConfigureAwait(true);
        var call = Call();
        await ((Task)call).WaitAsync(AnswerTimeout, _time).ConfigureAwait(Quietly);
        gate.Release();
        await ((Task)call).ConfigureAwait(Quietly);
        Departures.OnListed(stream);
        // Streams whose names differ only in the place of a slash share their list.
        return
        [
            .. from known in await call.ConfigureAwait(true)
            where known.Stream == stream
            select new FoundSubscription(known.SubscriptionId.Guid, known.Consumer, known.FilterData),
        ];

        async Task<ISet<PubSubSubscriptionState>> Call() => await store.RegisterProducer(stream, _agent.Id).ConfigureAwait(true);
    }

    private void Add(QualifiedStreamId stream, List<FoundSubscription> found)
    {
        foreach (var each in found.Count == 0 ? [] : Subscriptions.OnFound(stream, found))
            if (each.Problem is null)
                _agent.AddSubscriber(stream, each);
            else
                LogImpossible(stream, each.Subscriber.Type, each.Problem);
    }

    private void Remove(StreamId stream, Guid subscription)
    {
        if (Subscriptions.SubscriberOf(stream, subscription) is not null)
            _agent.RemoveSubscriber(stream, GuidId.GetGuidId(subscription));
    }

    /// <summary>The client may be back by then. Otherwise the agent tries once more to remove it.</summary>
    private async Task AskAgainAsync(Guid subscription, StreamId stream)
    {
        await Task.Delay(_agent.Backoff.Next(2), _time, _cache.Ended).ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (Subscriptions.SubscriberOf(stream, subscription) is { } subscriber)
            _agent.AddSubscriber(stream, new(subscription, subscriber));
    }

    /// <summary>A silo may bring a class that subscribes to streams which the agent knows already.</summary>
    private async Task FollowClassesAsync(IClusterManifestProvider manifests)
    {
        HashSet<GrainType> before = [];
        await foreach (var manifest in manifests.Updates.WithCancellation(_cache.Ended).ConfigureAwait(true))
        {
            HashSet<GrainType> classes = [.. manifest.AllGrainManifests.SelectMany(static silo => silo.Grains.Keys)];
            if (!classes.IsSubsetOf(before))
                foreach (var stream in Subscriptions.Streams.Select(_agent.Qualified))
                    try
                    {
                        Add(stream, _implicit!.Of(stream));
                    }
                    catch (Exception exception)
                    {
                        LogNotRegistered(stream, exception);
                    }
            before = classes;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream {Stream}: its subscriptions could not be looked up. Its events wait; other streams go on."
    )]
    private partial void LogNotRegistered(QualifiedStreamId stream, Exception exception);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Stream {Stream}: the class '{Class}' subscribes to it, but has no grain for its key. Its events are dead-lettered. "
            + "Correct the key at the producer, or the class."
    )]
    private partial void LogImpossible(QualifiedStreamId stream, GrainType @class, Exception exception);
}
