using System.Diagnostics;
using System.Net;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems.Actors;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Reminders;
using Orleans.Reminders.Diagnostics;
using Orleans.Streams;

namespace Actors.Bench.ManySilos;

/// <summary>The argument of a <see cref="GuestProcess"/>.</summary>
/// <param name="Part">Decides which features the silos have.</param>
/// <param name="First">The number of its first silo, from 0.</param>
/// <param name="Directory">The data of nodes.</param>
/// <param name="Socket">Where it takes orders.</param>
internal sealed record GuestSettings(SilosPart Part, bool OnPostgres, int First, string Directory, string Socket)
{
    /// <summary>Whether Orleans' memory streams take the place of ours.</summary>
    public bool HasMemoryStreams { get; init; }
}

/// <summary>Silos of an application in one process, each with its own host and connections. It also runs with the assemblies of an earlier
/// release, so it uses only the public API.</summary>
internal sealed class GuestProcess(GuestSettings settings) : IObserver<ReminderEvents.ReminderServiceEvent>
{
    /// <summary>The command that starts it.</summary>
    public const string Command = "many-silos";

    private const int FirstPort = 7800,
        StartsAtOnce = 5;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(20);

    private readonly List<IHost> _hosts = [];
    private int _loaded;

    private bool HasSchedule => settings is { Part: SilosPart.Guests, OnPostgres: false };

    private IServiceProvider[] Silos => [.. _hosts.Select(host => host.Services)];

