using Actors.Log.Locks;
using Actors.Operations;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>One application, whose settings make it a node or a guest, and servers that know nothing of it.</summary>
internal sealed class Layout(int nodes = 3) : IAsyncDisposable
{
    public NodeSet Nodes { get; } = new(nodes);

    public LogLines Log { get; } = new();

    /// <summary>The nodes in the settings of the silos that are made from now on; null for all.</summary>
    public string[]? Listed { get; set; }

    /// <summary>Configures each silo that is made from now on.</summary>
    public Action<ISiloBuilder>? EachSilo { get; set; }

    /// <summary>Configures the host of each silo and client that is made from now on.</summary>
    public Action<IHostApplicationBuilder>? EachHost { get; set; }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();

    /// <summary>Any difference is a problem at once, and so is a missing class.</summary>
    public IHost Server(string node, params string[] settings) =>
        Build(
            silo =>
                silo.Services.PostConfigure<GrainTypeOptions>(o => o.Classes.RemoveWhere(type => type.Assembly == typeof(Layout).Assembly)),
            [.. OfNode(node), "DeploymentTime=00:00:01", .. settings]
        );

    public IHost ApplicationNode(string node, params string[] settings) => Build(Application, [.. OfNode(node), .. settings]);

    public Task StartGuestAsync(string guest, Action<ISiloBuilder>? configure = null) =>
        Nodes.StartAsync(guest, Build(OwnPorts + (Application + configure), ["Votes=false"]));

    public IHost Client() =>
        NodeSet.Build(builder =>
        {
            EachHost?.Invoke(builder);
            builder.UseOrleansClient(client => client.UseWriteOnce(options => options.Nodes["n1"] = Nodes.Nodes["n1"]));
        });

    public T Get<T>(string silo)
        where T : notnull => Nodes.Services(silo).GetRequiredService<T>();

    public Task<ClusterStatus> StatusAsync(string node) => Get<IClusterOperator>(node).GetStatusAsync(Token);

    public async Task<HealthReportEntry> ReadinessAsync(string silo) =>
        (await Get<HealthCheckService>(silo).CheckHealthAsync(check => check.Name == "node", Token)).Entries["node"];

    /// <summary>The default ones belong to <see cref="GuestTests"/>, which may run at the same time.</summary>
    private static void OwnPorts(ISiloBuilder silo)
    {
        var ports = (FreePorts.One(), FreePorts.One());
        silo.Configure<EndpointOptions>(o => (o.SiloPort, o.GatewayPort) = ports);
    }

    private static void Application(ISiloBuilder silo)
    {
        silo.UseWriteOnceLocalhost()
            .UseWriteOnceReminders()
            .UseTransactions()
            .AddWriteOnceGrainDirectory(BusyGrain.Directory)
            .AddWriteOnceGrainStorageAsDefault(o => o.ExpireAfter = TimeSpan.FromDays(30))
            .AddWriteOnceGrainStorage("archive")
            .AddWriteOnceGrainStorage("visits", o => o.ExpireAfter = TimeSpan.FromSeconds(3))
            .Configure<ClusterOptions>(o => o.ServiceId = "shop")
            .Configure<ReminderOptions>(o => o.MinimumReminderPeriod = TimeSpan.FromSeconds(1))
            .Services.AddSingleton<LockService>();
    }

    private string[] OfNode(string node) => [$"Node={node}", $"DataDirectory={Nodes.DataOf(node)}"];

    private IHost Build(Action<ISiloBuilder>? configure, string[] settings) =>
        NodeSet.Build(
            builder =>
            {
                builder.Logging.AddProvider(Log);
                EachHost?.Invoke(builder);
                builder.UseOrleans(silo => (configure + EachSilo)?.Invoke(silo));
            },
            from setting in settings
                .Concat((Listed ?? Nodes.Nodes.Keys).Select(node => $"Nodes:{node}={Nodes.Nodes[node]}"))
                .Append("ProviderType=WriteOnce")
            let parts = setting.Split('=', 2)
            select KeyValuePair.Create($"Orleans:Clustering:{parts[0]}", (string?)parts[1])
        );
}
