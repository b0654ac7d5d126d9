using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>The registers as seen from inside a silo, by direct calls to its node. Services that are made before the silo
/// starts may hold it.</summary>
internal sealed class NodeRegisters(RegisterHost silo, IGrainFactory grains, LiveNodes nodes, TimeSpan messageTimeout, TimeProvider time)
    : ILogRegisters,
        ILogPeers,
        IClusterInspector
{
    private readonly ForwardedAppends _served = new();

    /// <exception cref="SiloUnavailableException">The silo has not started yet, or is stopping.</exception>
    private PaxosNode Node => silo.Node;

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        KeySpace.RequireWritable(key);
        return ProposeAnyAsync(key, proposal, cancellationToken);
    }

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        ProposeAnyAsync(key.Key, proposal, cancellationToken);

    /// <summary>Also writes this node's own keys.</summary>
    public Task<Outcome> ProposeAnyAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        UnlessStopped(Node.ProposeAsync(key, proposal, cancellationToken));

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        UnlessStopped(Node.ReadAsync(key, cancellationToken));

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        Node.Layout.AcceptorsOf(key).Select(acceptor => Node.Layout.Nodes[acceptor]).ToList() is var acceptors
        && acceptors.Contains(Node.Name)
            ? UnlessStopped(Node.WaitAsync(key, cancellationToken))
            : WaitElsewhereAsync(key, acceptors, cancellationToken);

    public async Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        await Task.WhenAll(
            Node.Layout.AcceptorsOf(key)
                .Select(async acceptor =>
                {
                    var name = Node.Layout.Nodes[acceptor];
                    return new AcceptorView(name, await Node.Inquiries.InspectAsync(name, key, cancellationToken));
                })
        );

    public async Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) =>
        await Task.WhenAll(Node.Layout.Nodes.Select(name => DescribeAsync(name, cancellationToken)));

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) =>
        UnlessStopped(Node.Inquiries.TrimAsync(below, cancellationToken));

    public int Format => silo.Format;

    public RunningMachines Machines { get; } = new();

    ILogPeers ILogRegisters.Peers => this;

    string ILogPeers.Name => silo.Name;

    IReadOnlyList<string> ILogPeers.Nodes => silo.Nodes;

    IDisposable ILogPeers.Serve(string log, AppendForPeer append) => _served.Add(log, append);

    Task<DecidedSlots?> ILogPeers.AppendAsync(string node, string log, long next, SlotBatch entries)
    {
        if (silo.Direct?.AppendAsync(node, new ForwardedEntries(log, next, entries)) is { } direct)
            return direct;
        nodes.Require(node);
        return grains.GetGrain<ILogPeerGrain>(node).AppendAsync(log, next, new Proposal(ProposalId.New(), entries.Encode()));
    }

    /// <summary>Appends the entries that another node has forwarded to this one; null if this node does not append to the log.</summary>
    public async Task<DecidedSlots?> AppendForPeerAsync(ForwardedEntries forwarded) =>
        _served.Find(forwarded.Log) is { } append ? await append(forwarded.Next, forwarded.Entries).ConfigureAwait(false) : null;

    public void TrimSoon(SlotKey below) => Node.TrimSoon(below);

    /// <summary>What this node itself has forgotten, because trims reach every node.</summary>
    public long FloorOf(SlotKey log) => Node.FloorOf(log);

    /// <summary>Hints go only to the acceptors of a register. So another node waits at an acceptor, and also reads the register
    /// itself now and then.</summary>
    private async Task<Proposal> WaitElsewhereAsync(RegisterKey key, List<string> acceptors, CancellationToken cancellationToken)
    {
        var (turn, decided) = (0, Node.Decided);
        var winner = await WaitRace
            .RunAsync(
                ended => UnlessStopped(Node.WaitAsync(key, ended)),
                _ => AskAsync(acceptors[turn++ % acceptors.Count]),
                messageTimeout / 10,
                time,
                cancellationToken
            )
            .ConfigureAwait(false);
        decided.Add(key, winner);
        return winner;

        async Task<Proposal?> AskAsync(string acceptor)
        {
            nodes.Require(acceptor);
            return await grains.GetGrain<IAcceptorBatchGrain>(acceptor).WaitAsync(key.Value);
        }
    }

    /// <summary>Turns a stopped node into an exception of Orleans, which makes callers try another silo.</summary>
    private static async Task<T> UnlessStopped<T>(Task<T> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (NodeStoppedException exception)
        {
            // Without the inner exception: it has no codec, so the client would get a serialization error and not try another node.
            throw new SiloUnavailableException(exception.Message);
        }
    }

    private async Task<NodeView> DescribeAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            nodes.Require(name);
            return await grains.GetGrain<IAcceptorBatchGrain>(name).DescribeAsync().WaitAsync(messageTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            return new NodeView(name, Answers: false, LiveNodes.ReasonOf(name, exception), null, null);
        }
    }
}