    /// <param name="cancellationToken">Stops it gracefully.</param>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var loads = ReminderEvents.ServiceEvents.Subscribe(this);
        // Counting would slow the loads whose speed is measured.
        using var fetched = settings.Part is SilosPart.Reminders or SilosPart.Streams ? new FetchedBytes() : null;
        try
        {
            await OrderSocket.ServeAsync<GuestOrder>(settings.Socket, (order, token) => RunAsync(order, fetched, token), cancellationToken);
        }
        finally
        {
            await Task.WhenAll(_hosts.Select(host => host.StopAsync(CancellationToken.None)));
        }
    }

    public void OnNext(ReminderEvents.ReminderServiceEvent value)
    {
        if (value is ReminderEvents.ReminderServiceStarted)
            Interlocked.Increment(ref _loaded);
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    public static async Task UntilAsync(Func<bool> holds, CancellationToken token)
    {
        while (!holds())
            await Task.Delay(Poll, token);
    }

    private static async Task<Measurement> NoneAsync(Task work)
    {
        await work;
        return Measurement.None;
    }

    private Task<Measurement> RunAsync(GuestOrder order, FetchedBytes? fetched, CancellationToken token) =>
        order switch
        {
            GuestOrder.Grow grow => NoneAsync(GrowAsync(grow, token)),
            GuestOrder.Agree agree => NoneAsync(AgreeAsync(agree.Silos, token)),
            GuestOrder.Call call => new GuestLoads(Silos, call.Load).RunAsync(call.Times, call.PerSecond, hasServers: HasSchedule, token),
            GuestOrder.Follow => NoneAsync(Task.WhenAll(GuestLoad.All.Select(load => new GuestLoads(Silos, load).OpenAsync(token)))),
            GuestOrder.CountPolls => Task.FromResult(Measurement.None with { Polls = PollCounter.Polls }),
            GuestOrder.Deliver deliver => GuestStreams.DeliverAsync(Silos, deliver.Load, deliver.Times, token),
            GuestOrder.Occur => EachSecond.MeasureAsync(Silos[0], token),
            GuestOrder.Remind remind => NoneAsync(RemindedUser.FillAsync(Silos, remind.Users, token)),
            GuestOrder.Drain drain => new GuestStreams(Silos[0]).DrainAsync(drain.MB, fetched!, token),
            GuestOrder.Produce => NoneAsync(new GuestStreams(Silos[0]).ProduceAsync()),
            GuestOrder.Weigh => WeighAsync(fetched!),
            GuestOrder.Set set => new GuestReminders(Silos).SetAsync(set, token),
            GuestOrder.Forget forget => NoneAsync(new GuestReminders(Silos).ForgetAsync(forget.From, forget.To, token)),
            GuestOrder.List list => new GuestReminders(Silos).ListAsync(list.Reminders, list.Times, token),
            GuestOrder.Register register => new GuestReminders(Silos).RegisterAsync(register.Times, token),
            GuestOrder.Watch watch => GuestReminders.WatchAsync(watch.Window, token),
            GuestOrder.Activate activate => new GuestReminders(Silos).ActivateAsync(activate.Users, token),
            GuestOrder.CatchUp backlog => GuestReminders.DrainAsync(backlog.Reminders, () => GrowAsync(new(1), token), token),
            _ => throw new UnreachableException(),
        };

    private static async Task<Measurement> WeighAsync(FetchedBytes fetched) =>
        Measurement.None with
        {
            Bytes = await fetched.ReadAsync(),
            HeapBytes = GC.GetTotalMemory(forceFullCollection: true),
        };

    private async Task GrowAsync(GuestOrder.Grow order, CancellationToken token)
    {
        foreach (var numbers in Enumerable.Range(settings.First + _hosts.Count, order.Silos - _hosts.Count).Chunk(StartsAtOnce))
        {
            var hosts = Array.ConvertAll(numbers, number => ActorsHosts.Silo(silo => Configure(silo, number, order.IsYesterday)));
            _hosts.AddRange(hosts);
            await Task.WhenAll(hosts.Select(host => host.StartAsync(token)));
        }
        await UntilAsync(() => Volatile.Read(ref _loaded) >= order.Silos, token);
    }

    private async Task AgreeAsync(int count, CancellationToken token)
    {
        foreach (var silo in Silos)
            await UntilAsync(() => silo.GetRequiredService<IClusterManifestProvider>().Current.Silos.Count == count, token);
        if (settings.OnPostgres)
            return;
        // A new cluster takes the latest format some seconds after its start.
        while ((await Silos[0].GetRequiredService<IClusterOperator>().GetStatusAsync(token)).Next is not null)
            await Task.Delay(25 * Poll, token);
        if (HasSchedule)
            await EachSecond.PauseAsync(Silos[0], token);
    }

    private void Configure(ISiloBuilder silo, int number, bool isYesterday)
    {
        silo.ConfigureLogging(logging =>
            logging.AddSimpleConsole(lines => lines.TimestampFormat = "HH:mm:ss.fff ").SetMinimumLevel(LogLevel.Warning)
        );
        string[] nodes = [.. Enumerable.Range(0, SiloSettings.Count).Select(SiloSettings.LoopbackOf)];
        if (settings.Part.IsOnNodes())
            silo.UseNode(number, nodes, Path.Combine(settings.Directory, ActorsHosts.NameOf(number)));
        else
            silo.ConfigureEndpoints(IPAddress.Loopback, FirstPort + number, gatewayPort: 0);
        if (settings.OnPostgres)
        {
            PostgresServers.AddMembershipAndReminders(silo, number);
            return;
        }
        ActorsHosts.CompleteSocketsInline();
        if (!settings.Part.IsOnNodes())
            silo.UseNode(SiloSettings.Count + number, nodes, "").UseWriteOnce(options => options.Votes = false);
        silo.UseWriteOnceReminders();
        if (isYesterday)
            silo.Services.AddKeyedSingleton<TimeProvider, ClockOfYesterday>(ReminderTimeProviderNames.Reminders);
        silo.Services.AddSingleton(services => new KeyValueMap(services.GetRequiredService<IRegisters>()));
        silo.Services.AddSingleton(services => new LockService(services.GetRequiredService<IRegisters>()));
        if (settings.Part == SilosPart.Idle)
            silo.AddOutgoingGrainCallFilter<PollCounter>();
        if (settings.HasMemoryStreams)
            silo.AddMemoryStreams(GuestStreams.Provider, streams => streams.ConfigureStreamPubSub(StreamPubSubType.ImplicitOnly));
        else if (settings.Part is SilosPart.Guests or SilosPart.Nodes or SilosPart.Streams or SilosPart.Events or SilosPart.GuestEvents)
            GuestStreams.Add(silo, hasBacklog: settings.Part == SilosPart.Streams);
        if (HasSchedule)
            EachSecond.Add(silo.Services);
    }
}
