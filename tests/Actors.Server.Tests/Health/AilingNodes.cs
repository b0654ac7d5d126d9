using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using Actors.Server.Health;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>Nodes that are all acceptors, of which one can fail in part. Like a stateful firewall, a closed port refuses only new
/// connections.</summary>
internal sealed class AilingNodes(bool hasTls, int count = 5) : IAsyncDisposable
{
    public const string Ailing = "n1";

    private readonly ManualResetEventSlim _diskResumes = new();
    private readonly TestCertificates _certificates = new();
    private IServiceProvider? _ailing;

    public NodeSet Nodes { get; } = new(count);

    /// <summary>Whether the nodes have host names. Only then can the port of the cluster transport be closed.</summary>
    public bool HasNames { get; init; } = true;

    /// <summary>Whether <see cref="BeforeSync"/> runs. Such a store has only the basic operations.</summary>
    public bool HasFaultyDisk { get; init; } = true;

    /// <summary>Runs before each synced write, with the name of the store.</summary>
    public Action<string> BeforeSync { get; set; } = _ => { };

    public bool HasDns { get; set; } = true;

    /// <summary>The closed port, counted from the base port.</summary>
    public (int Offset, bool IsInbound)? Closed { get; set; }

    /// <summary>How many probes of Orleans' ports the ailing node has begun.</summary>
    public int Probes { get; private set; }

    public Task StartAsync() => Nodes.StartAsync(node => Build(node));

