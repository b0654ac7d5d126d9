using System.Net;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Silos and a client with <c>UseWriteOnceClustering</c> alone.</summary>
internal sealed class SiloSet : SiloHosts
{
    private readonly string _root = Directory.CreateTempSubdirectory("silos-").FullName;
    private readonly Dictionary<string, int[]> _ports;
    private readonly HashSet<string> _joining = [];

    public SiloSet(int silos = 3)
    {
        Names = [.. Enumerable.Range(1, silos).Select(number => $"n{number}")];
        _ports = Names.ToDictionary(name => name, _ => NewPorts());
    }

    public IReadOnlyList<string> Names { get; private set; }

    /// <summary>Lists one more node, which joins.</summary>
    public void Extend(string name)
    {
        (Names, _ports[name]) = ([.. Names, name], NewPorts());
        _joining.Add(name);
    }

    public string TransportOf(string name) => $"127.0.0.1:{_ports[name][2]}";

    /// <summary>What else a silo is made of, before it is told of its clustering and after that. Changes what starts from then
    /// on.</summary>
    public Action<ISiloBuilder, string> Before { get; set; } = (_, _) => { };

    public Action<ISiloBuilder, string> After { get; set; } = (_, _) => { };

    public LogLines Log { get; } = new();

    /// <summary>Where a node keeps the registers of <see cref="AddRegisters"/>.</summary>
    public string RegistersOf(string name) => Path.Combine(_root, $"{name}-registers");

    /// <summary>Makes a silo a node of all that this set has.</summary>
    public void AddRegisters(ISiloBuilder silo, string name) =>
        silo.AddWriteOnce(
            node => RocksDbRegisterStore.Open(RegistersOf(node), node),
            options =>
            {
                options.OperationTimeout = TimeSpan.FromSeconds(25);
                options.StartTimeout = TimeSpan.Zero;
                foreach (var node in Names)
                    options.Nodes.Add(node);
            }
        );

    public static async Task<SiloSet> StartAsync()
    {
        var set = new SiloSet();
        await Task.WhenAll(set.Names.Select(set.StartAsync));
        return set;
    }

    public string DirectoryOf(string name) => Path.Combine(_root, name);

    public SiloAddress AddressOf(string name) => Services(name).GetRequiredService<ILocalSiloDetails>().SiloAddress;

    public Task StartAsync(string name) => StartAsync(name, nodeFirst: false);

    /// <param name="name">The silo.</param>
    /// <param name="nodeFirst">Whether to start its node before it.</param>
    public async Task StartAsync(string name, bool nodeFirst)
    {
        var host = Build(builder =>
            builder.UseOrleans(silo =>
            {
                silo.Configure<SiloOptions>(options => options.SiloName = name);
                silo.Configure<ClusterOptions>(Identify);
                silo.ConfigureEndpoints(IPAddress.Loopback, _ports[name][0], _ports[name][1]);
                silo.Configure<ClusterMembershipOptions>(options =>
                {
                    // A silo of a busy machine may be silent for seconds, and three missed probes declare it dead.
                    options.ProbeTimeout = TimeSpan.FromSeconds(2);
                    options.TableRefreshTimeout = TimeSpan.FromSeconds(1);
                    options.IAmAliveTablePublishTimeout = TimeSpan.FromSeconds(2);
                });
                Before(silo, name);
                silo.UseWriteOnceClustering(options =>
                {
                    foreach (var node in Names)
                        options.Nodes.Add(node, TransportOf(node));
                    // A change of the nodes asks each node only once.
                    options.MessageTimeout = options.ConnectTimeout = TimeSpan.FromSeconds(4);
                    options.Join = _joining.Contains(name);
                    options.DataDirectory = DirectoryOf(name);
                    options.StartTimeout = TimeSpan.Zero;
                });
                After(silo, name);
                silo.Services.AddSingleton<ILoggerProvider>(Log).AddSingleton<IFatalErrorHandler>(new FatalErrors(Log));
            })
        );
        if (nodeFirst)
            await host
                .Services.GetRequiredService<SiloStart>()
                .StartMembershipAsync(CancellationToken.None)
                .WaitAsync(TimeSpan.FromMinutes(5));
        await StartAsync(name, host);
    }

    public async Task<IHost> StartClientAsync()
    {
        var host = Build(builder =>
            builder.UseOrleansClient(client =>
            {
                client.Configure<ClusterOptions>(Identify);
                client.Configure<GatewayOptions>(options => options.GatewayListRefreshPeriod = TimeSpan.FromSeconds(1));
                client.UseWriteOnceClustering(options =>
                {
                    foreach (var ports in _ports.Values)
                        options.Nodes.Add($"127.0.0.1:{ports[2]}");
                });
            })
        );
        await host.StartAsync().WaitAsync(TimeSpan.FromMinutes(5));
        return host;
    }

    public override Task KillAsync(string silo)
    {
        Services(silo).GetRequiredService<MembershipHost>().Abandon();
        return base.KillAsync(silo);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Directory.Delete(_root, recursive: true);
    }

    private sealed class FatalErrors(LogLines log) : IFatalErrorHandler
    {
        public bool IsUnexpected(Exception exception) => true;

        public void OnFatalException(object? sender, string? context, Exception? exception) =>
            log.Log(LogLevel.Critical, default, context, exception, (reason, _) => $"A silo cannot go on: {reason}");
    }

    private static int[] NewPorts() => [FreePorts.One(), FreePorts.One(), FreePorts.One()];

    private static void Identify(ClusterOptions options) => options.ClusterId = options.ServiceId = "silos";
}
