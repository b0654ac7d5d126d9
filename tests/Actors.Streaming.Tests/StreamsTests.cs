using Actors.Infrastructure;
using Actors.Server.Streaming;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>What Orleans promises of persistent streams, with the queues in the silos.</summary>
public sealed class StreamsTests(StreamsTests.Silos silos) : IClassFixture<StreamsTests.Silos>
{
    public const string Provider = "events",
        Impatient = "impatient";

    private readonly string _id = Guid.NewGuid().ToString("N");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private SiloCluster Cluster => silos.Cluster;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_implicit_subscriber_gets_all_events_in_order()
    {
        var stream = StreamOf(Cluster.Services("n1"), "implicit", _id);
        for (var number = 0; number < 20; number++)
            await stream.OnNextAsync(number);
        await stream.OnNextBatchAsync(Enumerable.Range(20, 20));
        await HeardAsync(_id, 40);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_client_sends_and_subscribes()
    {
        using var client = await Cluster.ConnectAsync(client => client.AddWriteOnceStreams(Provider));
        var stream = StreamOf(client.Services, "implicit", _id);
        var heard = new List<(int Number, StreamSequenceToken? Token)>();
        await stream.SubscribeAsync(
            (number, token) =>
            {
                lock (heard)
                    heard.Add((number, token));
                return Task.CompletedTask;
            }
        );
        for (var number = 0; number < 20; number++)
            await stream.OnNextAsync(number);
        await HeardAsync(_id, 20);
        await Eventually.IsAsync("the client has all events", () => Task.FromResult(Copy().Count >= 20));
        Assert.Equal(Enumerable.Range(0, 20), Copy());

        // A queue that moves delivers events again, with the same tokens.
        List<int> Copy()
        {
            lock (heard)
                return [.. heard.DistinctBy(each => each.Token).Select(each => each.Number)];
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_subscriber_gets_all_events_even_if_it_was_deactivated()
    {
        var subscribers = new[] { $"{_id}-a", $"{_id}-b", $"{_id}-c" };
        foreach (var subscriber in subscribers)
            await ListenerOf(subscriber).SubscribeAsync(_id);
        for (var number = 0; number < 10; number++)
            await ListenerOf("sender").SendAsync(_id, number);
        await ListenerOf(subscribers[0]).LeaveAsync();
        for (var number = 10; number < 20; number++)
            await ListenerOf("sender").SendAsync(_id, number);
        foreach (var subscriber in subscribers)
            await HeardAsync(subscriber, 20);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscriber_begins_with_the_event_of_a_token()
    {
        await ListenerOf($"{_id}-a").SubscribeAsync(_id);
        for (var number = 0; number < 10; number++)
            await ListenerOf("sender").SendAsync(_id, number);
        await HeardAsync($"{_id}-a", 10);
        // Not by its place: events may have come twice.
        await ListenerOf($"{_id}-b").SubscribeAsync(_id, Listener.HeardBy($"{_id}-a").First(heard => heard.Number == 3).Token);
        // If the queue has just moved to another silo, the earlier events come with the next one.
        await ListenerOf("sender").SendAsync(_id, 10);
        await Eventually.IsAsync("the second subscriber has the last event", () =>
            Task.FromResult(Listener.NumbersOf($"{_id}-b").Contains(10))
        );
        Assert.Equal(Enumerable.Range(3, 8), Listener.NumbersOf($"{_id}-b"));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Every_event_that_was_sent_outlives_a_silo()
    {
        var streams = Enumerable.Range(0, 8).Select(number => $"{_id}-{number}").ToArray();
        await SendAsync(streams, "n2", 0, 20);
        var sending = SendAsync(streams, "n2", 20, 200);
        await Cluster.StopAsync("n1", abruptly: true);
        await sending;
        foreach (var stream in streams)
            await HeardAsync(stream, 200);
        await Cluster.StartAsync("n1");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Every_event_that_was_sent_outlives_all_silos()
    {
        var streams = Enumerable.Range(0, 8).Select(number => $"{_id}-{number}").ToArray();
        await SendAsync(streams, "n3", 0, 50);
        await Task.WhenAll(Cluster.Nodes.Select(node => Cluster.StopAsync(node, abruptly: true)));
        await Task.WhenAll(Cluster.Nodes.Select(Cluster.StartAsync));
        foreach (var stream in streams)
            await HeardAsync(stream, 50);
        await SendAsync(streams, "n1", 50, 60);
        foreach (var stream in streams)
            await HeardAsync(stream, 60);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_event_that_is_too_large_is_refused()
    {
        var stream = Cluster
            .Services("n1")
            .GetRequiredKeyedService<IStreamProvider>(Provider)
            .GetStream<string>(StreamId.Create("explicit", _id));
        var refused = await Assert.ThrowsAsync<ArgumentException>(() => stream.OnNextAsync(new string('x', 62 * 1024)));
        Assert.Contains("at most 60416", refused.Message, StringComparison.Ordinal);
        // Together they are too large, but each one is small enough.
        await stream.OnNextBatchAsync(Enumerable.Repeat(new string('x', 20 * 1024), 7));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_command_for_a_dead_letter_names_an_odd_stream_in_a_shell()
    {
        var stream = StreamOf(Cluster.Services("n1"), "failing", _id + string.Concat(Pasted.OddKeys.SkipLast(1)), Impatient);
        var subject = $"{Impatient}/{stream.StreamId}";
        await stream.OnNextAsync(1);
        await StreamProblem.FindAsync(Cluster, ProblemNames.StreamFailures, subject);
        var found = (await StreamProblem.ListAsync(Cluster, ProblemNames.StreamFailures, subject)).First();
        var board = Cluster.Services("n2").GetRequiredKeyedService<IFailedDeliveries>(Impatient);
        var shown = Assert.Single(await board.ListAsync(Token), shown => shown.Stream == $"{stream.StreamId}");
        Assert.True(await board.RemoveAsync(shown.Id, Token));
        Assert.Equal(
            ["stream", "resend", Impatient, "--stream", shown.Stream],
            await Pasted.ArgumentsAsync(Server.Problems.ProblemReport.ProblemOf(found, default).Remedy, "actors stream resend")
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task What_a_subscriber_does_not_take_is_kept_and_sent_again()
    {
        var stream = StreamOf(Cluster.Services("n1"), "failing", _id, Impatient);
        var failures = Cluster.Services("n2").GetRequiredKeyedService<IStreamFailures>(Impatient);
        for (var number = 0; number < 3; number++)
            await stream.OnNextAsync(number);
        // It refuses 1, and goes on with the next event.
        await Eventually.IsAsync("the others have come", () => Task.FromResult(Heard().SequenceEqual([0, 2])));
        var failure = Assert.Single(await failures.ListAsync(), failure => failure.Stream == stream.StreamId);
        Assert.Equal([1], failure.GetEvents<int>().Select(each => each.Event));
        Assert.Equal(GrainId.Create("refuser", _id), failure.Subscriber);
        Assert.Equal("System.InvalidOperationException: Not yet.", failure.Exception);
        // As operators see and steer it.
        var board = Cluster.Services("n2").GetRequiredKeyedService<IFailedDeliveries>(Impatient);
        var shown = Assert.Single(await board.ListAsync(Token), shown => shown.Stream == $"{stream.StreamId}");
        Assert.Equal((failure.Subscription, 1), (shown.Subscription, shown.Events));
        Assert.Equal(($"refuser/{_id}", failure.Exception, "Int32 1"), (shown.Subscriber, shown.Exception, shown.Event));
        var subject = $"{Impatient}/{stream.StreamId}";
        await StreamProblem.FindAsync(Cluster, ProblemNames.StreamFailures, subject);
        Refuser.Takes.TryAdd(_id, true);
        Assert.True(await board.SendAgainAsync(shown.Id, Token));
        Assert.False(await board.RemoveAsync(shown.Id, Token));
        await Eventually.IsAsync("it has come", () => Task.FromResult(Heard().SequenceEqual([0, 2, 1])));
        Assert.DoesNotContain(await failures.ListAsync(), left => left.Stream == stream.StreamId);
        Assert.DoesNotContain(await board.ListAsync(Token), left => left.Id == shown.Id);
        await StreamProblem.WaitUntilOverAsync(Cluster, ProblemNames.StreamFailures, subject);

        IEnumerable<int> Heard() => Refuser.Heard.TryGetValue(_id, out var heard) ? heard.Distinct() : [];
    }

    private Task SendAsync(IEnumerable<string> streams, string node, int from, int to) =>
        Task.WhenAll(
            streams.Select(async name =>
            {
                var stream = StreamOf(Cluster.Services(node), "implicit", name);
                for (var number = from; number < to; number++)
                    await stream.OnNextAsync(number);
            })
        );

    private IListener ListenerOf(string name) => Cluster.Grains("n1").GetGrain<IListener>(name);

    private static IAsyncStream<int> StreamOf(IServiceProvider services, string space, string name, string provider = Provider) =>
        services.GetRequiredKeyedService<IStreamProvider>(provider).GetStream<int>(StreamId.Create(space, name));

    /// <summary>The numbers from 0 on, each once apart from repetitions, in order.</summary>
    private static async Task HeardAsync(string grain, int count)
    {
        await Eventually.IsAsync(
            () => $"{grain} has {count} events; it has {string.Join(' ', Listener.NumbersOf(grain))}",
            () => Task.FromResult(Listener.NumbersOf(grain).Count() >= count)
        );
        Assert.Equal(Enumerable.Range(0, count), Listener.NumbersOf(grain));
    }

    /// <summary>Three silos for all of these tests. A test that stops some starts them again.</summary>
    public sealed class Silos : IAsyncLifetime
    {
        public SiloCluster Cluster { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Cluster = await SiloCluster.StartAsync(silo: silo =>
            {
                // Without retention, an event may be gone as soon as its subscribers have it.
                silo.AddWriteOnceStreams(Provider, options => (options.Queues, options.Retention) = (4, TimeSpan.FromHours(1)));
                silo.AddWriteOnceStreams(Impatient, options => options.Queues = 1);
                silo.Services.Configure<StreamPullingAgentOptions>(Impatient, options =>
                    options.MaxEventDeliveryTime = TimeSpan.FromSeconds(1)
                );
            });

        public ValueTask DisposeAsync() => Cluster.DisposeAsync();
    }
}
