using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Providers;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>Orleans tells a cursor of no delivery, so <see cref="EventCursor.MoveNext"/> infers deliveries from the order of the agent's
/// calls. An Orleans that reads ahead would move the checkpoint past undelivered events.</summary>
public sealed class CursorOrderTests
{
    private const string Provider = "recorded";
    private const int Events = 5;

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(1, "take 1; deliver 1; take 2; deliver 2; take 3; fail; handle 3; take 4; deliver 4; take 5; deliver 5; end")]
    [InlineData(2, "take 1; take 2; deliver 1 2; take 3; take 4; fail; handle 3; take 5; end; deliver 5; end")]
    public async Task The_agent_asks_for_more_only_after_a_delivery_or_its_handled_failure(int groupSize, string order)
    {
        var calls = new ConcurrentQueue<string>();
        await using var cluster = await TestClusters.DeployAsync(
            silo =>
                silo.AddMemoryGrainStorage(Provider)
                    .AddPersistentStreams(
                        Provider,
                        (services, name) =>
                            new Recorder(MemoryAdapterFactory<DefaultMemoryMessageBodySerializer>.Create(services, name), calls),
                        _ => { }
                    )
                    .Services.Configure<HashRingStreamQueueMapperOptions>(Provider, options => options.TotalQueueCount = 1)
                    .Configure<StreamPullingAgentOptions>(Provider, options =>
                        (options.BatchContainerBatchSize, options.MaxEventDeliveryTime) = (groupSize, TimeSpan.FromSeconds(1))
                    ),
            silos: 1
        );
        var stream = StreamCluster.StreamOf<int>(cluster.Services("n1"), Provider, StreamId.Create("explicit", "order"));
        await stream.SubscribeAsync(ReceiveAsync, _ => Task.CompletedTask);

        for (var number = 1; number <= Events; number++)
            await stream.OnNextAsync(number).WaitAsync(TestContext.Current.CancellationToken);

        var expected = order.Split("; ");
        await Eventually.IsAsync("the agent has made its calls", () => Task.FromResult(calls.Count >= expected.Length));
        Assert.Equal(expected, calls.Take(expected.Length));

        async Task ReceiveAsync(IList<SequentialItem<int>> events)
        {
            await Task.Yield();
            if (events[0].Item == 3)
                throw new InvalidOperationException("The subscriber refuses this event.");
            calls.Enqueue($"deliver {string.Join(' ', events.Select(each => each.Item))}");
        }
    }

    /// <summary>The cache of one stream, and its only cursor, which begins when all events have arrived.</summary>
    private sealed class Recorder(IQueueAdapterFactory queues, ConcurrentQueue<string> calls)
        : IQueueAdapterFactory,
            IQueueAdapterCache,
            IQueueCache,
            IQueueCacheCursor,
            IStreamFailureHandler
    {
        private readonly List<IBatchContainer> _events = [];
        private int _taken;

        public bool ShouldFaultSubsriptionOnError => false;

        public bool MoveNext()
        {
            if (_events.Count < Events)
                return false;
            var hasMore = _taken < Events;
            calls.Enqueue(hasMore ? $"take {++_taken}" : "end");
            return hasMore;
        }

        public IBatchContainer GetCurrent(out Exception? exception)
        {
            exception = null;
            return _events[_taken - 1];
        }

        public void RecordDeliveryFailure() => calls.Enqueue("fail");

        public async Task OnDeliveryFailure(GuidId subscription, string provider, StreamId stream, StreamSequenceToken? token)
        {
            await Task.Yield();
            calls.Enqueue($"handle {_events.FindIndex(each => each.SequenceToken.Equals(token)) + 1}");
        }

        public Task OnSubscriptionFailure(GuidId subscription, string provider, StreamId stream, StreamSequenceToken? token) =>
            Task.CompletedTask;

        public Task<IQueueAdapter> CreateAdapter() => queues.CreateAdapter(CancellationToken.None);

        public IStreamQueueMapper GetStreamQueueMapper() => queues.GetStreamQueueMapper();

        public IQueueAdapterCache GetQueueAdapterCache() => this;

        public Task<IStreamFailureHandler> GetDeliveryFailureHandler(QueueId queueId) => Task.FromResult<IStreamFailureHandler>(this);

        public IQueueCache CreateQueueCache(QueueId queueId) => this;

        public IQueueCacheCursor GetCacheCursor(StreamId streamId, StreamSequenceToken? token) => this;

        public void AddToCache(IList<IBatchContainer> messages) => _events.AddRange(messages);

        public bool TryPurgeFromCache(out IList<IBatchContainer> purgedItems)
        {
            purgedItems = [];
            return false;
        }

        public int GetMaxAddCount() => Events;

        public bool IsUnderPressure() => false;

        public void Refresh(StreamSequenceToken token) { }

        public void Dispose() { }
    }
}
