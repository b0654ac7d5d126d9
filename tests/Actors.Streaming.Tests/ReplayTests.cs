using Microsoft.Extensions.DependencyInjection;
using Orleans.Streaming.Diagnostics;
using Orleans.Streams;
using static Actors.Streaming.Tests.StreamCluster;

namespace Actors.Streaming.Tests;

/// <summary>Subscriptions that read events which count as delivered, with Orleans' own agent. No new event wakes their streams.</summary>
[Collection<OnStreamCluster>]
public sealed class ReplayTests(StreamCluster cluster)
{
    private const int Count = 12;

    private static readonly IEnumerable<int> All = Enumerable.Range(0, Count);

    private readonly TaskCompletionSource _goOn = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<Task> _held = [];

    /// <summary>The first agent has the events in memory, the later ones read the log.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(Kept)]
    [InlineData(KeptGrouped)]
    public async Task A_replay_goes_on_under_the_next_agent(string provider)
    {
        var stream = cluster.NewStream(provider);
        var first = await FillAsync(stream, Count);
        var (idle, leaving, batched, earliest, within) = (NewGrain(), NewGrain(), NewGrain(), NewGrain(), NewGrain());
        await idle.SubscribeAsync(provider, stream.StreamId, null);
        await cluster.DeliveredAsync(provider, first.TokenOf(Count - 1));
        Probe[] probes = [Held(new(), 5), Held(ProbeOf(leaving), 5), Held(ProbeOf(batched), 5), Held(ProbeOf(earliest), 5)];
        var withinBatch = Held(ProbeOf(within), 2);
        await leaving.SubscribeAsync(provider, stream.StreamId, first.TokenOf(0));
        await batched.SubscribeToBatchesAsync(provider, stream.StreamId, first.TokenOf(0));
        await earliest.SubscribeToEarliestAsync(provider, stream.StreamId);
        await within.SubscribeAsync(provider, stream.StreamId, first.TokenOf(1));
        await stream.SubscribeAsync((IAsyncObserver<int>)probes[0], first.TokenOf(0));

        await StopAmidAsync(provider);
        // Their next activations know no token.
        await Task.WhenAll(idle.LeaveAsync(), leaving.LeaveAsync());
        await cluster.StartAgentAsync(provider);

        foreach (var probe in probes)
            await probe.ExpectAsync(All);
        await withinBatch.ExpectAsync(All.Skip(1));
        await stream.OnNextAsync(Count);
        await ProbeOf(idle).ExpectAsync(Count);
        await first.ExpectAsync(All.Append(Count));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_implicit_subscription_that_resumes_earlier_goes_on_under_the_next_agent()
    {
        var stream = cluster.NewStream(Kept, ProbeGrain.Implicit);
        var grain = cluster.Grains.GetGrain<IProbeGrain>(stream.StreamId.GetKeyAsString());
        var (first, probe) = (await FillAsync(stream, Count), ProbeOf(grain));
        await cluster.DeliveredAsync(Kept, first.TokenOf(Count - 1));
        Held(probe, 5).Checkpoint = first.TokenOf(3);
        await grain.LeaveAsync();
        await stream.OnNextAsync(Count);

        await StopAmidAsync(Kept);
        await cluster.StartAgentAsync(Kept);

        await probe.WaitForAsync(Count);
        Assert.Equal(Enumerable.Range(4, Count - 3), probe.Heard.Skip(Count).Distinct());
    }

    /// <summary>The subscriber takes the event, but the agent gets no answer and asks again.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(Kept)]
    [InlineData(KeptGrouped)]
    public async Task A_replay_goes_on_after_deliveries_that_time_out_or_throw(string provider)
    {
        var stream = cluster.NewStream(provider);
        var first = await FillAsync(stream, Count);
        await cluster.DeliveredAsync(provider, first.TokenOf(Count - 1));
        var (probe, answers, refusals) = (new Probe(), new LostAnswer(), 0);
        probe.Taking = number =>
        {
            answers.IsDue |= number == 4 && !probe.Heard.Contains(4);
            return number == 8 && refusals++ == 0 ? throw new InvalidOperationException("Not yet.") : Task.CompletedTask;
        };
        using var client = await cluster.ConnectAsync(client => client.Services.AddSingleton<IIncomingGrainCallFilter>(answers));
        await StreamOf<int>(client.Services, provider, stream.StreamId).SubscribeAsync((IAsyncObserver<int>)probe, first.TokenOf(0));
        await probe.ExpectAsync(All);
        Assert.True(answers.WasLost);
        await client.StopAsync();
    }

    private IProbeGrain NewGrain() => cluster.Grains.GetGrain<IProbeGrain>($"{Guid.NewGuid():N}");

    private static Probe ProbeOf(IProbeGrain grain) => Probe.Of(grain.GetPrimaryKeyString());

    /// <summary>Has a probe wait at an event until the agent stops.</summary>
    private Probe Held(Probe probe, int at)
    {
        var held = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _held.Add(held.Task);
        probe.Taking = number => number == at && held.TrySetResult() ? _goOn.Task : Task.CompletedTask;
        return probe;
    }

    /// <summary>Stops the agent while each probe takes the event at which it is held.</summary>
    private async Task StopAmidAsync(string provider)
    {
        await Task.WhenAll(_held);
        using var stops = StreamingEvents.AllEvents.Subscribe(new AgentStop(provider, _goOn));
        await cluster.StopAgentAsync(provider);
    }

    private sealed class AgentStop(string provider, TaskCompletionSource stopped) : IObserver<StreamingEvents.StreamingEvent>
    {
        public void OnNext(StreamingEvents.StreamingEvent value)
        {
            if (value is StreamingEvents.PullingAgentStopped && value.StreamProvider == provider)
                stopped.TrySetResult();
        }

        public void OnCompleted() { }

        public void OnError(Exception error) { }
    }

    private sealed class LostAnswer : IIncomingGrainCallFilter
    {
        public bool IsDue { get; set; }

        public bool WasLost { get; private set; }

        public async Task Invoke(IIncomingGrainCallContext context)
        {
            await context.Invoke();
            if (!IsDue)
                return;
            (IsDue, WasLost) = (false, true);
            throw new TimeoutException("The answer was lost.");
        }
    }
}
