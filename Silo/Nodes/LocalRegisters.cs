using System.Runtime.CompilerServices;
using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Silo.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>The registers through the nodes of this process, in turn: see <see cref="LocalNodes.TryAsync"/>. All nodes get the same
/// proposal id.</summary>
internal sealed class LocalRegisters(LocalNodes nodes, SiloSettings settings, RunningMachines machines, TimeProvider time)
    : ILogRegisters,
        IClusterInspector
{
    private static readonly Outcome NoNode = new(OutcomeKind.NoQuorum, null, 0, 0);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public async Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        await nodes.TryAsync((services, token) => services.Registers.ProposeAsync(key, proposal, token), cancellationToken) ?? NoNode;

    public async Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        await nodes.TryAsync((services, token) => services.Registers.ProposeSystemAsync(key, proposal, token), cancellationToken) ?? NoNode;

    public async Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        await nodes.TryAsync((services, token) => services.Registers.ReadAsync(key, token), cancellationToken) ?? NoNode;

    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if (await nodes.TryAsync((services, token) => services.Registers.WaitAsync(key, token), cancellationToken) is { } winner)
                return winner;
            await Task.Delay(Pause, time, cancellationToken);
        }
    }

    public async Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        await nodes.TryAsync((services, token) => services.Inspector.GetAcceptorsAsync(key, token), cancellationToken)
        ?? throw new NoQuorumException($"Register '{key}': {nodes.MissingBecause}");

    public async Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) =>
        await nodes.TryAsync((services, token) => services.Inspector.GetNodesAsync(token), cancellationToken)
        ?? [.. settings.Nodes.Select(node => new NodeView(node.Name, Answers: false, nodes.MissingBecause, null, null))];

    public async Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) =>
        (
            await nodes.TryAsync(
                async (services, token) => new StrongBox<int>(await services.Registers.TrimAsync(below, token)),
                cancellationToken
            )
        )?.Value
        ?? 0;

    public int Format => nodes.All.Max(node => node.Services?.Registers.Format) ?? FormatRange.First;

    public RunningMachines Machines => machines;

    /// <summary>If there is one node, it stands for the process. Several have all logs in common, so none of them can forward entries to
    /// another.</summary>
    ILogPeers? ILogRegisters.Peers => nodes.All is [var only] ? only.Services?.Registers.Peers : null;
}
