using System.Runtime.CompilerServices;
using Actors.Infrastructure;
using Actors.Pages.Tracing;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Silo.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>The registers through the nodes of this process, which take turns. All nodes get the same proposal id.</summary>
internal sealed class LocalRegisters(
    LocalNodes nodes,
    NodeCuts cuts,
    SiloSettings settings,
    RunningMachines machines,
    TimeProvider time,
    ILogger<LocalRegisters> logger
) : ILogRegisters, IClusterInspector
{
    private static readonly Outcome NoNode = new(OutcomeKind.NoQuorum, null, 0, 0);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private uint _turn;

    public async Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        await TryAsync((services, token) => services.Registers.ProposeAsync(key, proposal, token), cancellationToken) ?? NoNode;

    public async Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        await TryAsync((services, token) => services.Registers.ProposeSystemAsync(key, proposal, token), cancellationToken) ?? NoNode;

    public async Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        await TryAsync((services, token) => services.Registers.ReadAsync(key, token), cancellationToken) ?? NoNode;

    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if (await TryAsync((services, token) => services.Registers.WaitAsync(key, token), cancellationToken) is { } winner)
                return winner;
            await Task.Delay(Pause, time, cancellationToken);
        }
    }

    public async Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) =>
        await TryAsync((services, token) => services.Registers.ListPageAsync(prefix, after, limit, token), cancellationToken)
        ?? throw new NoQuorumException(nodes.MissingBecause);

    public async Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        await TryAsync((services, token) => services.Inspector.GetAcceptorsAsync(key, token), cancellationToken)
        ?? throw new NoQuorumException($"Register '{key}': {nodes.MissingBecause}");

    public async Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) =>
        await TryAsync((services, token) => services.Inspector.GetNodesAsync(token), cancellationToken)
        ?? [.. settings.Nodes.Select(node => new NodeView(node.Name, Answers: false, nodes.MissingBecause, null, null))];

    public async Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) =>
        (
            await TryAsync(
                async (services, token) => new StrongBox<int>(await services.Registers.TrimAsync(below, token)),
                cancellationToken
            )
        )?.Value
        ?? 0;

    public int Format => nodes.All.Max(node => node.Services?.Registers.Format) ?? FormatRange.Present.Min;

    public RunningMachines Machines => machines;

    public ILogger Logger => logger;

    /// <summary>If there is one node, it stands for the process. Several have all logs in common, so none of them can forward entries to
    /// another.</summary>
    ILogPeers? ILogRegisters.Peers => nodes.All is [var only] ? only.Services?.Registers.Peers : null;

    /// <summary>
    /// Makes a call through the nodes in turn, so that racing callers use different nodes. If a node stops during the call, another one
    /// repeats it. A node that is cut off is asked only if there is no other.
    /// </summary>
    /// <returns>Null if no node runs.</returns>
    public async Task<T?> TryAsync<T>(Func<NodeServices, CancellationToken, Task<T>> call, CancellationToken cancellationToken)
        where T : class
    {
        var (all, turn) = (nodes.All, Interlocked.Increment(ref _turn));
        for (uint i = 0; i < 2 * all.Count; i++)
        {
            var node = all[(int)((turn + i) % all.Count)];
            if (cuts.IsCut(node.Name) != i >= all.Count || node.Services is not { } services)
                continue;
            // Orleans may lose the answers of a stopping silo.
            using var either = CancellationTokenSource.CreateLinkedTokenSource(services.Stopping, cancellationToken);
            try
            {
                return await call(services, either.Token);
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested && services.HasStopped(exception))
            {
                // The next node repeats it.
            }
        }
        return null;
    }
}
