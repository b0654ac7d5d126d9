using System.Net;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Membership;

namespace Actors.Server.Node;

/// <content>What its silo needs to find the others.</content>
internal sealed partial class MembershipHost : ISiloMembership
{
    private readonly HeartbeatExchange _exchange;
    private readonly ShutdownBarrier _barrier;
    private RetryingRegisters? _membership;
    private TableVersions? _versions;
    private Gateways? _gateways;

    public bool AwaitsBackup => _options.Restore && _stores.Any(store => store.TakesBackup);

    public TableVersions Versions => _versions ?? throw NotRunning();

    public TableVersions VersionsOf(string clusterId) =>
        clusterId == Identity.ClusterId ? Versions : new TableVersions(clusterId, _membership ?? throw NotRunning());

    internal Gateways Gateways => _gateways ?? throw NotRunning();

    public Heartbeats Heartbeats { get; }

    public Task BeatAsync(SiloAddress silo, CancellationToken cancellationToken)
    {
        Heartbeats.Note(silo, TimeSpan.Zero);
        return _exchange.RunAsync(cancellationToken);
    }

    /// <summary>
    /// The generation of the silo that this start of the node is: later than those of all silos before it that this node's store or, once
    /// the node runs, the table knows at this address.
    /// </summary>
    /// <exception cref="StoreException">The store cannot be opened.</exception>
    public int GenerationAt(IPEndPoint endpoint)
    {
        lock (_lock)
            OpenOnce();
        return Math.Max(_generation, checked((_versions?.Known.LatestGeneration(endpoint) ?? 0) + 1));
    }

    /// <summary>
    /// For a silo whose address was made before this node knew the table. Orleans would end it, again at each start, if the table has a
    /// later silo at its address: the store was lost, and the clock was ahead before. The node closes instead, and its next start makes a
    /// later silo.
    /// </summary>
    /// <exception cref="ClusteringException">The table has a later silo.</exception>
    public async Task RequireLatestAsync(SiloAddress silo)
    {
        if (Versions.Known.LatestGeneration(silo.Endpoint) is not { } latest || latest < silo.Generation)
            return;
        await CloseAsync();
        using (var store = OpenStore())
            NodeRecords.RaiseGeneration(store, Name, latest);
        throw new ClusteringException(
            $"The table has a later silo at {silo.Endpoint} than {silo} of node '{Name}', whose "
                + "store does not know of it: the store was lost, and the clock was ahead. "
                + "The store knows of it now. Start the process again."
        );
    }

    /// <summary>Nothing to do: the other nodes ask a node what it reads.</summary>
    public Task TellFormatsAsync(SiloAddress silo, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// For a silo that is to go at once, as if it crashed: from now on whatever it writes about itself is taken and forgotten. Without it,
    /// and without a majority that takes its goodbye, Orleans would try for minutes. The others find out by themselves, as after any crash.
    /// </summary>
    public void Abandon() => _versions?.Abandon();

    /// <summary>The silo begins to stop: until <see cref="LeaveAsync"/> is over it needs the others.</summary>
    public void BeginLeaving()
    {
        _barrier.Begin();
        _versions?.BeginLeaving();
    }

    /// <summary>
    /// The silo has said goodbye. Keeps the node up while others still need it, and has them record what this node knows of all stores.
    /// Never throws.
    /// </summary>
    public Task LeaveAsync(CancellationToken cancellationToken) => _barrier.RunAsync(cancellationToken);

    /// <exception cref="ClusteringException">No quorum answers.</exception>
    private async Task<(string Name, int Format)[]> FindGuestsAsync(CancellationToken cancellationToken) =>
        await new GuestFormats(_identity!).ReadAsync(
            await Versions.AskAsync(cancellationToken) ?? throw NotRunning(),
            Nodes,
            cancellationToken
        );

    /// <summary>What the table says of silos before this one is for <see cref="GenerationAt"/> and the heartbeats; without a quorum the
    /// silo's start will wait for it.</summary>
    private async Task LearnTableAsync(CancellationToken cancellationToken)
    {
        try
        {
            Heartbeats.Meet(await Versions.LatestAsync(cancellationToken));
        }
        catch (ClusteringException) { }
    }
}
