using System.Net;
using Actors.Server.Clustering;
using Actors.Storage.RocksDb;
using Actors.Upgrade.Tests.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Storage;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>An application of several silos in this process that stores something of each kind that a release has.</summary>
internal sealed class StoredApplication : IAsyncDisposable
{
    private readonly Release _release;
    private readonly Dictionary<string, IHost> _silos;
    private readonly bool _restored;

    private StoredApplication(Release release, IEnumerable<string> names, Action<IHostApplicationBuilder, string> configure, bool restored)
    {
        (_release, _restored) = (release, restored);
        _silos = names.ToDictionary(node => node, Build);

        IHost Build(string node)
        {
            var builder = Host.CreateApplicationBuilder();
            builder.Logging.ClearProviders();
            configure(builder, node);
            builder.Services.AddSingleton<IFatalErrorHandler, SurvivedErrors>();
            if (restored)
                builder.Services.Configure<Server.Hosting.WriteOnceNodeOptions>(options => options.Restore = true);
            return builder.Build();
        }
    }

    /// <summary>Those of a silo.</summary>
    public IServiceProvider Services => _silos["n2"].Services;

    public IClusterOperator Operator => Services.GetRequiredService<IClusterOperator>();

    /// <param name="release">The one against which the application is written.</param>
    /// <param name="data">The directory that has the directory of each node.</param>
    /// <param name="nodes">All nodes, each as NAME=HOST:PORT. Default: three, on free ports.</param>
    /// <param name="without">A node that is not started.</param>
    public static async Task<StoredApplication> StartAsync(Release release, string data, string? nodes = null, string? without = null)
    {
        var application = Prepare(release, data, nodes ?? FreePorts.Cluster(3), without, restored: false);
        await application.StartAsync();
        return application;
    }

    /// <summary>Starts three silos with <c>AddWriteOnce</c> alone, on Orleans' membership for development.</summary>
    /// <param name="data">The directory that has the directory of each node.</param>
    public static Task<StoredApplication> StartAloneAsync(string data) => StartAloneAsync(data, FreePorts.One(), UpgradeCluster.Names);

    /// <summary>Starts some of these silos.</summary>
    /// <param name="data">The directory that has the directory of each node.</param>
    /// <param name="port">That of n1, which has the membership.</param>
    /// <param name="names">The nodes to start.</param>
    public static async Task<StoredApplication> StartAloneAsync(string data, int port, IEnumerable<string> names)
    {
        var primary = new IPEndPoint(IPAddress.Loopback, port);
        // Streams, schedules and feeds are left to the other clusters.
        var application = new StoredApplication(Release.First, names, ConfigureAlone, restored: false);
        await application.StartAsync();
        return application;

        void ConfigureAlone(IHostApplicationBuilder builder, string node) =>
            builder.UseOrleans(silo =>
            {
                var directory = Path.Combine(data, node);
                silo.UseLocalhostClustering(node == "n1" ? primary.Port : FreePorts.One(), FreePorts.One(), primary, "default", "default")
                    .Configure<SiloOptions>(options => options.SiloName = node)
                    .AddWriteOnce(
                        name => RocksDbRegisterStore.Open(directory, name),
                        options => UpgradeCluster.Names.ToList().ForEach(options.Nodes.Add)
                    )
                    .AddWriteOnceGrainStorageAsDefault();
                AddFeatures(silo, Release.First, directory);
            });
    }

    /// <summary>Starts a new cluster with what a backup has.</summary>
    public static Task<StoredApplication> RestoreAsync(Release release, string data, string backup) =>
        RestoreAsync(release, data, async cluster =>
        {
            await using var file = File.OpenRead(backup);
            await cluster.RestoreAsync(file);
        });

    /// <summary>Starts a new cluster with what a call restores.</summary>
    public static async Task<StoredApplication> RestoreAsync(Release release, string data, Func<IClusterOperator, Task> restore)
    {
        var application = Prepare(release, data, FreePorts.Cluster(3), without: null, restored: true);
        var started = application.StartAsync();
        await Eventually.IsAsync("all nodes wait for a backup", application.AllWaitAsync);
        await restore(application.Operator);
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
            AddFeatures(silo.AddWriteOnceGrainDirectory(StoredThing.Directory), release, data);
        });
    }

    public Task WriteAsync() => StoredThing.WriteAllAsync(_release, _silos["n1"].Services);

    /// <summary>Demands that all is there.</summary>
    public Task FindAsync() => StoredThing.FindAllAsync(_release, Services, _restored);

    public Task BackUpAsync(string file) => Operator.BackUpToFileAsync(file);

    public async Task StopAsync(string node)
    {
        await _silos[node].StopAsync();
        await ((IAsyncDisposable)_silos[node]).DisposeAsync();
        _silos.Remove(node);
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_silos.Values.Select(silo => silo.StopAsync()));
        foreach (var silo in _silos.Values)
            await ((IAsyncDisposable)silo).DisposeAsync();
    }

    private static StoredApplication Prepare(Release release, string data, string nodes, string? without, bool restored) =>
        new(
            release,
            nodes.Split(',').Select(node => node.Split('=')[0]).Where(node => node != without),
            (builder, node) => Configure(builder, release, node, nodes, Path.Combine(data, node)),
            restored
        );

    private static void AddFeatures(ISiloBuilder silo, Release release, string data)
    {
        silo.Services.AddSmallCaches().AddSingleton(new TickFile(data));
        silo.UseWriteOnceReminders().AddWriteOnceJournalStorage().AddWriteOnceGrainStorage(StoredThing.Binary);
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
    }

    private Task StartAsync() => Task.WhenAll(_silos.Values.Select(silo => silo.StartAsync()));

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
