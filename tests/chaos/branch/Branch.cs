using Actors;
using Bank;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Streams;
using Orleans.Streams.Core;

[assembly: HostingStartup(typeof(Branch))]

/// <summary>What tests/chaos/servers adds to the sample Bank, whose Program.cs stays as it is. The setting <c>Version</c> is the version of
/// <see cref="IBill"/>, and the class <see cref="Ticker"/> comes with version 3.</summary>
public sealed class Branch : IHostingStartup, IStartupFilter
{
    public void Configure(IWebHostBuilder builder) =>
        builder.ConfigureServices(
            (host, services) =>
            {
                var (version, sabotage) = (host.Configuration.GetValue<int>("Version"), host.Configuration["Sabotage"]);
                services.AddSingleton<IStartupFilter>(this).AddSingleton<IGrainInterfacePropertiesProvider>(new BillVersion(version));
                services.PostConfigure<GrainTypeOptions>(o => o.Classes.RemoveWhere(grain => version < 3 && grain == typeof(Ticker)));
                services.PostConfigure<ReminderOptions>(o => o.MinimumReminderPeriod = Ticker.Period);
                services.AddSchedule<Statement>("statement", "*/2 * * * * *", o =>
                    o.Missed = sabotage == "missed" ? Missed.RunLatest : Missed.RunAll
                );
                if (sabotage == "subscriber")
                    services.Configure<StreamPullingAgentOptions>("events", o => o.MaxEventDeliveryTime = TimeSpan.FromSeconds(2));
            }
        );

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Map("/branch", branch => branch.UseRouting().UseEndpoints(Map));
            next(app);
        };

    private static void Map(IEndpointRouteBuilder app)
    {
        app.MapPut("/bills/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IBill>(id).SendAsync());
        app.MapGet("/bills/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IBill>(id).WhereAsync());
        app.MapPut("/tickers/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ITicker>(id).StartAsync());
        app.MapPut("/carts/{id}/{total}", (string id, int total, IGrainFactory grains) => grains.GetGrain<ICart>(id).SetAsync(total));
        app.MapGet("/carts", async (string[] id, IGrainFactory grains) =>
            string.Concat(await Task.WhenAll(id.Select(async cart => $"{cart} {await grains.GetGrain<ICart>(cart).ReadAsync()}\n")))
        );
        app.MapGet("/silos", (IClusterMembershipService silos) =>
            string.Concat(silos.CurrentSnapshot.Members.Values.Select(silo => $"{silo.Name} {silo.SiloAddress} {silo.Status}\n"))
        );
        app.MapPost("/exhaust/memory", () => new Thread(Leak) { IsBackground = true }.Start());
        app.MapPost("/exhaust/threads", () => new Thread(Block) { IsBackground = true }.Start());
    }

    /// <summary>Takes all that DOTNET_GCHeapHardLimit allows, and then whatever becomes free.</summary>
    private static void Leak()
    {
        List<byte[]> kept = new(100_000);
        while (true)
            try
            {
                kept.Add(new byte[4000]);
            }
            catch (OutOfMemoryException)
            {
                Thread.Sleep(200);
            }
    }

    /// <summary>Blocks threads faster than the pool adds them, so the silo's own work still runs, but later and later.</summary>
    private static void Block()
    {
        for (var isNoted = false; ; Thread.Sleep(50))
        {
            var queued = Environment.TickCount64;
            ThreadPool.QueueUserWorkItem(_ =>
            {
                if (Environment.TickCount64 - queued > 5000 && !Interlocked.Exchange(ref isNoted, true))
                    Events.Note("exhausted threads");
                Thread.Sleep(3000);
            });
        }
    }
}

public interface IBill : IGrainWithStringKey
{
    Task SendAsync();

    /// <summary>The name of the silo that has the activation.</summary>
    Task<string> WhereAsync();
}

/// <summary>A state, and a reminder that has a single tick.</summary>
public sealed class Bill([PersistentState("bill")] IPersistentState<int> bill, ILocalSiloDetails silo) : Grain, IBill, IRemindable
{
    public async Task SendAsync()
    {
        bill.State = int.Parse(this.GetPrimaryKeyString());
        await bill.WriteStateAsync();
        await this.RegisterOrUpdateReminder("due", TimeSpan.FromSeconds(20), TimeSpan.FromDays(1));
    }

    public Task<string> WhereAsync() => Task.FromResult(silo.Name);

    public Task ReceiveReminder(string reminderName, TickStatus status) => Events.Note($"due {bill.State}");
}

public sealed class BillVersion(int version) : IGrainInterfacePropertiesProvider
{
    public void Populate(Type interfaceType, GrainInterfaceType grainInterfaceType, Dictionary<string, string> properties)
    {
        if (interfaceType == typeof(IBill))
            properties[WellKnownGrainInterfaceProperties.Version] = $"{version}";
    }
}

/// <summary>Notes every event of the bank. An inbox keeps only ten.</summary>
[ImplicitStreamSubscription("payments")]
public sealed class Ledger(IConfiguration settings) : Grain, IGrainWithStringKey, IStreamSubscriptionObserver
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) =>
        handles
            .Create<Payment>()
            .ResumeAsync(
                async (payment, _) =>
                {
                    await Events.Note($"got {payment.Id}");
                    if (settings["Sabotage"] == "subscriber" && payment.Id == "c1-3")
                        throw new InvalidOperationException("Sabotage.");
                }
            );
}

public sealed class Statement : IScheduledJob
{
    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Events.Note($"ran {attempt.Planned.ToUnixTimeSeconds()}");
}
