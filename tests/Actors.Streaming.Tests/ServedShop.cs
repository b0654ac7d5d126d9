using System.Collections.Concurrent;
using Actors.Log.Locks;
using Actors.Operations;
using Actors.Server.Clustering.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

/// <summary>Three nodes without any class or feature, and applications on guests.</summary>
internal sealed class ServedShop : IAsyncDisposable
{
    public const string Provider = "events",
        Often = "often";

    private readonly TempDirectory _copies = new();
    private readonly List<string> _clients = [];

    public NodeSet Nodes { get; } = new();

    /// <summary>Takes the log of a process, by the process's name.</summary>
    public Func<string, LogLines>? Logs { get; init; }

    /// <summary>What the application has done, as in <c>g1 tick ada</c>.</summary>
    public ConcurrentQueue<string> Done { get; } = [];

    public ConcurrentQueue<ScheduledAttempt> Attempts { get; } = [];

    public OperatorClient Operator =>
        field ??= OperatorClient.At(
            Nodes.Services("n1").GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value.Nodes["n2"],
            new SocketsHttpHandler(),
            hasTls: false,
            "ada@laptop"
        );

    public Task StartNodesAsync() =>
        Nodes.StartAsync((silo, node) => AddLog(node, Only(null, silo.UseWriteOnce(o => Nodes.Fill(o, node))).Services));

    public async Task<IServiceProvider> StartClientAsync(string name)
    {
        var host = SiloHosts.Build(builder =>
            builder.UseOrleansClient(client =>
            {
                client.Configure<ClusterOptions>(o => o.ServiceId = "shop").AddWriteOnceStreams(Provider);
                foreach (var (node, address) in Nodes.Nodes)
                    client.UseWriteOnce(o => o.Nodes[node] = address);
                AddLog(name, client.Services);
            })
        );
        await Nodes.StartAsync(name, host);
        _clients.Add(name);
        return host.Services;
    }

    public Task StartShopAsync(string guest) => StartAsync(guest, "shop", typeof(Customer), silo =>
        {
            silo.UseWriteOnceReminders().AddWriteOnceStreams(Provider);
            silo.Configure<ReminderOptions>(o => o.MinimumReminderPeriod = TimeSpan.FromSeconds(1));
            silo.Services.AddSchedule<Work>(Often, "* * * * * *", o => o.Missed = Missed.RunAll).AddClusterSingleton<Work>("leader");
            ((IConfigurationBuilder)silo.Configuration).AddWriteOnceMap("config/", Path.Combine(_copies.Path, $"{guest}.json"));
        });

    /// <summary>Another application, whose subscriber refuses the event 1.</summary>
    public Task StartBillingAsync(string guest) =>
        StartAsync(guest, "billing", typeof(Refuser), silo =>
            silo.AddWriteOnceStreams("bills", o => o.Queues = 1)
                .Services.Configure<StreamPullingAgentOptions>("bills", o => o.MaxEventDeliveryTime = TimeSpan.FromSeconds(1))
        );

    /// <summary>An application with only the schedule, and a wrong clock.</summary>
    public Task StartWithClockAsync(string guest, TimeSpan ahead) =>
        StartAsync(guest, "shop", null, silo =>
            silo.Services.AddKeyedSingleton<TimeProvider>("Actors.Scheduling", new WrongClock(ahead))
                .AddSchedule<Work>(Often, "* * * * * *")
        );

    public ICustomer CustomerOf(string guest, string name) =>
        Nodes.Services(guest).GetRequiredService<IGrainFactory>().GetGrain<ICustomer>(name);

    public Task SendAsync(string guest, string space, string customer, int number) =>
        StreamCluster.StreamOf<int>(Nodes.Services(guest), Provider, StreamId.Create(space, customer)).OnNextAsync(number);

    public async Task<string> RunOnceAsync(string guest)
    {
        await using var locks = new LockService(Nodes.Services(guest).GetRequiredService<IRegisters>());
        return await locks.RunOnceAsync("report", (_, _) => Task.FromResult(guest), TestContext.Current.CancellationToken);
    }

    /// <summary>Waits until guests whose names begin with a letter have done some things.</summary>
    public async Task UntilAsync(char guests, params IEnumerable<string> things)
    {
        foreach (var thing in things)
            await Eventually.IsAsync($"{guests}: {thing}", () =>
                Task.FromResult(Done.Any(line => line[0] == guests && line.Split(' ', 2)[1] == thing))
            );
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_clients.Select(client => Nodes.StopAsync(client, abruptly: true)));
        await Nodes.DisposeAsync();
        _copies.Dispose();
    }

    private static ISiloBuilder Only(Type? own, ISiloBuilder silo) =>
        silo.ConfigureServices(services =>
            services.PostConfigure<GrainTypeOptions>(o =>
                o.Classes.RemoveWhere(grain => grain.Assembly == typeof(ServedShop).Assembly && grain != own)
            )
        );

    private Task StartAsync(string guest, string service, Type? grain, Action<ISiloBuilder> configure) =>
        Nodes.StartGuestAsync(guest, silo =>
        {
            silo.Configure<ClusterOptions>(o => o.ServiceId = service);
            silo.Services.AddSingleton(Attempts).AddSingleton(new Diary(line => Done.Enqueue($"{guest} {line}")));
            configure(Only(grain, silo));
            AddLog(guest, silo.Services);
        });

    private void AddLog(string process, IServiceCollection services)
    {
        if (Logs is not null)
            services.AddLogging(logging => logging.AddProvider(Logs(process)));
    }

    private sealed class WrongClock(TimeSpan ahead) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + ahead;
    }

    private sealed class Work(Diary note, ConcurrentQueue<ScheduledAttempt> attempts) : IScheduledJob, IClusterSingleton
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
        {
            attempts.Enqueue(attempt);
            note("occurrence");
            return Task.CompletedTask;
        }

        public Task ExecuteAsync(Leadership term, CancellationToken lost)
        {
            note("term");
            return Task.Delay(Timeout.Infinite, lost);
        }
    }
}

internal delegate void Diary(string line);

internal interface ICustomer : IGrainWithStringKey
{
    Task RemindAsync(string name, TimeSpan due, TimeSpan period);

    Task SubscribeAsync();
}

[ImplicitStreamSubscription(Implicit)]
internal sealed class Customer(Diary note) : Grain, ICustomer, IRemindable, IStreamSubscriptionObserver
{
    public const string Implicit = "orders",
        Explicit = "offers";

    private string Name => this.GetPrimaryKeyString();

    public Task RemindAsync(string name, TimeSpan due, TimeSpan period) => this.RegisterOrUpdateReminder(name, due, period);

    public Task SubscribeAsync() =>
        this.GetStreamProvider(ServedShop.Provider).GetStream<int>(Explicit, Name).SubscribeAsync(Take(Explicit));

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) =>
        handles.Create<int>().ResumeAsync(Take(handles.StreamId.GetNamespace()!));

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        note($"{reminderName} {Name}");
        return Task.CompletedTask;
    }

    private Func<int, StreamSequenceToken?, Task> Take(string space) =>
        (number, _) =>
        {
            note($"{space} {Name} {number}");
            return Task.CompletedTask;
        };
}
