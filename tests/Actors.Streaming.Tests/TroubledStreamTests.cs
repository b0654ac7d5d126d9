using System.Diagnostics.Metrics;
using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;
using static Actors.Streaming.Tests.StreamCluster;

namespace Actors.Streaming.Tests;

/// <summary>One stream never holds another. All have the same queue, and each trouble lasts until the other streams have their
/// events.</summary>
[Collection(typeof(OnStreamCluster))]
public sealed class TroubledStreamTests(StreamCluster cluster)
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_key_that_a_class_cannot_have_holds_only_that_class()
    {
        var (stream, other) = NewStream(Numbered.Space);
        await stream.OnNextAsync(0);
        await OthersGoOnAsync();
        await other.ExpectAsync(0);
        await DelayedAsync(stream, "The class 'numbered' subscribes to the stream, but has no grain for its key.");
        await Eventually.IsAsync("the gauge shows the lag", () => Task.FromResult(MeasureLag() > 0));
        var figures = cluster.Silos.Services("n1").GetRequiredService<Server.Diagnostics.ISiloFigures>();
        await Eventually.IsAsync("the dashboard's figures have the lag", async () =>
            (await figures.AskAsync(default)).Any(silo => silo.Figures?.StreamLag > TimeSpan.Zero)
        );

        await cluster.StopAgentAsync(Patient);
        await cluster.StartAgentAsync(Patient);
        await OthersGoOnAsync();
        await DelayedAsync(stream, "has no grain for its key");
        var factory = (StreamAdapterFactory)cluster.Silos.Services("n1").GetRequiredKeyedService<IQueueAdapterFactory>(Patient);
        var stored = await QueueAgent.StoredProgressAsync(cluster.Silos.Registers("n1"), (await factory.FindLogAsync(default)).Name);
        Assert.InRange(stored.Delivered, 0, other.TokenOf(0).SequenceNumber);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscriber_that_cannot_be_activated_gets_all_events_later()
    {
        var (stream, probe) = NewStream();
        probe.Activating = () => throw new InvalidOperationException("No database.");
        await SendAsync(stream, 0, 3);
        await OthersGoOnAsync();
        await cluster.StopAgentAsync(Patient);
        await SendAsync(stream, 3, 6);
        await cluster.StartAgentAsync(Patient);
        await OthersGoOnAsync();
        await DelayedAsync(stream, $"Subscriber probe/{stream.StreamId.GetKeyAsString()} fails with");
        probe.Activating = () => { };
        await probe.ExpectAsync(Enumerable.Range(0, 6));
        await StreamProblem.WaitUntilOverAsync(cluster.Silos, ProblemNames.StreamDelayed, $"{Patient}/{stream.StreamId}");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscriber_that_is_busy_at_its_first_event_holds_no_other_subscriber()
    {
        var ((stream, probe), other) = (NewStream(), new Probe());
        await cluster.Grains.GetGrain<IProbeGrain>(stream.StreamId.GetKeyAsString()).KeepBusyAsync();
        await probe.WaitForAsync(ProbeGrain.Busy);
        await stream.SubscribeAsync((IAsyncObserver<int>)other);
        await SendAsync(stream, 0, 3);
        await OthersGoOnAsync();
        await other.ExpectAsync(0, 1, 2);
        probe.Released.SetResult();
        await probe.ExpectAsync(ProbeGrain.Busy, 0, 1, 2);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_slow_subscriber_may_be_further_behind_than_memory_reaches()
    {
        var (stream, probe) = NewStream();
        probe.Taking = _ => Task.WhenAny(probe.Released.Task, Task.Delay(TimeSpan.FromSeconds(20)));
        RequestContext.Set("ballast", new byte[50_000]);
        await SendAsync(stream, 0, 50);
        RequestContext.Clear();
        await OthersGoOnAsync();
        probe.Released.SetResult();
        await probe.ExpectAsync(Enumerable.Range(0, 50));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscription_too_many_is_refused_and_the_stream_goes_on()
    {
        var (stream, taken) = (cluster.NewStream(Patient), new List<Probe>());
        var refusal = await Assert.ThrowsAnyAsync<Exception>(async () =>
        {
            while (true)
            {
                var key = $"{Guid.NewGuid():N}";
                await cluster.Grains.GetGrain<IProbeGrain>(key).SubscribeAsync(Patient, stream.StreamId, null);
                taken.Add(Probe.Of(key));
            }
        });
        Assert.Contains($"The stream has {taken.Count} subscriptions", $"{refusal}", StringComparison.Ordinal);
        Assert.NotEmpty(taken);
        await SendAsync(stream, 0, 2);
        await OthersGoOnAsync();
        await Task.WhenAll(taken.Select(probe => probe.ExpectAsync(0, 1)));
    }

    private static async Task SendAsync(IAsyncStream<int> stream, int from, int to)
    {
        for (var number = from; number < to; number++)
            await stream.OnNextAsync(number);
    }

    private static double MeasureLag()
    {
        var lag = 0.0;
        using var listener = new MeterListener();
        listener.InstrumentPublished = static (instrument, listener) =>
        {
            if (instrument.Name == "write_once.stream.lag")
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<double>(
            (_, value, tags, _) => lag += tags.ToArray().Contains(new("write_once.stream.provider", Patient)) ? value : 0
        );
        listener.Start();
        listener.RecordObservableInstruments();
        return lag;
    }

    private (IAsyncStream<int> Stream, Probe Probe) NewStream(string space = ProbeGrain.Implicit)
    {
        var stream = cluster.NewStream(Patient, space);
        return (stream, Probe.Of(stream.StreamId.GetKeyAsString()));
    }

    /// <summary>The second event needs another read of the queue.</summary>
    private async Task OthersGoOnAsync()
    {
        var (stream, probe) = NewStream();
        for (var number = 0; number < 2; number++)
        {
            await stream.OnNextAsync(number);
            await probe.WaitForAsync(number);
        }
    }

    private Task DelayedAsync(IAsyncStream<int> stream, string detail) =>
        StreamProblem.FindAsync(cluster.Silos, ProblemNames.StreamDelayed, $"{Patient}/{stream.StreamId}", detail);
}
