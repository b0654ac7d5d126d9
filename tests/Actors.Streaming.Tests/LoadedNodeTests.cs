using System.Globalization;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Placement;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

/// <summary>A process of <c>tests/chaos/streams</c> or <c>tests/chaos/troubles</c>: one of three nodes, one of the guests g1, g2
/// and so on, or a guest without streams. A silo with streams sends events, and prints which were confirmed and which came, with the
/// times.</summary>
public sealed class LoadedNodeTests
{
    private const string Guest = "guest";

    private static readonly bool HasTroubles = Environment.GetEnvironmentVariable("STREAMS_TROUBLES") is not null;

    /// <summary>Beside troubles, every queue needs healthy streams.</summary>
    private static readonly (int Streams, int LengthMax, TimeSpan Pause) Load = HasTroubles
        ? (8, 100, TimeSpan.FromSeconds(1))
        : (2, 16_000, TimeSpan.FromMilliseconds(100));

    private static readonly TextWriter Output = TextWriter.Synchronized(
        new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true }
    );

    internal static long Now => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    [Fact]
    public async Task It_sends_and_receives_until_it_is_stopped()
    {
        var node = Environment.GetEnvironmentVariable("STREAMS_NODE");
        Assert.SkipUnless(node is not null, "tests/chaos/streams runs it.");
        // The defaults would watch the folder for changes, and print there where the events are.
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
        builder.Logging.AddSimpleConsole(console => console.TimestampFormat = "HH:mm:ss ");
        builder.UseOrleans(silo => Configure(silo, node));
        using var host = builder.Build();
        await host.StartAsync(TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync($"{node}.ready", "", TestContext.Current.CancellationToken);
        var stopping = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var work = node == Guest ? Task.CompletedTask : WorkAsync(host.Services, node, stopping);
        await host.WaitForShutdownAsync(CancellationToken.None);
        await work;
    }

    internal static void Print(string line) => Output.WriteLine(line);

    private static void Configure(ISiloBuilder silo, string node)
    {
        silo.UseWriteOnce(options =>
        {
            (options.Node, options.Votes) = (node, node[0] == 'n');
            for (var number = 1; number <= 3; number++)
                options.Nodes[$"n{number}"] = $"127.0.0.1:{25000 + (10 * number)}";
            if (options.Votes)
                options.DataDirectory = $"data/{node}";
        });
        if (node == Guest)
        {
            silo.ConfigureEndpoints(IPAddress.Loopback, 25040, 25041);
            return;
        }
        if (node[0] == 'g')
            silo.ConfigureEndpoints(IPAddress.Loopback, 25100 + int.Parse(node[1..], CultureInfo.InvariantCulture), gatewayPort: 0);
        silo.AddWriteOnceStreams(StreamsTests.Provider, options => options.Queues = 4);
        if (HasTroubles)
            Troubles.Add(silo);
    }

    private static Task WorkAsync(IServiceProvider services, string node, CancellationToken stopping) =>
        Task.WhenAll(
            Enumerable
                .Range(0, Load.Streams)
                .Select(number => SendAsync(services, $"{node}-{number}", stopping))
                .Append(HasTroubles ? Troubles.CauseAsync(services, node, stopping) : Task.CompletedTask)
        );

    private static async Task SendAsync(IServiceProvider services, string name, CancellationToken stopping)
    {
        var subscriber = services.GetRequiredService<IGrainFactory>().GetGrain<IExplicitSubscriber>($"{name}-explicit");
        var stream = services.GetRequiredKeyedService<IStreamProvider>(StreamsTests.Provider).GetStream<string>("load", name);
        var isSubscribed = false;
        // A process that starts again goes on with greater numbers.
        for (var number = Now; !stopping.IsCancellationRequested; number++)
            try
            {
                if (!isSubscribed)
                    await subscriber.SubscribeAsync(name);
                isSubscribed = true;
                await Task.Delay(Load.Pause, stopping);
                if (File.Exists("stop"))
                    return;
                var began = Now;
                await stream.OnNextAsync($"{number} {new string('x', Random.Shared.Next(Load.LengthMax))}");
                Print($"sent {name} {number} {began}");
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                // Not confirmed: it may come or not.
                await Console.Error.WriteLineAsync($"{name} {number}: {exception.Message}");
            }
            catch (Exception)
            {
                // The silo stops.
            }
    }
}

public interface IExplicitSubscriber : IGrainWithStringKey
{
    /// <summary>Subscribes to a stream, unless that has been done.</summary>
    Task SubscribeAsync(string stream);

    Task UnsubscribeAsync(string stream);
}

/// <summary>Prints the events of a stream.</summary>
public abstract class Subscriber : Grain, IAsyncObserver<string>, IStreamSubscriptionObserver
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => handleFactory.Create<string>().ResumeAsync(this);

    public Task OnNextAsync(string item, StreamSequenceToken? token = null)
    {
        var number = long.Parse(item.AsSpan(0, item.IndexOf(' ')), CultureInfo.InvariantCulture);
        LoadedNodeTests.Print(
            $"got {this.GetPrimaryKeyString()} {number} {token!.SequenceNumber}/{token.EventIndex} {LoadedNodeTests.Now}"
        );
        return Task.CompletedTask;
    }

    public Task OnErrorAsync(Exception ex) => Task.CompletedTask;
}

[ImplicitStreamSubscription("load")]
public sealed class ImplicitSubscriber : Subscriber, IGrainWithStringKey;

/// <summary>It could not subscribe on the guest, which has no streams.</summary>
[PreferLocalPlacement]
public sealed class ExplicitSubscriber : Subscriber, IExplicitSubscriber
{
    public async Task SubscribeAsync(string stream)
    {
        var load = StreamOf(stream);
        if ((await load.GetAllSubscriptionHandles()).Count == 0)
            await load.SubscribeAsync(this);
    }

    public async Task UnsubscribeAsync(string stream)
    {
        foreach (var handle in await StreamOf(stream).GetAllSubscriptionHandles())
            await handle.UnsubscribeAsync();
    }

    private IAsyncStream<string> StreamOf(string name) => this.GetStreamProvider(StreamsTests.Provider).GetStream<string>("load", name);
}
