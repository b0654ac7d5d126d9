using System.Collections.Concurrent;
using System.Text;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Server.Sharing;
using Actors.Server.Streaming;
using Actors.Server.Timelines;
using Actors.Streaming.Agents;
using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Providers;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>The queues of a stream provider, as a silo uses them: each is a log in the registers of the silos.</summary>
internal sealed class StreamAdapterFactory : IQueueAdapterFactory, IQueueAdapter, IQueueAdapterCache, IControllable, IAsyncDisposable
{
    /// <summary>Has the agents ask for the subscriptions of some streams. Orleans passes commands from 20,000 on to a factory.</summary>
    public const int WakeCommand = 20_000;

    private readonly IServiceProvider _services;
    private readonly WriteOnceStreamOptions _options;
    private readonly TimeProvider _time;
    private readonly Serializer _serializer;
    private readonly HashRingBasedStreamQueueMapper _mapper;
    private readonly SubscriptionWatch _subscriptions;
    private readonly Lazy<FailureLog> _failures;
    private readonly ConcurrentDictionary<string, QueueLog> _logs = new();
    private readonly ConcurrentDictionary<QueueId, StreamQueue> _delivered = new();
    private readonly ConcurrentDictionary<QueueId, PullingAgent> _agents = new();
    private volatile bool _hasQueues;

    public StreamAdapterFactory(IServiceProvider services, string name)
    {
        (_services, Name) = (services, name);
        _options = services.GetRequiredService<IOptionsMonitor<WriteOnceStreamOptions>>().Get(name);
        _time = services.OwnClock();
        _serializer = services.GetRequiredService<Serializer>();
        _mapper = new HashRingBasedStreamQueueMapper(new HashRingStreamQueueMapperOptions { TotalQueueCount = _options.Queues }, name);
        _subscriptions = new SubscriptionWatch(name, services.GetRequiredService<ILocalSiloDetails>().SiloAddress, SubscriptionsOf);
        _failures = new(() =>
            new FailureLog(Name, LogOf("failures"), () => Limits().FailuresMax, _serializer, _time, SendAgainAsync)
            {
                FindAddressee = new Addressees(name, services).FindAsync,
            }
        );
    }

    public string Name { get; }

    /// <summary>What subscriptions did not take.</summary>
    public FailureLog Failures => _failures.Value;

    /// <summary>The number of each queue, and what delivers it here; null if nothing does.</summary>
    public IEnumerable<(uint Number, StreamQueue? Here)> Queues =>
        _mapper
            .GetAllQueues()
            .Select(id => (id.GetNumericId(), _delivered.GetValueOrDefault(id) is { IsRunning: true } here ? here : null));

    public bool IsRewindable => true;

    public StreamProviderDirection Direction => StreamProviderDirection.ReadWrite;

    [Obsolete("Orleans calls the other overload.")]
    public Task<IQueueAdapter> CreateAdapter() => CreateAdapter(CancellationToken.None);

    public Task<IQueueAdapter> CreateAdapter(CancellationToken cancellationToken)
    {
        _subscriptions.Start();
        return Task.FromResult<IQueueAdapter>(this);
    }

