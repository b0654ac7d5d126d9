using System.Diagnostics;
using Actors.Server.Handover;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Placement;

namespace Actors.Server.Tests;

public sealed class CallHandoverTests
{
    private const int Grains = 20;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Calls_go_elsewhere_before_a_silo_that_stops_rejects_them()
    {
        await using var cluster = await TestClusters.DeployAsync(silo =>
            silo.AddWriteOnceGrainDirectory(BusyGrain.Directory)
                .Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>, HeldStop>()
                .PostConfigure<CallHandover.Times>(times => times.Forwarding = new CallHandover.Times().Forwarding)
        );
        var (factory, stopping) = (cluster.Grains("n1"), cluster.Silo("n3"));
        var keys = Enumerable.Range(0, Grains).Select(_ => $"{Guid.NewGuid()}").ToList();
        Func<Task<SiloAddress>>[] calls =
        [
            .. keys.Select(key => (Func<Task<SiloAddress>>)factory.GetGrain<IPlainGrain>(key).CallAsync),
            .. keys.Select(key => (Func<Task<SiloAddress>>)factory.GetGrain<IBusyGrain>(key).CallAsync),
        ];
        RequestContext.Set(IPlacementDirector.PlacementHintKey, stopping.SiloAddress);
        Assert.All(await CallAllAsync(), silo => Assert.Equal(stopping.SiloAddress, silo));
        RequestContext.Clear();

        var held = stopping.ServiceProvider.GetServices<ILifecycleParticipant<ISiloLifecycle>>().OfType<HeldStop>().Single();
        held.IsArmed = true;
        var stop = cluster.StopSiloAsync(stopping);
        try
        {
            var forwarded = await held.Rejects.Task;
            Assert.DoesNotContain(stopping.SiloAddress, await CallAllAsync());
            Assert.True(forwarded > TimeSpan.FromSeconds(0.45), $"Calls under way had {forwarded} to end.");
        }
        finally
        {
            held.Released.SetResult();
            await stop;
            await cluster.KillAllAsync();
        }

        Task<SiloAddress[]> CallAllAsync() => Task.WhenAll(calls.Select(call => call()));
    }

    /// <summary>Holds a stop where the silo rejects all calls, and the others do not know yet that it is dead.</summary>
    private sealed class HeldStop : ILifecycleParticipant<ISiloLifecycle>
    {
        private long _deactivating;

        public bool IsArmed { get; set; }

        /// <summary>Completes with the time since the grains began to deactivate.</summary>
        public TaskCompletionSource<TimeSpan> Rejects { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Participate(ISiloLifecycle lifecycle)
        {
            lifecycle.Subscribe(nameof(HeldStop), ServiceLifecycleStage.GrainDeactivation, _ => Task.CompletedTask, NoteAsync);
            lifecycle.Subscribe(nameof(HeldStop), ServiceLifecycleStage.RuntimeServices - 1, _ => Task.CompletedTask, HoldAsync);
        }

        private Task NoteAsync(CancellationToken _) => Task.FromResult(_deactivating = Stopwatch.GetTimestamp());

        private Task HoldAsync(CancellationToken _)
        {
            Rejects.TrySetResult(Stopwatch.GetElapsedTime(_deactivating));
            return IsArmed ? Released.Task : Task.CompletedTask;
        }
    }
}

/// <summary>A grain in Orleans' default directory.</summary>
internal interface IPlainGrain : IGrainWithStringKey
{
    /// <returns>The silo of the activation.</returns>
    Task<SiloAddress> CallAsync();
}

internal sealed class PlainGrain : Grain, IPlainGrain
{
    public Task<SiloAddress> CallAsync() => Task.FromResult(GrainContext.Address.SiloAddress!);
}
