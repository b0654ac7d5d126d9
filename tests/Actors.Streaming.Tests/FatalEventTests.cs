using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Placement;
using Orleans.Runtime.Placement;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

/// <summary>An event whose handler kills its silo.</summary>
public sealed class FatalEventTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_process_outlives_the_event_that_kills_it_and_delivers_all_others()
    {
        using var data = new TempDirectory();
        var (port, lines) = (FreePorts.Consecutive(3), new List<string>());
        for (var starts = 1; !await RunAsync(port, Path.Combine(data.Path, "node"), lines); starts++)
            Assert.True(starts < 8, $"The silo has died {starts} times:\n{string.Join('\n', lines.Distinct())}");

        var dead = Assert.Single(lines, line => line.StartsWith("dead ", StringComparison.Ordinal));
        Assert.Matches($@"^dead dying/fatal {DyingSilo.Poison} at \d+: A silo died 2 times while this event ran alone\.$", dead);
        var named = $"event with sequence number {dead.Split(' ', ':')[4]} of stream dying/fatal in subscriber dyingsubscriber/fatal";
        Assert.Contains(lines, line =>
            line.StartsWith("stream-crashing ", StringComparison.Ordinal) && line.Contains(named, StringComparison.Ordinal)
        );
        foreach (var key in DyingSilo.Keys)
            Assert.Equal(
                from number in Enumerable.Range(0, DyingSilo.Events)
                where (key, number) is not ("fatal", DyingSilo.Poison)
                select $"took {key} {number}",
                lines.Where(line => line.StartsWith($"took {key} ", StringComparison.Ordinal)).Distinct()
            );
    }

    /// <summary>The deaths take longer than Orleans' time for an event. Event 1 meets one death while it runs alone, as after an
    /// operator's kill.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task An_agent_that_survives_stops_killing_other_silos_and_spares_an_innocent_event()
    {
        await using var cluster = await SiloCluster.StartAsync(silo: silo =>
        {
            silo.AddWriteOnceStreams("events", options => options.Queues = 1);
            silo.Services.Configure<StreamPullingAgentOptions>("events", options => options.MaxEventDeliveryTime = TimeSpan.FromSeconds(3));
            silo.Services.AddPlacementDirector<AwayFromAgent, AwayFromAgent.Director>();
        });
        await StreamCluster.StreamOf<int>(cluster.Services("n1"), "events", DistantSubscriber.Stream).OnNextBatchAsync([0, 1, 2]);

        var (deaths, taken) = (new int[3], new List<int>());
        while (!taken.Contains(2))
        {
            var (number, node, done) = await NextCallAsync();
            if (number == 0 || (number == 1 && deaths[1] == 0))
            {
                Assert.InRange(++deaths[number], 1, 6);
                await cluster.KillAsync(node);
                await cluster.StartAsync(node);
                continue;
            }
            taken.Add(number);
            done.SetResult();
        }

        Assert.Equal([1, 2], taken.Distinct());
        var failure = Assert.Single(await ListAsync());
        Assert.Equal((0, "A silo died 2 times while this event ran alone."), (failure.GetEvents<int>().Single().Event, failure.Exception));

        async Task<(int Event, string Node, TaskCompletionSource Done)> NextCallAsync()
        {
            await Eventually.IsAsync("the subscriber gets an event", async () =>
            {
                Assert.DoesNotContain(await ListAsync(), dead => dead.GetEvents<int>().Any(each => each.Event != 0));
                return DistantSubscriber.Calls.Reader.TryPeek(out _);
            });
            return await DistantSubscriber.Calls.Reader.ReadAsync(Token);
        }

        Task<IReadOnlyList<StreamFailure>> ListAsync() =>
            cluster.Services("n1").GetRequiredKeyedService<IStreamFailures>("events").ListAsync(Token);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(1, false), InlineData(1, true), InlineData(3, false), InlineData(3, true)]
    public async Task A_careful_queue_repeats_or_condemns_one_event_of_a_batch_and_delivers_the_others_once(int groupSize, bool condemns)
    {
        await using var cluster = await SiloCluster.StartAsync(nodes: 1, acceptors: 1, silo: silo =>
        {
            silo.AddWriteOnceStreams("events", options => options.Queues = 1);
            silo.Services.Configure<StreamPullingAgentOptions>("events", options => options.BatchContainerBatchSize = groupSize);
        });
        var (provider, key) = (StreamAdapterFactory.Of(cluster.Services("n1"), "events"), $"{Guid.NewGuid():N}");
        await Eventually.IsAsync(() => provider.Queues.Single().Here is not null);
        var queue = provider.Queues.Single().Here!;
        await queue.Guard.ChangeAsync(record => record with { Deaths = 9, Until = long.MaxValue }, Token);
        var stream = StreamCluster.StreamOf<int>(cluster.Services("n1"), "events", StreamId.Create("failing", key));
        await stream.OnNextBatchAsync([0, 1, 2]);
        await stream.OnNextBatchAsync([3, 4]);
        await stream.OnNextAsync(5);

        Lag? failing = null;
        await Eventually.IsAsync(() => (failing = FindFailing(queue.Cache)) is not null);
        var suspect = new Suspect(new(failing!.Value.Subscription, failing.Value.Position, 1), CrashRecord.DeathsAloneMax);
        if (condemns)
            await queue.Guard.ChangeAsync(record => record with { Suspects = [suspect] }, Token);
        else
            Refuser.Takes[key] = true;

        await Eventually.IsAsync(() => Refuser.Heard[key].Contains(5));
        Assert.Equal(condemns ? [0, 2, 3, 4, 5] : [0, 1, 2, 3, 4, 5], Refuser.Heard[key]);
        var dead = (await provider.Failures.ListAsync(Token)).SelectMany(failure => failure.GetEvents<int>());
        Assert.Equal(condemns ? [1] : [], dead.Select(each => each.Event));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_dead_letter_of_a_last_event_does_not_stand_for_its_batch()
    {
        await using var agent = new QueueAgent(new MemoryRegisters(), new());
        var batch = EventBatch.Decode(QueueAgent.Serializer, EventBatch.Encode(QueueAgent.Serializer, QueueAgent.A, [0, 1], null), 0)!;
        await agent.Failures.AddAsync(Guid.Empty, batch.Split().Last());
        await agent.Failures.AddAsync(Guid.Empty, batch);
        Assert.Equal([1, 2], (await agent.Failures.ListAsync(Token)).Select(failure => failure.Events.Count));
    }

    private static Lag? FindFailing(EventCache cache)
    {
        lock (cache.Lock)
            return cache.Places.FirstOrDefault(place => cache.Troubles.Of(place) is not null)?.Lag;
    }

    /// <returns>Whether the process has ended in order.</returns>
    private static async Task<bool> RunAsync(int port, string directory, List<string> lines)
    {
        using var process = Programs.Start(Programs.Dotnet(typeof(DyingSilo).Assembly.Location, "silo", $"{port}", directory));
        try
        {
            while (await process.StandardOutput.ReadLineAsync(Token) is { } line)
                lines.Add(line);
            await process.WaitForExitAsync(Token);
            return process.ExitCode == 0;
        }
        finally
        {
            process.Kill();
        }
    }
}

