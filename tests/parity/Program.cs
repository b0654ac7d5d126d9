using System.Collections.Concurrent;
using Autofac.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Serialization;
using Parity;
using StackExchange.Redis;

// An application that reports what it observes, for the parity tests of tests/acceptance. With the setting Redis it runs on Orleans' own
// providers, and otherwise on ours. Nothing else differs. The setting Hostile adds Autofac and a filter for tenants.
var builder = WebApplication.CreateBuilder(args);
var (settings, services) = (builder.Configuration, builder.Services);
var port = settings.GetValue("LocalPort", 7100);
var timeout = TimeSpan.FromMinutes(2);

builder.UseOrleans(silo =>
{
    silo.UseTransactions();
    if (settings["Redis"] is { } address)
    {
        var redis = ConfigurationOptions.Parse(address);
        redis.ConnectTimeout = redis.SyncTimeout = redis.AsyncTimeout = (int)timeout.TotalMilliseconds;
        silo.UseLocalhostClustering(port, port + 1)
            .AddRedisGrainStorageAsDefault(o => o.ConfigurationOptions = redis)
            .UseInMemoryReminderService()
            // Otherwise Orleans reads no plain state class back.
            .Configure<OrleansJsonSerializerOptions>(o => o.AllowAllTypes = true);
    }
    else
        silo.UseWriteOnceLocalhost(port).UseWriteOnceReminders();
});

if (settings.GetValue<bool>("Hostile"))
{
    builder.Host.UseServiceProviderFactory(new AutofacServiceProviderFactory());
    var tenants = new TenantFilter();
    services.AddSingleton<IIncomingGrainCallFilter>(tenants).AddSingleton<IOutgoingGrainCallFilter>(tenants);
}

// Ahead of the providers' filters, which could otherwise hold a tick unseen.
services.Insert(0, ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, SentTicks>());
services.AddHealthChecks();
services.Configure<ReminderOptions>(o => o.MinimumReminderPeriod = Scenarios.Period);

// On a slow machine, Orleans' defaults would end calls, activations and transactions that are only late.
services.Configure<SiloMessagingOptions>(o => o.ResponseTimeout = o.SystemResponseTimeout = timeout);
services.Configure<GrainCollectionOptions>(o => o.ActivationTimeout = timeout);
services.Configure<TransactionalStateOptions>(o => o.LockTimeout = o.LockAcquireTimeout = o.PrepareTimeout = timeout);

var app = builder.Build();
var scenarios = ActivatorUtilities.CreateInstance<Scenarios>(app.Services);
var observations = new ConcurrentDictionary<string, Task<string>>();
app.MapHealthChecks("/health/ready", new() { Predicate = _ => false });

// A scenario runs once, so a caller can ask again after a timeout.
app.MapGet("/scenarios/{name}", (string name) => observations.GetOrAdd(name, ObserveAsync));
app.Run();

async Task<string> ObserveAsync(string name)
{
    RequestContext.Set(TenantFilter.Tenant, "acme");
    try
    {
        return await Task.Run(typeof(Scenarios).GetMethod(name)!.CreateDelegate<Func<Task<string>>>(scenarios)).WaitAsync(1.5 * timeout);
    }
    catch (Exception exception)
    {
        return $"{exception}\n{Counters.Report()}";
    }
}
