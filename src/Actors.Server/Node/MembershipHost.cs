using System.Net;
using Actors.ClusterClient.Direct;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Backups;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>The host of the membership on a node: it assembles the parts that work without a silo, and gives the silo its table. Each part
/// knows only parts that are made before it. <see cref="Start.NodeStart"/> starts and stops them.</summary>
internal sealed class MembershipHost : ISiloMembership
{
    private readonly HeartbeatExchange _exchange;

    /// <summary>Assembles the parts, and opens nothing.</summary>
    /// <param name="settings">The node's name, options and clock.</param>
    /// <param name="stores">The other stores that the node votes with.</param>
    /// <param name="address">The node's address; null to find it by the options.</param>
    public MembershipHost(MembershipSettings settings, IEnumerable<IBoundStore> stores, OwnAddress? address = null)
    {
        var (node, options, time) = (settings.Node, settings.Options, settings.Time);
        Settings = settings;
        Address = address ?? new OwnAddress(node, options, settings.Loggers.CreateLogger<OwnAddress>(), time, settings.Resolver);
        Cluster = new KnownCluster(settings);
        Store = new MembershipStore(settings, Cluster, [.. stores]);
        Voting = new VotingState(settings, Address);
        Paxos = new MembershipPaxos(settings, Cluster, Voting);
        Barrier = new ShutdownBarrier(settings, Cluster, Store, Voting, Paxos);
        Heartbeats = new Heartbeats(time);
        Clients = new ClientWatch(Cluster.Reconfiguration, time);
        Newcomers = new Newcomers(name => Cluster.Nodes.Contains(name), time);
        Hold = new FormatHold(Cluster.Reconfiguration, () => Paxos.Identity);
        Application = new ApplicationWait(settings.ReadServerRosterAsync, time);
        LastBackup = new LastBackup(settings, Cluster, Store, Paxos);
        Reporter = new NodeReporter(settings, Cluster, Store, Voting, Paxos, Barrier, Heartbeats, Clients, Application, LastBackup);
        Changes = new MemberChanges(options, Cluster, Store, Paxos, Reporter);

        var (peers, reconfiguration) = (Cluster.Peers, Cluster.Reconfiguration);
        OwnBackups = new BackupNode(() => reconfiguration.Stores.Require(StoreIds.Registers), settings.WallClock);
        var requests = new NodeRequests(node, peers.PostAsync, OwnBackups, time);
        Backups = new ClusterBackups(requests, OwnBackups, settings.WallClock)
        {
            OnStored = cut => LastBackup.NoteAsync(cut.TakenAt, cut.Request?.Every),
        };
        Chains = new ChainCuts(Backups, requests, OwnBackups, IdentifyAsync) { OnReport = LastBackup.ReportAsync };
        Restores = new ClusterRestores(requests, OwnBackups, settings.Applicant, time);
        _exchange = new HeartbeatExchange(
            () => peers.Others,
            (other, beats, token) => peers.PostAsync(other, Wire.Alive, beats, token),
            Heartbeats,
            options.MessageTimeout,
            time
        );
    }

    public MembershipSettings Settings { get; }

    public OwnAddress Address { get; }

    public KnownCluster Cluster { get; }

    public MembershipStore Store { get; }

    public VotingState Voting { get; }

    public MembershipPaxos Paxos { get; }

    public ShutdownBarrier Barrier { get; }

    public Heartbeats Heartbeats { get; }

    public ClientWatch Clients { get; }

    public Newcomers Newcomers { get; }

    public FormatHold Hold { get; }

    public ApplicationWait Application { get; }

    public LastBackup LastBackup { get; }

    public NodeReporter Reporter { get; }

    public MemberChanges Changes { get; }

    public BackupNode OwnBackups { get; }

    public ClusterBackups Backups { get; }

    public ChainCuts Chains { get; }

    public ClusterRestores Restores { get; }

    public string Name => Settings.Node;

    /// <inheritdoc cref="KnownCluster.Identity"/>
    public ClusterIdentity Identity => Cluster.Identity;

    /// <inheritdoc cref="KnownCluster.Configuration"/>
    public ClusterConfiguration Configuration => Cluster.Configuration;

    /// <inheritdoc cref="Reconfiguration.Formats"/>
    public FormatRange Formats
    {
        get => Cluster.Reconfiguration.Formats;
        set => Cluster.Reconfiguration.Formats = value;
    }

