using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>A resent event has a new token, so each subscription that gets it counts it.</summary>
[Collection<OnSubscriptionSilo>]
public sealed class ResendTests(SubscriptionSilo silo)
{
    private const int Last = 99;

    private Type _refusal = typeof(NotYetException);

    private FailureLog Failures => (FailureLog)silo.Services.GetRequiredKeyedService<IStreamFailures>(SubscriptionSilo.Provider);

    [Theory(Timeout = Hang.AfterMs), InlineData(0), InlineData(1)]
    public async Task Only_the_subscription_that_has_failed_gets_the_event(int failing)
    {
        var (stream, probes) = await NewStreamAsync();
        var failure = await FailAsync(stream, probes[failing], 5);

        await Failures.SendAgainAsync(failure);

        Assert.Equal(["5", "5", "5"], await CountedAsync(stream, probes));
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(0), InlineData(1)]
    public async Task The_events_of_a_batch_that_the_subscriber_has_accepted_are_not_sent_again(int failing)
    {
        var (stream, probes) = await NewStreamAsync();
        var failure = await FailAsync(stream, probes[failing], 3, 4, 5, 6);

        await Failures.SendAgainAsync(failure);

        Assert.Equal(["3 4 5 6", "3 4 5 6", "3 4 5 6"], await CountedAsync(stream, probes));
        Assert.Equal([(5, 2), (6, 3)], failure.GetEvents<int>().Select(each => (each.Event, each.Token.EventIndex)));
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(typeof(NotYetException)), InlineData(typeof(InconsistentStateException))]
    public async Task A_client_tells_which_events_it_has_accepted(Type exception)
    {
        using var client = await silo.Cluster.ConnectAsync(client => client.AddWriteOnceStreams(SubscriptionSilo.Provider));
        var ((stream, _), probe) = (await silo.NewStreamAsync(), new Probe());
        var remote = StreamCluster.StreamOf<int>(client.Services, SubscriptionSilo.Provider, stream.StreamId);
        var handle = await remote.SubscribeAsync((IAsyncObserver<int>)probe);
        _refusal = exception;

        var failure = await FailAsync(stream, probe, 4, 5, 6);

        Assert.Equal([5, 6], failure.GetEvents<int>().Select(each => each.Event));
        Assert.StartsWith($"{exception.FullName}: ", failure.Exception, StringComparison.Ordinal);
        await handle.UnsubscribeAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_observer_of_batches_gets_the_whole_batch_again()
    {
        var ((stream, _), probe) = (await silo.NewStreamAsync(), new Probe());
        await stream.SubscribeAsync((IAsyncBatchObserver<int>)probe);

        var failure = await FailAsync(stream, probe, 4, 5, 6);

        Assert.Equal([4, 5, 6], failure.GetEvents<int>().Select(each => each.Event));
    }

    /// <summary>Implicit subscriptions do not wait for the storage of the others.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("System.IO.IOException: No database.", "")]
    [InlineData("System.TypeLoadException: No predicate.", "5")]
    public async Task After_a_failed_lookup_the_event_goes_to_those_that_were_not_found(string exception, string ofImplicit)
    {
        var (stream, probes) = await NewStreamAsync();
        await Failures.AddAsync(Guid.Empty, FiveOf(stream.StreamId), new(null, exception));

        await Failures.SendAgainAsync((await FindAsync(stream))!);

        Assert.Equal([ofImplicit, "5", "5"], await CountedAsync(stream, probes));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_dead_letter_stays_if_its_subscription_has_ended()
    {
        var ((stream, _), probe) = (await silo.NewStreamAsync(), new Probe());
        var handle = await stream.SubscribeAsync((IAsyncObserver<int>)probe);
        await stream.SubscribeAsync((IAsyncObserver<int>)new Probe());
        var failure = await FailAsync(stream, probe, 5);
        await handle.UnsubscribeAsync();

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => Failures.SendAgainAsync(failure));

        Assert.Contains("has ended", refusal.Message, StringComparison.Ordinal);
        Assert.NotNull(await FindAsync(stream));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_grain_that_has_subscribed_anew_gets_the_event()
    {
        var (key, healthy) = ($"{Guid.NewGuid():N}", new Probe());
        var stream = StreamCluster.StreamOf<int>(silo.Services, SubscriptionSilo.Provider, StreamId.Create("explicit", key));
        var grain = silo.Cluster.Grains("n1").GetGrain<IProbeGrain>(key);
        await stream.SubscribeAsync((IAsyncObserver<int>)healthy);
        await grain.SubscribeAsync(SubscriptionSilo.Provider, stream.StreamId, null);
        var failure = await FailAsync(stream, Probe.Of(key), 5);
        var agent = silo.AgentOf(stream);
        await agent.PubSub.UnregisterConsumer(GuidId.GetGuidId(failure.Subscription), agent.Qualified(stream.StreamId));
        await grain.SubscribeAsync(SubscriptionSilo.Provider, stream.StreamId, null);

        await Failures.SendAgainAsync(failure);

        Assert.Equal(["5", "5"], await CountedAsync(stream, [healthy, Probe.Of(key)]));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_dead_letter_stays_while_a_silo_of_the_last_release_could_deliver_it_to_others()
    {
        var stream = StreamCluster.StreamOf<int>(silo.Services, SubscriptionSilo.Earlier, StreamId.Create("explicit", "earlier"));
        var (failures, probe) = (StreamAdapterFactory.Of(silo.Services, SubscriptionSilo.Earlier).Failures, new Probe());
        var failing = await stream.SubscribeAsync((IAsyncObserver<int>)probe);
        var healthy = await stream.SubscribeAsync((IAsyncObserver<int>)new Probe());
        await failures.AddAsync(failing.HandleId, FiveOf(stream.StreamId));
        var failure = Assert.Single(await failures.ListAsync(default));

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => failures.SendAgainAsync(failure));
        Assert.Contains("after the upgrade", refusal.Message, StringComparison.Ordinal);

        await healthy.UnsubscribeAsync();
        await failures.SendAgainAsync(failure);
        await probe.ExpectAsync(5);
    }

    /// <summary>0.9 takes the trailer for a part of the events, and in a dead letter for a cause: three texts, a length, and 1.</summary>
    [Fact]
    public void The_addressee_does_not_disturb_the_last_release()
    {
        var (events, addressee) = (FiveOf(QueueAgent.A), Guid.NewGuid());
        var entry = events.For(addressee).Encode();
        var trailer = entry[events.Encode().Length..].ToArray();
        Assert.Equal([5], QueueAgent.Serializer.Deserialize<List<object>>(entry[^(events.Events.Length + trailer.Length)..])!);
        Assert.True(trailer is [0, 0, 0, .., var length, 0, 1] && length == trailer.Length - 3);
        Assert.Equal(addressee, EventBatch.Decode(QueueAgent.Serializer, entry, 0)!.Addressee);
    }

    private static EventBatch FiveOf(StreamId stream) =>
        EventBatch.Decode(QueueAgent.Serializer, EventBatch.Encode(QueueAgent.Serializer, stream, [5], null), 0)!;

    /// <summary>The numbers that each subscriber counts if it skips old tokens, as <see cref="Total"/> does.</summary>
    private static async Task<IEnumerable<string>> CountedAsync(IAsyncStream<int> stream, Probe[] probes)
    {
        await stream.OnNextAsync(Last);
        await Task.WhenAll(probes.Select(probe => probe.WaitForAsync(Last)));
        return probes.Select(probe => string.Join(' ', probe.Counted.Where(number => number is not (0 or Last))));
    }

    /// <summary>A stream with an implicit subscription and two explicit ones.</summary>
    private async Task<(IAsyncStream<int> Stream, Probe[] Probes)> NewStreamAsync()
    {
        var (stream, first) = await silo.NewStreamAsync();
        Probe[] probes = [first, new(), new()];
        foreach (var probe in probes[1..])
            await stream.SubscribeAsync((IAsyncObserver<int>)probe);
        return (stream, probes);
    }

    /// <summary>Sends a batch, whose 5 a subscriber refuses until there is a dead letter.</summary>
    private async Task<StreamFailure> FailAsync(IAsyncStream<int> stream, Probe probe, params int[] batch)
    {
        probe.Taking = number => number == 5 ? Task.FromException((Exception)Activator.CreateInstance(_refusal)!) : Task.CompletedTask;
        await stream.OnNextBatchAsync(batch);
        await Eventually.IsAsync("there is a dead letter", async () => await FindAsync(stream) is not null);
        probe.Taking = _ => Task.CompletedTask;
        return (await FindAsync(stream))!;
    }

    private async Task<StreamFailure?> FindAsync(IAsyncStream<int> stream) =>
        (await Failures.ListAsync(default)).SingleOrDefault(failure => failure.Stream == stream.StreamId);

    /// <summary>An application's own class, without a serializer.</summary>
    public sealed class NotYetException : Exception;
}
