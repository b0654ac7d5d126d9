using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>The Paxos node on the store of the membership, and the users of its three proposers. Between <see cref="StartAsync"/> and
/// <see cref="Stop"/> it runs; at other times, members that need it throw <see cref="InvalidOperationException"/>.</summary>
internal sealed class MembershipPaxos(MembershipSettings settings, KnownCluster cluster, VotingState voting)
{
    private volatile PaxosNode? _node;
    private RetryingRegisters? _identity;
    private RetryingRegisters? _table;
    private Gateways? _gateways;

    /// <summary>The Paxos node; null unless it runs.</summary>
    public PaxosNode? Running => _node;

    /// <summary>The running Paxos node.</summary>
    public PaxosNode Node => _node ?? throw settings.NotRunning();

    /// <summary>The registers of identity: stores, starts, stops and configurations.</summary>
    public RetryingRegisters Identity => _identity ?? throw settings.NotRunning();

    /// <summary>The registers of the membership table.</summary>
    public RetryingRegisters Table => _table ?? throw settings.NotRunning();

    /// <summary>The versions of this cluster's membership table; null before the start.</summary>
    public TableVersions? Versions { get; private set; }

    /// <summary>Finds the gateways for clients.</summary>
    public Gateways Gateways => _gateways ?? throw settings.NotRunning();

    /// <summary>Why the node does not vote, with the remedy and what its start waits for; null if it votes.</summary>
    public string? NotVotingReason =>
        Refusal is { } refusal && voting.WaitsBecause is { } waits ? ShellText.Append(refusal, $"The node {waits}") : Refusal;

    /// <summary>Whether the stores vote, and only <see cref="VotingState.Pause"/> keeps the node from serving.</summary>
    public bool IsPaused => voting.Pause is { } pause && Refusal == pause;

    private string? Refusal =>
        _node is not { } node ? voting.RegistersGate.NotVotingReason : cluster.RemovalNote ?? node.NotVotingReason ?? voting.Pause;

    /// <summary>Starts the Paxos node in the present configuration, behind <see cref="VotingState.MembershipGate"/>.</summary>
    /// <exception cref="StoreException">The store cannot be written, or belongs to another node.</exception>
    public async Task StartAsync(IRegisterStore store)
    {
        var (options, layout) = (settings.Options, cluster.Layout);
        var transport = new HttpTransport(cluster.Peers, () => _node?.Layout ?? layout, cluster.Reconfiguration.Refresh);
        var paxos = new PaxosNodeSettings(
            settings.Node,
            layout,
            settings.WrapTransport(transport),
            options.Proposer,
            options.OperationTimeout,
            options.MessageTimeout,
            settings.Time,
            Succession: cluster.Configuration.SuccessionOf(StoreIds.Clustering, cluster.Identity.ToLayout())
        );
        var node = _node = PaxosNode.Start(paxos, store, settings.Loggers.CreateLogger(LogCategories.Membership), voting.MembershipGate);
        await cluster.Reconfiguration.AttachAsync(StoreIds.Clustering, node);
        // Identity and table each have a proposer of their own. So they never queue behind other calls, and never share a batch that an
        // acceptor refuses because of another register.
        (_identity, _table) = (Through(node.AddProposer()), Through(node.AddProposer()));
        Versions = new TableVersions(cluster.Identity.ClusterId, _table);
        _gateways = new Gateways(Versions, Through(node.Proposer), () => NotVotingReason, settings.Time);

        RetryingRegisters Through(ProposerLoop proposer) => new(node, proposer, options.OperationTimeout, settings.Time);
    }

    /// <summary>Stops the Paxos node, which closes the store.</summary>
    public void Stop() => Interlocked.Exchange(ref _node, null)?.Dispose();
}
