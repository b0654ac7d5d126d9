using Orleans.Providers.Streams.Common;
using Orleans.Streams;
using static Actors.Streaming.Tests.StreamCluster;

namespace Actors.Streaming.Tests;

/// <summary>What Orleans' own agent tells subscriptions that ask for events which are no longer kept.</summary>
[Collection<OnStreamCluster>]
public sealed class GapTests(StreamCluster cluster)
{
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(Brief)]
    [InlineData(BriefGrouped)]
    public async Task A_subscription_is_told_once_that_events_are_missing_and_goes_on(string provider)
    {
        var stream = cluster.NewStream(provider, ProbeGrain.Implicit);
        var key = stream.StreamId.GetKeyAsString();
        var first = await FillAsync(stream, 5);
        await cluster.DeliveredAsync(provider, first.TokenOf(4));
        var (single, batched, resumed) = (new Probe(), new Probe(), Probe.Of(key));
        await stream.SubscribeAsync((IAsyncObserver<int>)single, first.TokenOf(3));
        await stream.SubscribeAsync((IAsyncBatchObserver<int>)batched, new EventSequenceTokenV2(0));
        resumed.Checkpoint = first.TokenOf(1);
        await cluster.Grains.GetGrain<IProbeGrain>(key).LeaveAsync();
        await single.WaitForAsync(Probe.Gap);
        await stream.OnNextAsync(5);
        await Task.WhenAll(new[] { single, batched, resumed }.Select(probe => probe.WaitForAsync(5)));
        Assert.Equal([Probe.Gap, 5], single.Heard);
        Assert.Equal([Probe.Gap, 5], batched.Heard);
        Assert.Equal([0, 1, 2, 3, 4, Probe.Gap, 5], resumed.Heard);
        Assert.Contains("Retention", Assert.Single(single.Errors).Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscription_that_lacks_nothing_is_told_nothing()
    {
        var stream = cluster.NewStream(Brief, ProbeGrain.Implicit);
        var key = stream.StreamId.GetKeyAsString();
        var (first, resumed, earliest) = (await FillAsync(stream, 5), Probe.Of(key), new Probe());
        await resumed.WaitForAsync(4);
        for (var last = 4; last < 6; last++)
        {
            var other = await FillAsync(cluster.NewStream(Brief), 4);
            await cluster.DeliveredAsync(Brief, other.TokenOf(3));
            if (last == 4)
                await stream.SubscribeAsync((IAsyncObserver<int>)earliest, StreamSubscriptionStartPosition.EarliestAvailable);
            else
            {
                await cluster.StopAgentAsync(Brief);
                await cluster.StartAgentAsync(Brief);
            }
            resumed.Checkpoint = resumed.TokenOf(last);
            await cluster.Grains.GetGrain<IProbeGrain>(key).LeaveAsync();
            await stream.OnNextAsync(last + 1);
            await Task.WhenAll(resumed.WaitForAsync(last + 1), first.WaitForAsync(last + 1));
        }
        await earliest.WaitForAsync(6);
        Assert.Empty(first.Errors.Concat(resumed.Errors).Concat(earliest.Errors));
    }
}
