using Actors.Log.Locks;
using Actors.Server.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.TestingHost;

namespace Actors.Features.Tests;

/// <summary>An application with every feature, on three silos of Orleans' test cluster.</summary>
public sealed class Shop : IAsyncLifetime
{
    private readonly TempDirectory _settings = new();

    public InProcessTestCluster Cluster { get; private set; } = null!;

    public Events Events { get; } = new();

    /// <summary>Each release ends the work of one <see cref="Auditor"/>.</summary>
    public SemaphoreSlim AuditEnds { get; } = new(0);

    public async ValueTask InitializeAsync() =>
        Cluster = await new InProcessTestClusterBuilder(3)
            .UseWriteOnceInMemory()
            .ConfigureSiloHost((silo, host) => host.Configuration.AddWriteOnceMap("config/", Path.Combine(_settings.Path, silo.SiloName)))
            .ConfigureSilo((_, silo) => AddFeatures(silo.ConfigureServices(AllowForSlowMachine)))
            .DeployAsync();

    public async ValueTask DisposeAsync()
    {
        await Cluster.KillAllAsync();
        await Cluster.DisposeAsync();
        _settings.Dispose();
    }

    public static void AllowForSlowMachine(IServiceCollection services) =>
        services
            .AddSingleton(new LockOptions { Lease = Hang.OfWait })
            .Configure<WriteOnceOptions>(o => o.OperationTimeout = TimeSpan.FromSeconds(25))
            .Configure<TransactionalStateOptions>(o => o.LockTimeout = o.LockAcquireTimeout = o.PrepareTimeout = Hang.OfWait);

    private void AddFeatures(ISiloBuilder silo)
    {
        silo.AddWriteOnceGrainStorage("sessions", o => o.ExpireAfter = TimeSpan.FromSeconds(2))
            .UseTransactions()
            .UseWriteOnceReminders()
            .AddWriteOnceJournalStorage()
            .UseJournaledDurableJobs()
            .AddWriteOnceStreams("events")
            .AddWriteOnceGrainDirectory("strong");
        silo.Services.AddSingleton(Events)
            .AddSingleton(AuditEnds)
            .AddSingleton<LockService>()
            .AddClusterSingleton<Auditor>("auditor", o => o.Lease = o.Pause = Hang.OfWait)
            .AddSchedule<Invoicing>("invoicing", "*/2 * * * * *")
            .AddStateFeed<CartFeed>("carts", "cart");
    }
}
