using Actors.Log.Locks;
using Actors.Server.Hosting;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.Streaming.Tests;

/// <summary>
/// The managed memory of a silo with the real store levels off while things come and go under ever new names. A leak grows in every round,
/// and a bounded cache only until it is full. No other test runs meanwhile, because the timers of the process link all its silos.
/// </summary>
[CollectionDefinition(nameof(ChurnTests), DisableParallelization = true)]
[Collection(nameof(ChurnTests))]
public sealed class ChurnTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Provider = "events";

    private const int Names = 1000,
        Window = 3,
        RoundsMax = 10;

    /// <summary>Less than the text of one name.</summary>
    private const int BytesPerNameMax = 64;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>These fill up only after tens of thousands of names, which the test of states uses.</summary>
    private static readonly string[] AcceptorCaches = ["AcceptorMemory._floors", "PackedMap."];

    private readonly NodeSet _nodes = new(1);

    private IServiceProvider Silo => _nodes.Services("n1");

    private IGrainFactory Grains => Silo.GetRequiredService<IGrainFactory>();

    /// <summary>Orleans itself remembers unregistered reminders and idle streams for minutes.</summary>
    public async ValueTask InitializeAsync()
    {
        await _nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnceLocalhost(FreePorts.Consecutive(4), _nodes.DataOf(node))
                    // The cache of rows gets 256 KiB, so the first round fills it.
                    .Configure<WriteOnceNodeOptions>(o => o.BlockCacheBytes = (1 << 20) + (512 << 10))
                    .UseWriteOnceReminders()
                    .AddWriteOnceStreams(Provider, o => (o.Queues, o.CacheBytes) = (1, 1 << 20))
                    .Configure<ReminderOptions>(o => o.RefreshReminderListPeriod = Second)
                    .Services.AddSingleton<LockService>()
                    .Configure<StreamPullingAgentOptions>(Provider, o => o.StreamInactivityPeriod = Second)
        );
    }

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public Task Reminders_that_are_unregistered_before_they_tick() => AssertLevelsOffAsync(name => Churner(name).RemindAsync(name));

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public Task Reminders_that_are_unregistered_by_their_tick() => AssertLevelsOffAsync(name => Churner(name).TickAsync(name));

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public Task Subscriptions() => AssertLevelsOffAsync(name => Churner(name).SubscribeAsync(Provider), callers: 32);

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public Task Locks() =>
        AssertLevelsOffAsync(async name =>
        {
            await using var held = await Silo.GetRequiredService<LockService>().AcquireAsync(name, Hang.OfWait);
        });

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task States_that_stay_or_are_cleared()
    {
        await AssertLevelsOffAsync(StoreAsync, callers: 200);

        var (growing, before) = (AcceptorCaches.ToList(), await SettleAsync());
        for (var round = 0; growing.Count > 0; round++)
        {
            Assert.True(round < 10, $"These keep growing: {string.Join(", ", growing)}.");
            await UseAsync(10 * Names, callers: 200, StoreAsync);
            var now = await SettleAsync();
            output.WriteLine($"{string.Join(", ", AcceptorCaches.Select(cache => $"{cache} {BytesOf(cache, now)}"))}, others {Total(now)}");
            growing.RemoveAll(cache => BytesOf(cache, now) - BytesOf(cache, before) <= 10 * Names * BytesPerNameMax);
            before = now;
        }

        Task StoreAsync(string name) => Grains.GetGrain<IStoringChurner>(name).StoreAsync(isCleared: name[0] % 2 == 0);
    }

    private static Task UseAsync(int names, int callers, Func<string, Task> use) =>
        Parallel.ForAsync(0, names, new ParallelOptions { MaxDegreeOfParallelism = callers }, (_, _) => new(use($"{Guid.NewGuid()}")));

    private static long BytesOf(string owner, Dictionary<string, long> census) =>
        census.Where(each => each.Key.StartsWith(owner, StringComparison.Ordinal)).Sum(each => each.Value);

    /// <summary>Also without Orleans' table of weak references to ids, which Orleans sweeps every ten minutes.</summary>
    private static long Total(Dictionary<string, long> census) =>
        census.Values.Sum() - AcceptorCaches.Append("Interner").Sum(cache => BytesOf(cache, census));

    private IChurner Churner(string name) => Grains.GetGrain<IChurner>(name);

    /// <param name="use">Uses a name, and gives it up.</param>
    /// <param name="callers">A state machine remembers the commands of 4,096 slots. Few callers fill these soonest.</param>
    private async Task AssertLevelsOffAsync(Func<string, Task> use, int callers = 1)
    {
        await UseAsync(4 * Names, callers, use);
        var (before, growth) = (await SettleAsync(), new List<long>());
        while (growth.Count < Window || growth[^Window..].Order().ElementAt(Window / 2) > BytesPerNameMax)
        {
            Assert.True(growth.Count < RoundsMax, $"The memory keeps growing. Bytes per name in each round: {string.Join(", ", growth)}.");
            await UseAsync(Names, callers, use);
            var now = await SettleAsync();
            growth.Add((Total(now) - Total(before)) / Names);
            var owners = now.Select(owner => (owner.Key, Bytes: (owner.Value - before.GetValueOrDefault(owner.Key)) / Names));
            output.WriteLine($"{growth[^1]} bytes per name. {string.Join(", ", owners.Where(owner => owner.Bytes > BytesPerNameMax / 2))}");
            before = now;
        }
    }

    /// <summary>What the silo holds without the grains of the round, once that has stopped shrinking.</summary>
    private async Task<Dictionary<string, long>> SettleAsync()
    {
        var (table, end) = (Silo.GetRequiredService<WriteOnceReminderTable>(), TestContext.Current.CancellationToken);
        await Eventually.IsAsync("all reminders are unregistered", async () => (await table.ReadRows(0, 0, end)).Reminders.Count == 0);
        await Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);
        for (var before = HeapCensus.Take(Silo); ; )
        {
            await Task.Delay(1.5 * Second, end);
            var now = HeapCensus.Take(Silo);
            if (Total(before) - Total(now) < Names * BytesPerNameMax)
                return now;
            before = now;
        }
    }
}
