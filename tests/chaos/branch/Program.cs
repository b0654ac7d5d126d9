using Actors;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Bank;
using Orleans.Configuration;
using Orleans.Metadata;

// The sample Bank with all other features, for tests/acceptance, tests/chaos/servers and tests/chaos/moments. Its settings make it a local
// silo, a node or a guest. The setting Version is the version of IBill, and the class Ticker comes with version 3.
var builder = WebApplication.CreateBuilder(args);
var (settings, services) = (builder.Configuration, builder.Services);
var (version, sabotage) = (settings.GetValue<int>("Version"), settings["Sabotage"]);

builder.UseOrleans(silo =>
    silo.UseWriteOnceLocalhost(settings.GetValue("LocalPort", 7100))
        .AddWriteOnceGrainStorage("sessions", o => o.ExpireAfter = TimeSpan.FromSeconds(8))
        .UseTransactions()
        .UseWriteOnceReminders()
        .AddWriteOnceJournalStorage()
        .UseJournaledDurableJobs()
        .AddWriteOnceStreams("events")
        .AddWriteOnceGrainDirectory("strong")
);
services.AddSingleton<Teller>().AddSingleton<LockService>().AddClusterSingleton<Auditor>("auditor");
services.AddSchedule<Statement>("statement", "*/2 * * * * *", o => o.Missed = sabotage == "missed" ? Missed.RunLatest : Missed.RunAll);
if (settings["SettingsCopy"] is { } copy)
    settings.AddWriteOnceMap("config/", copy);
if (settings["Totals"] is not null)
    services.AddStateFeed<Totals>("totals", "cart");

services.AddSingleton<IGrainInterfacePropertiesProvider>(new BillVersion(version));
services.PostConfigure<GrainTypeOptions>(o => o.Classes.RemoveWhere(grain => version < 3 && grain == typeof(Ticker)));
services.Configure<ReminderOptions>(o => o.MinimumReminderPeriod = Ticker.Period);
services.Configure<TransactionalStateOptions>(o =>
    o.PrepareTimeout = o.RemoteTransactionPingFrequency = o.ConfirmationRetryDelay = TimeSpan.FromSeconds(3)
);
if (sabotage == "subscriber")
    services.Configure<StreamPullingAgentOptions>("events", o => o.MaxEventDeliveryTime = TimeSpan.FromSeconds(2));

// By default, Orleans may take minutes to adopt the reminders and jobs of a dead silo, and gives a job up after a few attempts.
if (settings.GetValue<TimeSpan?>("AdoptWithin") is { } within)
{
    services.Configure<ReminderOptions>(o => o.RefreshReminderListPeriod = within);
    services.Configure<DurableJobsOptions>(o =>
    {
        (o.ShardCheckInterval, o.ShardClaimRampUpDuration, o.MaxAdoptedCount) = (within, TimeSpan.Zero, 100);
        o.ShouldRetry = (_, _) => DateTimeOffset.UtcNow.AddSeconds(1);
    });
}

var app = builder.Build();
app.MapBank();
app.MapWriteOnceApi("/api", api => api.TrustLocalhost = true);
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });

var branch = app.MapGroup("/branch");
branch.MapPut("/bills/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IBill>(id).SendAsync());
branch.MapGet("/bills/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IBill>(id).WhereAsync());
branch.MapPut("/tickers/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ITicker>(id).StartAsync());
branch.MapPut("/carts/{id}/{total}", (string id, int total, IGrainFactory grains) => grains.GetGrain<ICart>(id).SetAsync(total));
branch.MapGet("/carts", async (string[] id, IGrainFactory grains) =>
    string.Concat(await Task.WhenAll(id.Select(async cart => $"{cart} {await grains.GetGrain<ICart>(cart).ReadAsync()}\n")))
);
branch.MapGet("/silos", (IClusterMembershipService silos) =>
    string.Concat(silos.CurrentSnapshot.Members.Values.Select(silo => $"{silo.Name} {silo.SiloAddress} {silo.Status}\n"))
);
branch.MapPost("/exhaust/memory", () => new Thread(Exhaustion.Leak) { IsBackground = true }.Start());
branch.MapPost("/exhaust/threads", () => new Thread(Exhaustion.Block) { IsBackground = true }.Start());
branch.MapPut("/customers/{id}/{text}", (string id, string text, IGrainFactory grains) => grains.GetGrain<ICustomer>(id).SetAsync(text));
branch.MapGet("/customers/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ICustomer>(id).ReadAsync());
branch.MapDelete("/customers/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ICustomer>(id).ClearAsync());
branch.MapPut("/sessions/{id}/{text}", (string id, string text, IGrainFactory grains) => grains.GetGrain<ISession>(id).SetAsync(text));
branch.MapGet("/sessions/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ISession>(id).ReadAsync());
branch.MapPut("/parcels/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IDepot>("main").OrderAsync(id));
branch.MapGet("/parcels/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IDepot>("main").TrackAsync(id));
branch.MapGet("/motto", () => settings["Motto"]);
branch.MapPut("/draws/{id}", (string id, LockService locks, CancellationToken closed) =>
    locks.RunOnceAsync($"draws/{id}", (_, _) => Task.FromResult(Guid.NewGuid()), closed)
);

// The map is closed at once, so only the nodes can end the item.
branch.MapPut("/offers/{id}", async (string id, IRegisters registers) =>
{
    await using var offers = new KeyValueMap(registers, "offers");
    await offers.SetAsync(id, [], expiresAfter: TimeSpan.FromSeconds(8));
});
app.Run();