    /// <summary>The first silo decides the number of queues. With another number, events would wait in queues that no silo
    /// delivers.</summary>
    /// <exception cref="OrleansConfigurationException">The provider has another number of queues.</exception>
    /// <exception cref="RegisterException">The number is unknown.</exception>
    public async Task CheckQueuesAsync(CancellationToken cancellationToken)
    {
        if (_hasQueues)
            return;
        var own = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes($"{_options.Queues}"), "text/plain"));
        var queues = SlotsOf("queues");
        var winner = await queues.DecideAsync(0, own, cancellationToken).ConfigureAwait(false);
        if (!winner.Value.Equals(own.Value))
            throw new OrleansConfigurationException(
                $"Stream provider '{Name}' has {Encoding.UTF8.GetString(winner.Value.Bytes.Span)} queues permanently; this silo is "
                    + $"configured for {_options.Queues}. Set {nameof(WriteOnceStreamOptions.Queues)} to the former number, "
                    + "or use a provider with another name."
            );
        _hasQueues = true;
    }

    public IQueueAdapterCache GetQueueAdapterCache() => this;

    public IStreamQueueMapper GetStreamQueueMapper() => _mapper;

    public Task<IStreamFailureHandler> GetDeliveryFailureHandler(QueueId queueId) =>
        Task.FromResult<IStreamFailureHandler>(
            new FailureHandler(_failures.Value, () => _delivered[queueId].Cache, _services.GetRequiredService<ILogger<FailureHandler>>())
        );

    public async Task<object?> ExecuteCommand(int command, object? arg)
    {
        switch (command, arg)
        {
            case (WakeCommand, StreamId[] streams):
                foreach (var stream in streams)
                    SubscriptionsOf(stream)?.Wake(stream);
                return null;
            case (ListCalls.CheckCommand, StreamId stream):
                await (AgentOf(stream)?.Lookups.CheckAsync(new(Name, stream)) ?? Task.CompletedTask).ConfigureAwait(false);
                return null;
            default:
                throw new NotSupportedException($"Stream provider '{Name}' has no command {command}.");
        }
    }

    /// <summary>The events get their tokens from the log: that of the producer does not count.</summary>
    public Task QueueMessageBatchAsync<T>(
        StreamId streamId,
        IEnumerable<T> events,
        StreamSequenceToken? token,
        Dictionary<string, object>? requestContext
    ) => StreamProducer.SendAsync(_serializer, streamId, events, requestContext, entry => AppendAsync(streamId, entry));

    /// <summary>The log of a stream's queue, for producers. A silo with another number of queues does not start, but its grains run for a
    /// moment. No silo would deliver what they send.</summary>
    public async Task<QueueLog> FindLogAsync(StreamId stream)
    {
        await CheckQueuesAsync(CancellationToken.None).ConfigureAwait(false);
        return LogOf(_mapper.GetQueueForStream(stream));
    }

    /// <summary>The same, for an entry that was never sent. One whose outcome is unknown must not be refused.</summary>
    /// <exception cref="NoQuorumException">The disks are almost full.</exception>
    public async Task<QueueLog> FindRoomAsync(StreamId stream)
    {
        await ClusterRoom.RequireAsync(Registers).ConfigureAwait(false);
        return await FindLogAsync(stream).ConfigureAwait(false);
    }

    /// <summary>That of a provider of this silo.</summary>
    public static StreamAdapterFactory Of(IServiceProvider services, object? provider) =>
        (StreamAdapterFactory)services.GetRequiredKeyedService<IQueueAdapterFactory>(provider);

    /// <summary>The agent that delivers a stream on this silo; null if none does.</summary>
    public PullingAgent? AgentOf(StreamId stream) =>
        _agents.GetValueOrDefault(_mapper.GetQueueForStream(stream)) is { Cache.Ended.IsCancellationRequested: false } agent ? agent : null;

    public LogSlots SlotsOf(string name) => new(Registers, $"{Prefix}/{name}");

    /// <summary>Appends an entry of a stream to its queue, once for its id.</summary>
    public async Task SendAgainAsync(StreamId stream, Guid id, ReadOnlyMemory<byte> entry)
    {
        var log = await FindLogAsync(stream).ConfigureAwait(false);
        await log.AppendAsync(new EntryId(id, await log.SinceAsync().ConfigureAwait(false)), entry).ConfigureAwait(false);
    }

    private async Task AppendAsync(StreamId stream, ReadOnlyMemory<byte> entry) =>
        await (await FindRoomAsync(stream).ConfigureAwait(false)).AppendAsync(entry).ConfigureAwait(false);

    private QueueSubscriptions? SubscriptionsOf(StreamId stream) =>
        _delivered.GetValueOrDefault(_mapper.GetQueueForStream(stream))?.Cache.Subscriptions;

    private QueueLog LogOf(QueueId queue) => LogOf($"{queue.GetNumericId()}");

    /// <summary>Orleans calls it before <see cref="CreateReceiver"/>, each time that an agent begins.</summary>
    public IQueueCache CreateQueueCache(QueueId queueId)
    {
        var log = LogOf(queueId);
        var agents = _services.GetRequiredService<IOptionsMonitor<StreamPullingAgentOptions>>().Get(Name);
        var cache = new EventCache(_options.CacheBytes, agents.BatchContainerBatchSize, _time);
        var logger = _services.GetRequiredService<ILogger<StreamQueue>>();
        var progress = new ProgressLog(new LogSlots(Registers, $"{log.Name}/progress"));
        var membership = _services.GetRequiredService<IClusterMembershipService>();
        var guard = new CrashGuard(
            progress,
            _services.GetRequiredService<ILocalSiloDetails>().SiloAddress,
            silo => membership.CurrentSnapshot.GetSiloStatus(silo) is SiloStatus.Dead or SiloStatus.None,
            _time
        );
        var recorder = new ProgressRecorder(
            log,
            progress,
            guard,
            new LastEventsLog(new LogSlots(Registers, $"{log.Name}/last"), log, _serializer),
            cache,
            Limits,
            _time,
            logger
        );
        var overdue = new OverdueEvents(log, cache, Failures, agents.MaxEventDeliveryTime, _serializer, _time, logger);
        _delivered[queueId] = new StreamQueue(log, recorder, guard, cache, overdue, _serializer, _time, logger)
        {
            Drill = _services.GetService<DrillGate>(),
            Erasure = new(IStreamErasure.EventsOf(Name), log, progress, recorder, () => Limits().Retention, _time),
        };
        var agent = _agents[queueId] = PullingAgent.TakeOver(_services, Name, cache, guard, Failures);
        if (queueId == _mapper.GetAllQueues().First())
        {
            var dead = ActivatorUtilities.CreateInstance<DeadAgents>(_services, agent);
            _ = RestartingLoop.RunAsync(() => dead.RunAsync(cache.Ended), logger.RestartsOf($"dead agents of {Name}"), cache.Ended);
        }
        return cache;
    }

    public IQueueAdapterReceiver CreateReceiver(QueueId queueId) => _delivered[queueId];

    public async ValueTask DisposeAsync()
    {
        _subscriptions.Dispose();
        foreach (var log in _logs.Values)
            await log.DisposeAsync().ConfigureAwait(false);
    }

    // The registers need the silo, which needs this provider, so they are looked up when they are needed.
    private IRegisters Registers => _services.GetRequiredService<IRegisters>();

    private string ServiceId => _services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId;

    private string Prefix => RestoreHistory.Queues + $"{Uri.EscapeDataString(ServiceId)}/{Uri.EscapeDataString(Name)}";

    private WriteOnceStreamOptions Limits() =>
        StreamFeature.LimitsOf(_options, _services.GetRequiredService<KnownSilos>().Current, ServiceId, Name);

    private QueueLog LogOf(string name) =>
        _logs.GetOrAdd(name, name => new QueueLog(
            Registers,
            $"{Prefix}/{name}",
            _services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.CallTime,
            _time
        ));
}
