using Microsoft.Extensions.DependencyInjection;
using Orleans.Placement;
using Orleans.Streams;
using Orleans.Streams.Core;
using static Actors.Streaming.Tests.LoadedNodeTests;

namespace Actors.Streaming.Tests;

/// <summary>What <c>tests/chaos/troubles</c> adds to <see cref="LoadedNodeTests"/>: subscribers and jobs that go wrong while the file
/// <c>trouble</c> exists.</summary>
internal static class Troubles
{
    /// <summary>This healthy stream gets subscribers until they are refused, and goes on.</summary>
    private const string Crowd = "n2-0";

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    public static bool Last => File.Exists("trouble");

    public static void Add(ISiloBuilder silo)
    {
        silo.AddWriteOnceGrainStorage("PubSubStore", options => options.StateBytesMax = 16 * 1024);
        silo.Services.AddSchedule<Job>("healthy", "*/2 * * * * *", options => options.Missed = Missed.RunAll)
            .AddSchedule<Job>("endless", "*/5 * * * * *")
            .AddSchedule<Job>("stubborn", "*/5 * * * * *")
            .AddSchedule<Job>("failing", "*/5 * * * * *", options => options.Attempts = 1);
    }

    /// <summary>The part of a node. It begins anew if the node does.</summary>
    public static async Task CauseAsync(IServiceProvider services, string node, CancellationToken stopping)
    {
        var grains = services.GetRequiredService<IGrainFactory>();
        var streams = services.GetRequiredKeyedService<IStreamProvider>(StreamsTests.Provider);
        while (!Last && !stopping.IsCancellationRequested)
            await Task.Delay(100, CancellationToken.None);
        await Task.WhenAll(
            ResideAsync(grains, stopping),
            node switch
            {
                "n1" => Task.WhenAll(OfferAsync("numbered", "abc"), OfferAsync("troubled", "throws")),
                "n2" => CrowdAsync(grains, stopping),
                // 25 MB, at ten times the speed of their subscriber.
                _ => Task.WhenAll(OfferAsync("troubled", "busy"), OfferAsync("troubled", "slow", 500, 50_000, Pause / 50)),
            }
        );

        async Task OfferAsync(string space, string key, int count = int.MaxValue, int length = 0, TimeSpan? pause = null)
        {
            for (; count > 0 && Last && !stopping.IsCancellationRequested; count--)
                await RepeatAsync(
                    async () =>
                    {
                        // A one-way call would go on to a silo that has died.
                        if (key == "busy")
                            grains.GetGrain<ITroubledSubscriber>(key).WorkAsync().Ignore();
                        var number = Now;
                        await streams.GetStream<string>(space, key).OnNextAsync($"{number} {new string('x', length)}");
                        if (space == "troubled")
                            Print($"offered {key} {number}");
                        await Task.Delay(pause ?? Pause, stopping);
                    },
                    stopping
                );
        }
    }

    /// <summary>Keeps ten grains on this node. The death of another one may deactivate them.</summary>
    private static async Task ResideAsync(IGrainFactory grains, CancellationToken stopping)
    {
        var residents = Enumerable.Range(0, 10).Select(number => grains.GetGrain<IResident>($"{Environment.ProcessId}-{number}")).ToList();
        while (!stopping.IsCancellationRequested)
        {
            await RepeatAsync(() => Task.WhenAll(residents.Select(resident => resident.ActivateAsync())), stopping);
            await Task.Delay(Pause, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task CrowdAsync(IGrainFactory grains, CancellationToken stopping)
    {
        var count = 0;
        while (Last && !stopping.IsCancellationRequested)
        {
            var fan = Fan(count++);
            await RepeatAsync(() => Last ? fan.SubscribeAsync(Crowd) : Task.CompletedTask, stopping);
        }
        while (count > 0)
        {
            var fan = Fan(--count);
            await RepeatAsync(() => fan.UnsubscribeAsync(Crowd), stopping);
        }

        IExplicitSubscriber Fan(int number) => grains.GetGrain<IExplicitSubscriber>($"fan-{number}");
    }

    /// <summary>Until it succeeds, or the silo stops.</summary>
    private static async Task RepeatAsync(Func<Task> action, CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
            try
            {
                await action();
                return;
            }
            catch (Exception exception)
            {
                await Console.Error.WriteLineAsync(exception.Message);
                await Task.Delay(Pause, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
    }

    private sealed class Job : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
        {
            if (attempt.Schedule == "healthy")
                Print($"ran healthy {attempt.Planned.ToUnixTimeMilliseconds()} {Now}");
            return attempt.Schedule switch
            {
                "endless" when Last => Task.Delay(Timeout.Infinite, lost),
                "stubborn" when Last => Task.Delay(Timeout.Infinite, CancellationToken.None),
                "failing" when Last => throw new InvalidOperationException("The report has no data."),
                _ => Task.CompletedTask,
            };
        }
    }
}

public interface ITroubledSubscriber : IGrainWithStringKey
{
    /// <summary>Lasts as long as the troubles.</summary>
    Task WorkAsync();
}

/// <summary>Its key says what is wrong with it.</summary>
[ImplicitStreamSubscription("troubled")]
public sealed class TroubledSubscriber : Grain, ITroubledSubscriber, IStreamSubscriptionObserver
{
    public override Task OnActivateAsync(CancellationToken cancellationToken) =>
        Is("throws") ? throw new InvalidOperationException("The database is gone.") : Task.CompletedTask;

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => handleFactory.Create<string>().ResumeAsync(TakeAsync);

    public async Task WorkAsync()
    {
        while (Troubles.Last)
            await Task.Delay(500);
    }

    private async Task TakeAsync(string item, StreamSequenceToken? token)
    {
        if (Is("slow"))
            await Task.Delay(1000);
        Print($"took {this.GetPrimaryKeyString()} {item[..item.IndexOf(' ')]}");
    }

    private bool Is(string key) => this.GetPrimaryKeyString() == key && Troubles.Last;
}

/// <summary>No stream whose key is a text has such a grain.</summary>
[ImplicitStreamSubscription("numbered")]
public sealed class NumberedSubscriber : Subscriber, IGrainWithIntegerKey;

public interface IResident : IGrainWithStringKey
{
    Task ActivateAsync();
}

/// <summary>Tells that it is deactivated.</summary>
[PreferLocalPlacement]
public sealed class Resident : Grain, IResident
{
    public Task ActivateAsync() => Task.CompletedTask;

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        // Like a write of its state, this needs time that the host has left.
        await Task.Delay(500, cancellationToken);
        Print($"deactivated {this.GetPrimaryKeyString()} {reason.ReasonCode}");
    }
}
