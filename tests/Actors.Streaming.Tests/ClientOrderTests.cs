using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Orleans.Serialization;

namespace Actors.Streaming.Tests;

/// <summary>An Orleans client whose silo takes an event, and does not answer.</summary>
public sealed class ClientOrderTests : IDisposable
{
    private readonly ServiceProvider _services = new ServiceCollection().AddSerializer().BuildServiceProvider();
    private readonly Appender _silo = new();
    private readonly ClientAdapterFactory _client;

    public ClientOrderTests()
    {
        var grains = DispatchProxy.Create<IGrainFactory, OneGrain>();
        ((OneGrain)(object)grains).Grain = _silo;
        _client = new("events", "service", grains, _services.GetRequiredService<Serializer>(), _silo.Time);
    }

    public void Dispose() => _services.Dispose();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_failed_event_is_appended_once_before_the_later_events_of_its_stream()
    {
        await FailAsync("a");
        await FailAsync("a");
        await SendAsync("other");
        await Task.WhenAll(SendAsync("a"), SendAsync("a"));
        await SendAsync("a");

        // The second event has waited for the first, and was never sent.
        var failed = Assert.Single(_silo.Unanswered.Distinct());
        Assert.Equal((1, 5), (_silo.Appended.IndexOf(failed), _silo.Appended.Count));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_failed_event_that_can_no_longer_count_holds_up_nothing()
    {
        await FailAsync("a");
        _silo.Next = QueueLog.Window + 1;
        await SendAsync("a");
        Assert.DoesNotContain(Assert.Single(_silo.Appended), _silo.Unanswered);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Failed_events_of_ever_new_streams_do_not_accumulate()
    {
        for (var stream = 0; stream < FailedEvents.StreamsMax + 10; stream++)
            await FailAsync($"{stream}");
        Assert.Equal(FailedEvents.StreamsMax, _silo.Unanswered.Distinct().Count());
        await SendAsync("next");
        Assert.Equal(2, _silo.Appended.Count);
    }

    private Task SendAsync(string stream) => _client.QueueMessageBatchAsync(StreamId.Create("", stream), [1], null, null);

    private async Task FailAsync(string stream)
    {
        _silo.IsPaused = true;
        await Assert.ThrowsAsync<TimeoutException>(() => SendAsync(stream));
        _silo.IsPaused = false;
    }

    private sealed class Appender : IStreamAppender
    {
        public FakeTimeProvider Time { get; } = new();
        public List<Guid> Unanswered { get; } = [];
        public List<Guid> Appended { get; } = [];
        public bool IsPaused { get; set; }
        public long Next { get; set; }

        public Task<long> NextAsync(StreamId stream) => Task.FromResult(Next);

        public Task AppendAsync(StreamId stream, Guid id, long since, ReadOnlyMemory<byte> entry)
        {
            lock (Appended)
                (IsPaused ? Unanswered : Appended).Add(id);
            if (!IsPaused)
                return Task.CompletedTask;
            Time.Advance(TimeSpan.FromSeconds(30));
            return Task.FromException(new TimeoutException());
        }
    }

    public class OneGrain : DispatchProxy
    {
        public object? Grain { get; set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => Grain;
    }
}
