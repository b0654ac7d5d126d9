using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Orleans10;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Calls;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Health;

/// <summary>With the defaults, a fault is reported after 20 to 45 s.</summary>
internal sealed record ProbeSettings
{
    /// <summary>The time between rounds. While a probe fails, it is a fifth of this.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(10);

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <inheritdoc cref="PortEcho.CallAsync"/>
    public Func<IPEndPoint, Guid, CancellationToken, Task> EchoAsync { get; init; } = PortEcho.CallAsync;
}

/// <summary>Gathers the evidence for the fault tolerance, also in an idle cluster: it syncs this node's stores, and connects to the three
/// ports of other nodes. Each connection is new, as a joining silo's would be, because open ones outlive a new firewall rule or an expired
/// certificate. The findings change neither votes nor readiness.</summary>
internal sealed partial class Prober(
    ProbeSettings settings,
    PortEcho echo,
    JobHost host,
    [OwnClock] TimeProvider time,
    ILogger<Prober> logger,
    IServiceProvider services
) : ServingWork(host, Subject)
{
    private const string Subject = "probing";

    /// <summary>In a larger cluster, each node probes only its successors by name.</summary>
    private const int PeersMax = 8;

    private readonly ProbeHistory _history = new(2 * settings.Interval, time);
    private volatile IReadOnlyList<ProbeFault> _lasting = [];

    /// <summary>A sync that outlasts a round is awaited again, so that none pile up at a hung disk.</summary>
    private Task? _sync;

    private MembershipHost Node => field ??= services.GetRequiredService<MembershipHost>();

    private ILocalSiloDetails Silo => field ??= services.GetRequiredService<ILocalSiloDetails>();

    public static void Add(IServiceCollection services)
    {
        PortEcho.Add(services);
        services.TryAddSingleton(new ProbeSettings());
        services.AddHostedService<Prober>();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (services.GetService<ISiloMembership>() is not MembershipHost)
            return Task.CompletedTask;
        var generation = Silo.SiloAddress.Generation;
        ProbeFault[] known = Node.Address.LoopbackProblem is { } problem
            ? [new(Node.Name, generation, ProbeFault.Address, problem, OwnAddress.LoopbackRemedy, time.GetUtcNow())]
            : [];
        Node.Reporter.FindProbes = () => new(generation, echo.Token, Silo.GatewayAddress?.Endpoint.Port, [.. known, .. _lasting]);
        var routine = new Routine(Subject, new Failures(time, logger: logger), RunRoundAsync)
        {
            HasTurnAsync = () => Task.FromResult(Node.Cluster.Nodes.Count > 1),
            First = settings.Interval,
            Interval = settings.Interval,
            Retry = _ => settings.Interval,
            Check = settings.Interval,
        };
        return new Runner(time, stoppingToken).RunAsync(routine);
    }

    private async Task<PassResult> RunRoundAsync(CancellationToken token)
    {
        var (began, live, disk) = (time.GetTimestamp(), services.GetRequiredService<LiveNodes>(), ProbeDiskAsync(token));
        var peers =
            from name in Node.Cluster.Nodes.Order(StringComparer.Ordinal).OrderBy(name => string.CompareOrdinal(name, Node.Name) < 0)
            let silo = live.Find(name)
            where name != Node.Name && silo is not null
            select ProbePeerAsync(name, silo, token);
        var results = (await Task.WhenAll(peers.Take(PeersMax))).SelectMany(peer => peer).ToList();
        // Nodes do not use each other's gateways, so a firewall may admit only clients there.
        if (results.Where(result => result.Part == ProbeFault.Gateway).Sum(result => result.Fault is null ? 1 : -1) < 0)
            results.RemoveAll(result => result.Part == ProbeFault.Gateway);
        ProbeFault[] failed = [.. results.Select(result => result.Fault).Append(await disk).OfType<ProbeFault>()];

        var lasting = _history.Add(failed);
        foreach (var fault in lasting.Where(fault => !_lasting.Any(old => (old.Node, old.Part) == (fault.Node, fault.Part))))
            LogFault(fault.Detail, fault.Remedy);
        _lasting = lasting;
        var (soon, rest) = (settings.Interval / 5, settings.Interval - time.GetElapsedTime(began));
        return new PassResult.Done(failed is [] && rest > soon ? rest : soon);
    }

    private async Task<ProbeFault?> ProbeDiskAsync(CancellationToken token)
    {
        // Stores that have not passed the checks of the start report their own reason.
        if (Node.Voting.Opened is null)
            return null;
        var sync = _sync ?? Task.WhenAll(Node.Cluster.Reconfiguration.Stores.All.Select(running => running.Store.SyncAsync()));
        var reason = await WhyFailsAsync(sync.WaitAsync, token);
        _sync = sync.IsCompleted ? null : sync;
        return reason is null
            ? null
            : new(
                Node.Name,
                Silo.SiloAddress.Generation,
                ProbeFault.Disk,
                $"{Node.Name} cannot sync its stores to its disk: {reason}",
                "Check the node's disk, and stop no other node meanwhile."
            );
    }

    private async Task<(string Part, ProbeFault? Fault)[]> ProbePeerAsync(string peer, SiloAddress silo, CancellationToken token)
    {
        if (Node.Cluster.Peers.AddressOf(peer) is not { } address)
            return [];
        ProbeReport? report = null;
        var transport = await ProbeAsync(ProbeFault.Transport, $"{address}", async late =>
            report = await ReadReportAsync(peer, address, late)
        );
        if (transport.Fault is not null || report is not { Token: { } expected } || report.Generation != silo.Generation)
            return [transport];
        var siloPort = EchoAsync(ProbeFault.SiloPort, silo.Endpoint);
        return report.GatewayPort is { } port
            ? await Task.WhenAll(siloPort, EchoAsync(ProbeFault.Gateway, new(silo.Endpoint.Address, port)))
            : [await siloPort];

        Task<(string, ProbeFault?)> EchoAsync(string part, IPEndPoint endpoint) =>
            ProbeAsync(part, $"{endpoint}", late => settings.EchoAsync(endpoint, expected, late));

        async Task<(string Part, ProbeFault? Fault)> ProbeAsync(string part, string at, Func<CancellationToken, Task> probe)
        {
            if (await WhyFailsAsync(probe, token) is not { } reason)
                return (part, null);
            var detail = $"{Node.Name} cannot reach the {part} of {peer} at {at}: {reason}";
            var remedy =
                IPAddress.IsLoopback(silo.Endpoint.Address) && !IPAddress.IsLoopback(Silo.SiloAddress.Endpoint.Address)
                    ? $"{peer} has the loopback address {silo.Endpoint.Address}. {OwnAddress.LoopbackRemedy}"
                : reason.Contains("expired", StringComparison.Ordinal)
                    ? "Renew the expired certificate: copy a new certificate and key over the old ones. Stop no other node meanwhile."
                : "Check the firewalls, addresses and certificates of both nodes. Stop no other node meanwhile: silos may be "
                    + "unable to join while an unreachable node runs.";
            return (part, new(peer, silo.Generation, part, detail, remedy));
        }
    }

    private async Task<ProbeReport?> ReadReportAsync(string peer, NodeAddress address, CancellationToken token)
    {
        using var client = new NodeClient(settings.Timeout, Node.Settings.Certificates, byName: true, Node.Settings.Resolver);
        var answer = await client.GetAsync(address, peer, Wire.Describe, WireJson.Default.NodeDescription, token);
        return answer.Node == peer ? answer.Details?.Probes : throw new IOException("Another node listens there.");
    }

    /// <summary>Null if the probe succeeds in time.</summary>
    private async Task<string?> WhyFailsAsync(Func<CancellationToken, Task> probe, CancellationToken token)
    {
        return (await NodeCalls.AskAsync(Node.Name, ConfirmAsync, settings.Timeout, time, token)).Failure switch
        {
            null => null,
            TimeoutException => $"No answer within {settings.Timeout.TotalSeconds:0} s.",
            var failure => $"{Silence.ReasonOf(failure)}.",
        };

        async Task<bool> ConfirmAsync(CancellationToken late)
        {
            await probe(late);
            return true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Fault} {Remedy}")]
    private partial void LogFault(string fault, string remedy);
}
