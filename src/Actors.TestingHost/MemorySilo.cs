using System.Net;
using Actors.Server.Feeds;
using Actors.Server.Handover;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace Actors.Testing;

/// <summary>One silo of a <see cref="MemoryCluster"/>, from its configuration to its end.</summary>
internal sealed class MemorySilo : IHostedLifecycleService, IDisposable
{
    /// <summary>By default, each silo reserves a million places for the addresses of grains.</summary>
    private const int CachedGrains = 1 << 12;
    private const int MissedProbesMax = 6;

    private readonly MemoryCluster _cluster;
    private readonly IServiceProvider _services;
    private readonly MemoryNode? _node;
    private readonly ReservedPorts _ports;
    private volatile RegisterFault? _cutOff;
    private int _hasEnded;

    private MemorySilo(MemoryCluster cluster, int? number, IServiceProvider services)
    {
        (_cluster, _services, _node) = (cluster, services, cluster.Take(number));
        _ports = _node?.Ports ?? new ReservedPorts();
        Calls = new FaultyCalls(() => _cutOff ?? _node?.Fault ?? cluster.Fault);
    }

    private string Name => _node?.Name ?? $"guest-{_ports.First}";

    private FaultyCalls Calls { get; }

    /// <summary>Orleans' test clusters set names and ports after all other configuration, so these options are set later still.</summary>
    /// <param name="cluster">Its nodes.</param>
    /// <param name="name">Its name in Orleans' test cluster, which is Primary or ends with its number; null outside one.</param>
    public static void Add(ISiloBuilder silo, MemoryCluster cluster, string? name)
    {
        var services = silo.UseWriteOnce(static (WriteOnceNodeOptions _) => { }).Services;
        if (services.Any(service => service.ServiceType == typeof(MemorySilo)))
            throw new OrleansConfigurationException("UseWriteOnceInMemory was called twice for this silo. Remove one call.");
        int? number =
            name == Silo.PrimarySiloName ? 0
            : int.TryParse(name?.Split('_')[^1], out var parsed) ? parsed
            : null;
        services.AddSingleton(provider => new MemorySilo(cluster, number, provider));
        services.AddHostedService(Of);
        services.AddOptions<WriteOnceNodeOptions>().PostConfigure<MemorySilo>((options, own) => own.Configure(options));
        services.AddOptions<EndpointOptions>().PostConfigure<MemorySilo>((options, own) => own.Configure(options));
        services.AddOptions<SiloOptions>().PostConfigure<MemorySilo>((options, own) => options.SiloName = own.Name);
        services.PostConfigure<DisposableCluster>(static own => own.Kind = DisposableCluster.Memory);
        ShareMachine(services);
        services.AddKeyedSingleton(OwnClockServices.Key, TimeProvider.System);
        // Each test that ends would wait for it.
        services.Configure<CallHandover.Times>(times => times.Forwarding = TimeSpan.Zero);

        services.Replace(ServiceDescriptor.Singleton<RegisterStoreFactory>(provider => _ => Of(provider)._node!.Disk.Open()));
        // A guest has these settings too, and opens no store.
        Decorate<MembershipSettings>(services, (own, real) => real with { OpenStore = () => own._node!.MembershipDisk.Open() });
        services.AddSingleton<DiskSpace>(static _ => (Used: 0, Free: long.MaxValue));

        Decorate<SiloRegisters>(services, (own, real) => real with { Registers = new FaultyRegisters(real.Registers, own.Calls) });
        services.AddSingleton<IIncomingGrainCallFilter>(provider => new FaultyGrainCalls(Of(provider).Calls));
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Orleans kills a silo by a stop whose token is cancelled, in which grains still deactivate. After a crash, they could
    /// store nothing. The last silos of a cluster cannot either, and need not wait for a majority to tell them so.</summary>
    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        // WebApplicationFactory and the application itself both stop the host.
        if (Volatile.Read(ref _hasEnded) == 1)
            return Task.CompletedTask;
        var hasMajority = _cluster.HasMajority;
        if (cancellationToken.IsCancellationRequested || !hasMajority)
            _cutOff = (_, _) => throw new SiloUnavailableException($"Silo '{Name}' was killed, or stops without a majority of the nodes.");
        if (!hasMajority)
            _services.GetRequiredService<ISiloMembership>().Abandon();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken)
    {
        Dispose();
        return Task.CompletedTask;
    }

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _hasEnded, 1) == 0 && _node is not null)
            _cluster.Release(_node);
    }

    private static MemorySilo Of(IServiceProvider services) => services.GetRequiredService<MemorySilo>();

    /// <summary>Many silos share a process and a busy machine, on which a healthy one may be silent for seconds. A silo that the test
    /// kills tells the others itself.</summary>
    private static void ShareMachine(IServiceCollection services)
    {
        services.Configure<GrainDirectoryOptions>(options => options.CacheSize = CachedGrains);
        services.Configure<ClusterMembershipOptions>(options => options.NumMissedProbesLimit = MissedProbesMax);
        services.PostConfigure<WriteOnceOptions>(options =>
        {
            if (options.Proposer.NoQuorumAfter == new WriteOnceOptions().Proposer.NoQuorumAfter)
                options.Proposer.NoQuorumAfter = 0.8 * options.OperationTimeout;
        });
    }

    public static void Decorate<T>(IServiceCollection services, Func<MemorySilo, T, T> change)
        where T : class
    {
        var real = services.Single(service => service.ServiceType == typeof(T)).ImplementationFactory!;
        services.Replace(ServiceDescriptor.Singleton(provider => change(Of(provider), (T)real(provider))));
    }

    private void Configure(WriteOnceNodeOptions options)
    {
        _cluster.List(options.Nodes);
        // The directory is a name in messages. Nothing opens it.
        (options.Node, options.Votes, options.DataDirectory) = (Name, _node is not null, _node is null ? "" : "memory");
        options.Acceptors = _cluster.Nodes.Count switch
        {
            1 => 1,
            >= 5 when options.Acceptors == 5 => 5,
            _ => 3,
        };
        (options.Tls, options.ListenAddress, options.Join, options.Restore) = (null, null, false, false);
    }

    private void Configure(EndpointOptions options)
    {
        (options.AdvertisedIPAddress, options.SiloPort, options.GatewayPort) = (IPAddress.Loopback, _ports.First, _ports.First + 1);
        (options.SiloListeningEndpoint, options.GatewayListeningEndpoint) = (null, null);
    }
}
