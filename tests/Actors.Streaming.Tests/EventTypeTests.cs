using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>A subscription gets the events of its type.</summary>
[Collection<OnStreamCluster>]
public sealed class EventTypeTests(StreamCluster cluster)
{
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(StreamCluster.Brief)]
    [InlineData(StreamCluster.BriefGrouped)]
    public async Task Events_of_other_types_delay_no_subscription(string provider)
    {
        var (stream, single, batched) = (cluster.NewStream(provider), new Probe(), new Probe());
        await stream.SubscribeAsync((IAsyncObserver<int>)single);
        await stream.SubscribeAsync((IAsyncBatchObserver<int>)batched);
        var untyped = StreamCluster.StreamOf<object>(cluster.Silos.Services("n1"), provider, stream.StreamId);
        await untyped.OnNextAsync("other");
        await untyped.OnNextBatchAsync([0, "other", 1L, 1]);
        await untyped.OnNextAsync(2);
        await single.ExpectAsync(0, 1, 2);
        await batched.ExpectAsync(0, 1, 2);
        Assert.Empty(single.Errors.Concat(batched.Errors));
    }

    [Fact]
    public void An_event_has_the_same_token_for_subscribers_of_all_types()
    {
        var events = BatchOf("text", new Animal(), 7, new Cat());
        Assert.Equal([0, 1, 2, 3], PlacesOf<object>(events));
        Assert.Equal([1, 3], PlacesOf<Animal>(events));
        Assert.Equal([3], PlacesOf<Cat>(events));
        Assert.Equal([0, 2], PlacesOf<IComparable>(events));
        Assert.Equal([3], events.From(2).SelectMany(PlacesOf<Animal>));
    }

    [Fact]
    public void Null_and_enums_reach_the_types_that_they_can_be_cast_to()
    {
        var events = BatchOf(null!, 1, DayOfWeek.Friday, 2L);
        Assert.Equal([0], PlacesOf<string>(events));
        Assert.Equal([0, 1], PlacesOf<int?>(events));
        Assert.Equal([1, 5], events.GetEvents<int>().Select(each => each.Item1));
        Assert.Equal([DayOfWeek.Monday, DayOfWeek.Friday], events.GetEvents<DayOfWeek>().Select(each => each.Item1));
    }

    [Fact]
    public void A_failure_hides_no_event_of_another_type() =>
        Assert.Throws<InvalidCastException>(() => new StreamFailure(0, Guid.Empty, default, BatchOf(1, "other")).GetEvents<int>().ToList());

    private static EventBatch BatchOf(params List<object> events) =>
        EventBatch.Decode(QueueAgent.Serializer, EventBatch.Encode(QueueAgent.Serializer, QueueAgent.A, events, null), 0)!;

    private static IEnumerable<int> PlacesOf<T>(EventBatch events) => events.GetEvents<T>().Select(each => each.Item2.EventIndex);

    [GenerateSerializer]
    public class Animal;

    [GenerateSerializer]
    public sealed class Cat : Animal;
}
