using System.Net;
using Actors.Server.Clustering;
using Actors.Upgrade.Tests.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Storage;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>An application of three silos in this process that stores something of each kind that a release has.</summary>
internal sealed class StoredApplication : IAsyncDisposable
{
    private readonly Release _release;
    private readonly IReadOnlyList<IHost> _silos;
    private readonly bool _restored;

    private StoredApplication(Release release, string data, bool restored)
    {
        var nodes = FreePorts.Cluster(3);
        (_release, _restored) = (release, restored);
        _silos = [.. UpgradeCluster.Names.Select(Build)];

        IHost Build(string node)
        {
            var builder = Host.CreateApplicationBuilder();
            builder.Logging.ClearProviders();
            Configure(builder, release, node, nodes, Path.Combine(data, node));
            builder.Services.AddSingleton<IFatalErrorHandler, SurvivedErrors>();
            if (restored)
                builder.Services.Configure<Server.Hosting.WriteOnceNodeOptions>(options => options.Restore = true);
            return builder.Build();
        }
    }

    /// <summary>Those of a silo.</summary>
    public IServiceProvider Services => _silos[1].Services;

    /// <param name="release">The one against which the application is written.</param>
    /// <param name="data">The directory that has the directory of each node.</param>
    /// <param name="prepare">Gets <see cref="Services"/> before the start.</param>
    public static async Task<StoredApplication> StartAsync(Release release, string data, Action<IServiceProvider>? prepare = null)
    {
        var application = new StoredApplication(release, data, restored: false);
        prepare?.Invoke(application.Services);
        await application.StartAsync();
        return application;
    }

    /// <summary>Starts a new cluster with what a backup has.</summary>
    public static async Task<StoredApplication> RestoreAsync(Release release, string data, string backup)
    {
        var application = new StoredApplication(release, data, restored: true);
        var started = application.StartAsync();
        await Eventually.IsAsync("all nodes wait for a backup", application.AllWaitAsync);
        await using (var file = File.OpenRead(backup))
            await application.Operator.RestoreAsync(file);
        await started;
        return application;
    }

    /// <summary>Makes a host a silo of this application.</summary>
    /// <param name="builder">That of the host.</param>
    /// <param name="release">The one against which the application is written.</param>
    /// <param name="node">The name of this node.</param>
    /// <param name="nodes">All nodes, each as NAME=HOST:PORT.</param>
    /// <param name="data">The directory of this node.</param>
    public static void Configure(IHostApplicationBuilder builder, Release release, string node, string nodes, string data)
    {
        builder.Services.AddSmallCaches().AddSingleton(new TickFile(data));
        builder.UseOrleans(silo =>
        {
            if (node == UpgradeCluster.Guest)
                silo.Configure<SiloOptions>(options => options.SiloName = node)
                    .ConfigureEndpoints(IPAddress.Loopback, FreePorts.One(), FreePorts.One());
            silo.UseWriteOnce(options =>
            {
                if (node == UpgradeCluster.Guest)
                    options.Votes = false;
                else
                    (options.Node, options.DataDirectory) = (node, data);
                foreach (var each in nodes.Split(','))
                    options.Nodes[each.Split('=')[0]] = each.Split('=')[1];
            });
            silo.UseWriteOnceReminders()
                .AddWriteOnceGrainDirectory(StoredThing.Directory)
                .AddWriteOnceJournalStorage()
                .AddWriteOnceGrainStorage(StoredThing.Binary);
            silo.Services.AddOptions<Server.Hosting.WriteOnceGrainStorageOptions>(StoredThing.Binary)
                .Configure<Orleans.Serialization.Serializer>(
                    (options, serializer) => options.GrainStorageSerializer = new OrleansGrainStorageSerializer(serializer)
                );
            if (release.Has("0.4"))
            {
                StoredStreams.Configure(silo);
                StoredSchedule.Configure(silo);
            }
            if (release.Has("0.5"))
                silo.AddWriteOnceGrainStorage(StoredThing.Expiring, options => options.ExpireAfter = TimeSpan.FromDays(36_500));
            if (release.Has("0.6"))
                StoredFeed.Configure(silo);
            if (release.Has("0.7"))
                StoredDocument.Configure(silo);
        });
    }

    /// <summary>Spares a new format its wait for clients that may come back.</summary>
    public void ExpectNoClients()
    {
        foreach (var silo in _silos)
            silo.Services.GetRequiredService<Server.Node.MembershipHost>().Clients.SilenceMax = TimeSpan.Zero;
    }

    public Task WriteAsync() => StoredThing.WriteAllAsync(_release, _silos[0].Services);

    /// <summary>Demands that all is there.</summary>
    public Task FindAsync() => StoredThing.FindAllAsync(_release, Services, _restored);

    public Task BackUpAsync(string file) => Operator.BackUpToFileAsync(file);

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_silos.Select(silo => silo.StopAsync()));
        foreach (var silo in _silos)
            await ((IAsyncDisposable)silo).DisposeAsync();
    }

    private IClusterOperator Operator => Services.GetRequiredService<IClusterOperator>();

    private Task StartAsync() => Task.WhenAll(_silos.Select(silo => silo.StartAsync()));

    private async Task<bool> AllWaitAsync()
    {
        try
        {
            return (await Operator.GetStatusAsync()).Nodes.All(node =>
                node.Problem?.Contains("actors restore", StringComparison.Ordinal) == true
            );
        }
        catch (InvalidOperationException)
        {
            // The node that is asked does not run yet.
            return false;
        }
    }
}