    /// <summary>The Paxos node with the registers of the membership and of identity.</summary>
    /// <exception cref="InvalidOperationException">The node has not started, or has stopped.</exception>
    public PaxosNode Registers => Paxos.Node;

    /// <summary>Whether the silo runs the Paxos node of the application's registers.</summary>
    public bool HasApplicationRegisters => Cluster.Reconfiguration.Stores.Find(StoreIds.Registers) is not null;

    /// <inheritdoc cref="MembershipPaxos.NotVotingReason"/>
    public string? NotVotingReason => Paxos.NotVotingReason;

    public string? WaitsBecause => Voting.WaitsBecause;

    public bool AwaitsBackup => Store.AwaitsBackup;

    public IReadOnlyDictionary<string, NodeAddress> Addresses => Cluster.Peers.Addresses;

    public TableVersions Versions => Paxos.Versions ?? throw Settings.NotRunning();

    public TableVersions VersionsOf(string clusterId) =>
        clusterId == Identity.ClusterId ? Versions : new TableVersions(clusterId, Paxos.Table);

    public Task BeatAsync(SiloAddress silo, CancellationToken cancellationToken)
    {
        Heartbeats.Note(silo, TimeSpan.Zero);
        return _exchange.RunAsync(cancellationToken);
    }

    /// <summary>Opens the stores. The result is later than each generation in the store and, once the node runs, in the table.</summary>
    /// <exception cref="Protocol.Node.StoreException">A store cannot be opened.</exception>
    public int SiloGenerationAt(IPEndPoint endpoint)
    {
        Store.Open();
        return Math.Max(Store.SiloGeneration, checked((Paxos.Versions?.Known.LatestGeneration(endpoint) ?? 0) + 1));
    }

    public void Abandon()
    {
        Barrier.Abandon();
        Paxos.Versions?.Abandon();
    }

    /// <summary>The silo begins to stop. It needs the nodes until it has left the membership.</summary>
    public void BeginLeaving()
    {
        Barrier.Begin();
        Paxos.Versions?.BeginLeaving();
    }

    /// <summary>Reads the table, for <see cref="SiloGenerationAt"/>, and exchanges heartbeats. Without a quorum it goes on: Orleans then
    /// waits for the table.</summary>
    public async Task LearnTableAsync(CancellationToken cancellationToken)
    {
        try
        {
            Heartbeats.Meet(await Versions.LatestAsync(cancellationToken));
            // The only node holds its store, so its earlier silos have ended. Orleans would wait for one that had another port.
            while (Settings.Options.IsSingleNode && Versions.Known.DeclareDead(Name) is { } next)
                await Versions.TryAppendAsync(next, cancellationToken);
        }
        catch (ClusteringException) { }
        await _exchange.RunAsync(cancellationToken);
    }

    /// <summary>Prepares the changes for which no operator asks. The Paxos node must run.</summary>
    public AutomaticChanges CreateAutomaticChanges() =>
        new(
            Cluster.Reconfiguration,
            Paxos.Identity,
            Hold,
            Application,
            Reporter.DescribeAllAsync,
            FindGuestsAsync,
            () => Cluster.Nodes.Count,
            Settings.Options.NamedZone,
            () => Store.AreOthersRunning ? Cluster.Members : null,
            new SafeLogger(Settings.Loggers.CreateLogger(LogCategories.Start)),
            Settings.Time
        );

    /// <exception cref="ClusteringException">The cluster has no data to back up yet, or no quorum answers.</exception>
    private async Task<Guid> IdentifyAsync()
    {
        if (!HasApplicationRegisters || AwaitsBackup)
            throw new ClusteringException(
                HasApplicationRegisters ? "The cluster waits for a restore." : $"{Name} does not serve registers."
            );
        var setup = await ClusterSetup.FindAsync(Registers, (key, own) => Registers.ProposeAsync(key, own, CancellationToken.None));
        return setup?.Id.Value ?? throw new ClusteringException("Too few nodes vote.");
    }

    /// <exception cref="ClusteringException">No quorum answers.</exception>
    private async Task<(string Name, int? Format)[]> FindGuestsAsync(CancellationToken cancellationToken)
    {
        var table = await Versions.AskAsync(cancellationToken) ?? throw Settings.NotRunning();
        var guests = table.Rows.Where(row => row.Status != SiloStatus.Dead && !Cluster.Nodes.Contains(row.Name));
        return await Task.WhenAll(
            guests.Select(async guest => (guest.Name, await Settings.FindFormatAsync(guest.Silo, cancellationToken)))
        );
    }
}