    public IHost Build(string node, Action<ISiloBuilder>? configure = null)
    {
        var host = NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
            {
                Configure(silo.UseWriteOnce(o => Nodes.Fill(o, node)), node);
                configure?.Invoke(silo);
            })
        );
        if (node == Ailing)
            _ailing = host.Services;
        return host;
    }

    /// <summary>Writes the files of a new certificate; null without TLS.</summary>
    public ClusterTlsOptions? TlsOf(ClusterRole role, string name) => hasTls ? _certificates.Write(_certificates.Of(role, name)) : null;

    public Task StartGuestAsync(string guest) => Nodes.StartGuestAsync(guest, silo => Configure(silo, guest));

    public void HangDisk(params string[] stores)
    {
        foreach (var (_, store) in _ailing!.GetRequiredService<MembershipHost>().Cluster.Reconfiguration.Stores.All)
            store.WriteTimeMax = TimeSpan.FromSeconds(2);
        BeforeSync = store => _diskResumes.Wait(stores.Contains(store) ? Timeout.Infinite : 0);
    }

    /// <summary>A node loads no expired certificate, so it gets one that is about to expire.</summary>
    public Task ExpireCertificateAsync() => Eventually.IsAsync("the node has loaded the certificate", () =>
        {
            var brief = _certificates.Authority.Issue(new(ClusterRole.Node, Ailing), [], DateTimeOffset.UtcNow, TimeSpan.FromSeconds(2));
            _certificates.Write(brief);
            var own = _ailing!.FindCertificates()!;
            own.ReadAgain();
            return Task.FromResult(own.Own.Thumbprint == brief.Thumbprint);
        });

    public void RenewCertificate()
    {
        TlsOf(ClusterRole.Node, Ailing);
        _ailing!.FindCertificates()!.ReadAgain();
    }

    public void Heal()
    {
        (BeforeSync, HasDns, Closed) = (_ => { }, true, null);
        _diskResumes.Set();
    }

    public async ValueTask DisposeAsync()
    {
        Heal();
        await Nodes.DisposeAsync();
        _certificates.Dispose();
        _diskResumes.Dispose();
    }

    private static void Decorate<T>(IServiceCollection services, Func<T, T> wrap)
        where T : class
    {
        var make = services.Last(service => service.ServiceType == typeof(T)).ImplementationFactory!;
        services.AddSingleton(silo => wrap((T)make(silo)));
    }

    private void Configure(ISiloBuilder silo, string name)
    {
        var (services, tls) = (silo.Services, TlsOf(ClusterRole.Node, name));
        silo.UseWriteOnce(o =>
        {
            (o.Acceptors, o.Tls, o.StartTimeout) = (count, tls, Hang.OfWait);
            foreach (var node in Nodes.Nodes.Keys.Where(_ => HasNames))
                o.Nodes[node] = $"{node}:{PortOf(node)}";
        });
        // With no node to spare, one pause of a busy machine would look like a lost quorum.
        services.Configure<WriteOnceOptions>(o => o.Proposer.NoQuorumAfter = TimeSpan.FromSeconds(10));
        // No node listens on the loopback address of IPv6.
        services.AddSingleton<HostNames>(host =>
            name == Ailing && !HasDns
                ? throw new SocketException((int)SocketError.TryAgain)
                : Task.FromResult<IPAddress[]>([IsClosed(name, PortOf(host) + 2) ? IPAddress.IPv6Loopback : IPAddress.Loopback])
        );
        var sockets = services.Single(service => service.ServiceType == typeof(IConnectionFactory));
        services.AddKeyedSingleton<IConnectionFactory>(sockets.ServiceKey, (provider, key) =>
            new Firewall((IConnectionFactory)sockets.KeyedImplementationFactory!(provider, key), Pass)
        );
        services.AddSingleton(new ProbeSettings { Interval = TimeSpan.FromSeconds(hasTls ? 4 : 1), EchoAsync = EchoAsync });
        if (name != Ailing || !HasFaultyDisk)
            return;
        Decorate<RegisterStoreFactory>(services, open => node => new Disk(open(node), () => BeforeSync("registers")));
        Decorate<MembershipSettings>(services, real =>
            real with
            {
                OpenStore = () => new Disk(real.OpenStore(), () => BeforeSync("cluster")),
            }
        );

        IPEndPoint Pass(IPEndPoint to) => IsClosed(name, to.Port) ? throw new SocketException((int)SocketError.ConnectionRefused) : to;

        Task EchoAsync(IPEndPoint to, Guid token, CancellationToken late)
        {
            if (name == Ailing)
                Probes++;
            return PortEcho.CallAsync(Pass(to), token, late);
        }
    }

    private int PortOf(string node) => NodeAddress.Parse(Nodes.Nodes[node]).Port;

    private bool IsClosed(string from, int port) =>
        Closed is var (offset, isInbound)
        && (from != Ailing) == isInbound
        && Nodes.Nodes.Keys.Any(to => (to == Ailing) == isInbound && PortOf(to) + offset == port);

    private sealed class Firewall(IConnectionFactory sockets, Func<IPEndPoint, IPEndPoint> pass) : IConnectionFactory
    {
        public ValueTask<ConnectionContext> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
            sockets.ConnectAsync(pass((IPEndPoint)endpoint), cancellationToken);
    }

    /// <summary>It reopens without an error, so the node itself notices a failure only for a moment.</summary>
    private sealed class Disk(IRegisterStore store, Action beforeSync) : IRegisterStore
    {
        public Guid StoreId => store.StoreId;
        public long Sequence => store.Sequence;
        public bool CanPurge => store.CanPurge;

        public AcceptorState Read(RegisterKey key) => store.Read(key);

        public StorePage ReadPage(RegisterKey? after, int bytesMax) => store.ReadPage(after, bytesMax);

        public IStoreView Freeze() => store.Freeze();

        public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
        {
            if (durable)
                beforeSync();
            store.Write(batch, durable);
        }

        public void Note(RegisterKey key, AcceptorState state)
        {
            beforeSync();
            store.Note(key, state);
        }

        public void Trim(SlotKey below) => store.Trim(below);

        public void Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records) =>
            store.Purge(logs, records);

        public void Reopen() { }

        public long RaiseIncarnation() => store.RaiseIncarnation();

        public void Dispose() => store.Dispose();
    }
}