/// <summary>Leaves each event to the test, with the name of its silo.</summary>
[ImplicitStreamSubscription("distant"), AwayFromAgentPlacement]
public sealed class DistantSubscriber(ILocalSiloDetails silo) : Grain, IGrainWithStringKey, IAsyncObserver<int>, IStreamSubscriptionObserver
{
    public static StreamId Stream { get; } = StreamId.Create("distant", "1");

    public static Channel<(int Event, string Node, TaskCompletionSource Done)> Calls { get; } =
        Channel.CreateUnbounded<(int, string, TaskCompletionSource)>();

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => handleFactory.Create<int>().ResumeAsync(this);

    public Task OnNextAsync(int item, StreamSequenceToken? token = null)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Calls.Writer.TryWrite((item, silo.Name, done));
        return done.Task;
    }

    public Task OnErrorAsync(Exception ex) => Task.CompletedTask;
}

[AttributeUsage(AttributeTargets.Class)]
public sealed class AwayFromAgentPlacementAttribute() : PlacementAttribute(new AwayFromAgent());

/// <summary>Places a grain on another silo than that of its caller.</summary>
[GenerateSerializer, Immutable]
public sealed class AwayFromAgent : PlacementStrategy
{
    public sealed class Director : IPlacementDirector
    {
        public Task<SiloAddress> OnAddActivation(PlacementStrategy strategy, PlacementTarget target, IPlacementContext context) =>
            Task.FromResult(
                context.GetCompatibleSilos(target).Where(silo => !silo.Equals(context.LocalSilo)).MaxBy(silo => silo.Generation)!
            );
    }
}
