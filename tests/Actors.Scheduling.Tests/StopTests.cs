using Actors.Protocol.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Scheduling.Tests;

public sealed class StopTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(20);

    /// <summary>Jobs and singletons that ignore the stop of their host take half of its time, and keep their locks.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_host_stops_after_the_share_and_no_job_is_taken_for_ended_before_it_has()
    {
        var (token, stubborn) = (TestContext.Current.CancellationToken, new Stubborn());
        await using var nodes = new ScheduledNodes { Work = (_, _, lost) => stubborn.BlockAsync(lost) };
        nodes.Services = (node, services) =>
            services
                .Configure<HostOptions>(o => o.ShutdownTimeout = Timeout)
                .AddSingleton<TimeProvider>(nodes.Clocks[node])
                .AddSingleton(stubborn)
                .AddClusterSingleton<Stubborn>("one", o => o.Lease = TimeSpan.FromDays(1))
                .AddClusterSingleton<Stubborn>("two", o => o.Lease = TimeSpan.FromDays(1));
        await nodes.StartAsync("@yearly", null, "n1");
        await nodes.UntilKnownAsync("@yearly", nodes: 1);
        await nodes["n1"].RunAsync(ScheduledNodes.Schedule, token);
        await Eventually.IsAsync("all three run", () => Task.FromResult(stubborn.Begun == 3));
        await nodes.StartAsync("@yearly", null, "n2");

        var stop = nodes.HostOf("n1").StopAsync(token);
        await Eventually.IsAsync("all three are told", () => Task.FromResult(stubborn.Told == 3));
        nodes.Move((Timeout / 2) - TimeSpan.FromSeconds(1), "n1");
        Assert.False(stop.IsCompleted);
        nodes.Move(TimeSpan.FromSeconds(1), "n1");
        await stop;

        Assert.True(await nodes.ShowAsync() is { Occurrences: [{ State: OccurrenceState.Running, Node: "n1" }] });
        var election = nodes.HostOf("n2").Services.GetRequiredService<ILeaderElection>();
        Assert.Equal(1, (await election.WatchAsync("one", token).FirstAsync(token))?.Token);
        Assert.Equal(3, stubborn.Begun);

        stubborn.End.SetResult();
        await nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done, Node: "n1", Attempts: 1 }]);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_due_occurrence_outlives_a_node_that_stops_at_any_call_of_its_start()
    {
        foreach (var calls in Enumerable.InfiniteSequence(1, 1).Chunk(16))
            if ((await Task.WhenAll(calls.Select(IsReachedAsync))).Contains(false))
                return;

        static async Task<bool> IsReachedAsync(int call)
        {
            var (left, done, stopping) = (call, 0, new TaskCompletionSource());
            await using var nodes = new ScheduledNodes();
            nodes.Work = (_, _, lost) =>
                lost.IsCancellationRequested ? Task.FromCanceled(lost) : Task.FromResult(Interlocked.Increment(ref done));
            await nodes.StartAsync("@yearly", null, "n1", "n2");
            await nodes.UntilKnownAsync("@yearly", nodes: 2);
            await nodes.StopAsync();
            nodes.Move(TimeSpan.FromDays(30));
            await nodes.StartAsync("@yearly", null, "n2");
            await nodes.UntilStoredAsync("n2 reports", schedule => schedule.Reports.Count == 1);
            nodes.Services = (node, _) =>
                nodes.Registers[node].Fault = RegisterFaults.DelayUntil(stopping.Task).When(_ => Interlocked.Decrement(ref left) == 0);
            await nodes.StartAsync("@yearly", null, "n1");
            await Eventually.IsAsync(() => Volatile.Read(ref left) <= 0 || Volatile.Read(ref done) > 0);
            var isReached = done == 0;

            var stop = nodes.StopAsync("n1");
            stopping.SetResult();
            await stop;

            await nodes.StartAsync("@yearly", null, "n1");
            // The stopped node may have left the lock until its lease ends.
            await nodes.MoveUntilAsync("the job runs", TimeSpan.FromHours(1), _ => done > 0);
            await nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);
            Assert.Equal(1, done);
            return isReached;
        }
    }

    private sealed class Stubborn : IClusterSingleton
    {
        private int _begun,
            _told;

        public TaskCompletionSource End { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int Begun => Volatile.Read(ref _begun);

        public int Told => Volatile.Read(ref _told);

        public Task ExecuteAsync(Leadership term, CancellationToken lost) => BlockAsync(lost);

        public Task BlockAsync(CancellationToken lost)
        {
            lost.Register(() =>
            {
                Interlocked.Increment(ref _told);
                End.Task.Wait(CancellationToken.None);
            });
            Interlocked.Increment(ref _begun);
            End.Task.Wait(CancellationToken.None);
            return Task.CompletedTask;
        }
    }
}
