using System.Diagnostics;
using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

/// <summary>A process with a silo whose subscriber kills it for one event. It prints what happens, a line each.</summary>
internal static class DyingSilo
{
    public const int Events = 5,
        Poison = 2;

    /// <summary>With two queues, some share the queue of the first one, and some only its silo.</summary>
    public static readonly string[] Keys = ["fatal", "a", "b", "c", "d", "e"];

    private static readonly int[][] Batches =
    [
        [0],
        [1, Poison, 3],
        [4],
    ];

    /// <summary>Until it has completed, subscribers take no event.</summary>
    public static TaskCompletionSource Sent { get; } = new();

    /// <summary>Sends the events at its first start. Ends when nothing waits and the queues are at full speed.</summary>
    public static async Task RunAsync(int port, string directory)
    {
        var isFirst = !Directory.Exists(directory);
        using var host = SiloHosts.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnceLocalhost(port, directory).AddWriteOnceStreams("events", options => options.Queues = 2)
            )
        );
        await host.StartAsync();
        foreach (var batch in isFirst ? Batches : [])
        foreach (var key in Keys)
            await StreamCluster.StreamOf<int>(host.Services, "events", StreamId.Create("dying", key)).OnNextBatchAsync(batch);
        Sent.SetResult();
        var provider = StreamAdapterFactory.Of(host.Services, "events");
        var problems = host.Services.GetServices<IProblemSource>().OfType<StreamProblems>().Single();
        while (isFirst || !provider.Queues.All(queue => queue.Here is { Guard.Record.Deaths: 0 }))
        {
            foreach (var problem in await problems.FindProblemsAsync(CancellationToken.None))
                Console.WriteLine($"{problem.Kind} {problem.Detail}");
            await Task.Delay(100);
        }
        foreach (var failure in await provider.Failures.ListAsync(CancellationToken.None))
        foreach (var (number, token) in failure.GetEvents<int>())
            Console.WriteLine($"dead {failure.Stream} {number} at {token.SequenceNumber}: {failure.Exception}");
    }
}

[ImplicitStreamSubscription("dying")]
public sealed class DyingSubscriber : Grain, IGrainWithStringKey, IAsyncObserver<int>, IStreamSubscriptionObserver
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => handleFactory.Create<int>().ResumeAsync(this);

    public async Task OnNextAsync(int item, StreamSequenceToken? token = null)
    {
        await DyingSilo.Sent.Task;
        var key = this.GetPrimaryKeyString();
        if ((key, item) is ("fatal", DyingSilo.Poison))
        {
            Console.WriteLine("dying");
            // As sudden as a stack overflow, and leaves no dump.
            Process.GetCurrentProcess().Kill();
        }
        Console.WriteLine($"took {key} {item}");
    }

    public Task OnErrorAsync(Exception ex) => Task.CompletedTask;
}
