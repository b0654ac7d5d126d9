using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Scheduling.Tests;

/// <summary>Three nodes with one schedule, without silos: their registers are in memory, and each has a clock that only a test
/// moves.</summary>
internal sealed class ScheduledNodes(string name = ScheduledNodes.Schedule) : IAsyncDisposable
{
    public const string Schedule = "report";

    /// <summary>A Thursday.</summary>
    public static readonly DateTimeOffset Start = new(2026, 12, 24, 12, 0, 0, TimeSpan.Zero);

    private static readonly string[] Names = ["n1", "n2", "n3"];

    private readonly MemoryRegisters _registers = new();
    private readonly Dictionary<string, IHost> _hosts = [];

    public Dictionary<string, FakeTimeProvider> Clocks { get; } = Names.ToDictionary(node => node, _ => new FakeTimeProvider(Start));

    public Dictionary<string, MemoryRegisters> Registers { get; } = [];

    /// <summary>What the jobs do; nothing by default.</summary>
    public Func<string, ScheduledAttempt, CancellationToken, Task> Work { get; set; } = (_, _, _) => Task.CompletedTask;

    /// <summary>What the disposal of a job does; nothing by default.</summary>
    public Action Disposal { get; set; } = () => { };

    /// <summary>Where the nodes log; nowhere by default.</summary>
    public ILoggerProvider? Log { get; set; }

    /// <summary>Adds further services to a node.</summary>
    public Action<string, IServiceCollection>? Services { get; set; }

    /// <summary>The attempts that have begun.</summary>
    public ConcurrentQueue<(string Node, ScheduledAttempt Attempt)> Begun { get; } = [];

    public ISchedules this[string node] => _hosts[node].Services.GetRequiredService<ISchedules>();

    public IHost HostOf(string node) => _hosts[node];

    public ScheduleStore StoreOf(string node) => _hosts[node].Services.GetRequiredService<ScheduleStore>();

    /// <summary>Starts some nodes, or all.</summary>
    public async Task StartAsync(string expression, Action<ScheduleOptions>? configure = null, params string[] nodes)
    {
        foreach (var node in nodes.Length == 0 ? Names : nodes)
        {
            var builder = Host.CreateEmptyApplicationBuilder(null);
            builder.Services.AddLogging(logging => logging.ClearProviders());
            if (Log is not null)
                builder.Services.AddSingleton(Log);
            builder.Services.Configure<ClusterOptions>(options => options.ServiceId = "shop");
            builder.Services.AddSingleton<IRegisters>(Registers[node] = _registers.Connect());
            builder.Services.AddSingleton<IClockNodes>(new Nodes(node, this));
            builder.Services.AddKeyedSingleton<TimeProvider>(ScheduleStore.Clock, Clocks[node]);
            builder.Services.AddSingleton(this).AddSingleton(new Place(node));
            builder.Services.AddSchedule<Job>(name, expression, options =>
            {
                // Time moves in great steps, and no attempt is to lose its lock.
                options.Lease = TimeSpan.FromHours(12);
                configure?.Invoke(options);
            });
            Services?.Invoke(node, builder.Services);
            _hosts[node] = builder.Build();
            await _hosts[node].StartAsync(TestContext.Current.CancellationToken);
        }
    }

    public async Task StopAsync(params string[] nodes)
    {
        foreach (var node in nodes.Length == 0 ? Names : nodes)
            if (_hosts.Remove(node, out var host))
            {
                await host.StopAsync(TestContext.Current.CancellationToken);
                await ((IAsyncDisposable)host).DisposeAsync();
            }
    }

    /// <summary>Moves some clocks, or all.</summary>
    public void Move(TimeSpan time, params string[] nodes)
    {
        foreach (var node in nodes.Length == 0 ? Names : nodes)
            Clocks[node].Advance(time);
    }

    /// <summary>Moves all clocks in steps until something holds.</summary>
    public Task MoveUntilAsync(string what, TimeSpan step, Predicate<ScheduleStatus> holds) => Eventually.IsAsync(what, async () =>
        {
            if (holds(await ShowAsync()))
                return true;
            Move(step);
            return false;
        });

    public Task UntilBegunAsync(int count) => Eventually.IsAsync($"{count} attempts begin", () => Task.FromResult(Begun.Count >= count));

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(string node = "n2") =>
        _hosts[node].Services.GetRequiredService<IProblemSource>().FindProblemsAsync(TestContext.Current.CancellationToken);

    public async Task<ScheduleStatus> ShowAsync(string node = "n2") =>
        Assert.Single(await this[node].ListAsync(TestContext.Current.CancellationToken));

    /// <summary>Waits until the schedule is in some state, as all nodes see it.</summary>
    public async Task<ScheduleStatus> UntilAsync(string what, Predicate<ScheduleStatus> holds, string node = "n2")
    {
        ScheduleStatus? status = null;
        await Eventually.IsAsync(what, async () => holds(status = await ShowAsync(node)));
        return status!;
    }

    /// <summary>Waits until a majority knows the calendar, from which time on it counts.</summary>
    public Task UntilKnownAsync(string calendar, int nodes = 3) => UntilStoredAsync(calendar, schedule =>
        {
            var known = schedule.Known.Values.Where(each => each.Calendar.StartsWith(calendar, StringComparison.Ordinal));
            return known.Count() == nodes;
        });

    /// <summary>Waits until the stored schedule is in some state.</summary>
    public Task UntilStoredAsync(string what, Predicate<Protocol.Scheduling.Schedule> holds) => Eventually.IsAsync(what, async () =>
        {
            var store = StoreOf(_hosts.Keys.First());
            return (await store.ReadAsync(TestContext.Current.CancellationToken)).Find(name) is { } schedule && holds(schedule);
        });

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts.Values)
            await ((IAsyncDisposable)host).DisposeAsync();
    }

    private sealed record Place(string Node);

    private sealed class Nodes(string own, ScheduledNodes nodes) : IClockNodes
    {
        public string Own => own;

        public IReadOnlyList<string> All => Names;

        public IReadOnlyList<string> Up => [.. nodes._hosts.Keys];
    }

    private sealed class Job(ScheduledNodes nodes, Place place) : IScheduledJob, IDisposable
    {
        public void Dispose() => nodes.Disposal();

        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
        {
            nodes.Begun.Enqueue((place.Node, attempt));
            return nodes.Work(place.Node, attempt, lost);
        }
    }
}
