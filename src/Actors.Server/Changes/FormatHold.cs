using System.Text.Json;
using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Changes;

/// <summary>Whether the cluster may leave its format. Each format has a log of <see cref="FormatOrder"/>s, of which the last one counts.
/// Operators append to it, and so does a node before it proposes the next format: so no format begins after a confirmed hold.</summary>
/// <param name="reconfiguration">The configuration that this node is in.</param>
/// <param name="registers">The registers of the clustering; throws while the node does not run.</param>
internal sealed class FormatHold(Reconfiguration reconfiguration, Func<RetryingRegisters> registers)
{
    private volatile End _known = new(0, 0, new());

    /// <summary>The order for the present format when it was last read. Asks no node.</summary>
    public FormatOrder Known => KnownOf(reconfiguration.Present.Format).Order;

    /// <summary>The order for a format.</summary>
    /// <exception cref="Clustering.ClusteringException">No quorum answers.</exception>
    public async Task<FormatOrder> ReadAsync(int format, CancellationToken cancellationToken) =>
        (await FindEndAsync(format, cancellationToken)).Order;

    /// <summary>Announces that this node will propose a later format as the next configuration.</summary>
    /// <param name="present">The configuration before, which must be settled.</param>
    /// <param name="followed">The order on which that decision rests.</param>
    /// <returns>False if there is another order now. Then the node must not propose.</returns>
    /// <exception cref="Clustering.ClusteringException">No quorum answers.</exception>
    public async Task<bool> TryLeaveAsync(ClusterConfiguration present, FormatOrder followed, CancellationToken cancellationToken) =>
        await FindEndAsync(present.Format, cancellationToken) is var end
        && end.Order == followed
        && !(followed.LeavesEpoch > present.Epoch)
        && await TryAppendAsync(end, followed with { LeavesEpoch = present.Epoch }, cancellationToken);

    /// <inheritdoc cref="Clustering.IClusterOperator.HoldFormatAsync"/>
    public async Task<string?> HoldAsync(CancellationToken cancellationToken)
    {
        var format = RequireServing().Format;
        while (true)
        {
            var end = await FindEndAsync(format, cancellationToken);
            var (moved, present) = (reconfiguration.Moved, reconfiguration.Present);
            if (present.Format != format)
                return $"The format can no longer be held: format {present.Format} has just begun.";
            if (end.Order.LeavesEpoch > present.Epoch)
                await moved.WaitAsync(cancellationToken);
            else if (end.Order.LeavesEpoch == present.Epoch)
                await ForestallAsync(present, cancellationToken);
            else if (await TryAppendAsync(end, new FormatOrder(IsHeld: true), cancellationToken))
                return null;
        }
    }

    /// <inheritdoc cref="Clustering.IClusterOperator.BeginFormatAsync"/>
    public async Task<string?> BeginAsync(bool despiteClients, CancellationToken cancellationToken)
    {
        var format = RequireServing().Format;
        // Otherwise the order would wait for the next upgrade, and surprise the clients of that time.
        var isUpgrade = format < reconfiguration.Formats.Max;
        while (true)
        {
            var end = await FindEndAsync(format, cancellationToken);
            var order = end.Order with { IsHeld = false, DespiteClients = despiteClients && isUpgrade, DespiteApplication = isUpgrade };
            if (await TryAppendAsync(end, order, cancellationToken))
                return null;
        }
    }

    /// <summary>A node may propose the later format at any time, so this takes its epoch with a configuration that changes
    /// nothing.</summary>
    private async Task ForestallAsync(ClusterConfiguration present, CancellationToken cancellationToken)
    {
        var same = present.In(present.Format);
        var decided = await registers().ProposeAsync(NodeKeys.Configuration(same.Epoch), same.Proposal, cancellationToken);
        await reconfiguration.MoveToAsync(ClusterConfiguration.Decode(decided.Value), cancellationToken);
    }

    /// <summary>The step from epoch 0 takes its format without asking for an order.</summary>
    private ClusterConfiguration RequireServing() =>
        reconfiguration.Present is { Epoch: > 0 } present
            ? present
            : throw new InvalidOperationException("This node is starting. Retry, or ask another node.").Expected();

    private End KnownOf(int format) => _known is var known && known.Format == format ? known : new(format, 0, new());

    private async Task<End> FindEndAsync(int format, CancellationToken cancellationToken)
    {
        var end = KnownOf(format);
        while (await registers().ReadAsync(end.Key, cancellationToken) is { } next)
            end = end.After(next);
        return _known = end;
    }

    private async Task<bool> TryAppendAsync(End end, FormatOrder order, CancellationToken cancellationToken)
    {
        if (end.Order == order)
            return true;
        var value = new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(order, WireJson.Default.FormatOrder), "application/json");
        var winner = await registers().ProposeAsync(end.Key, IdentityProposal.Of(end.Key, value), cancellationToken);
        return (_known = end.After(winner)).Order == order;
    }

    /// <summary>The end of the log of a format, as far as it was read.</summary>
    private sealed record End(int Format, int Length, FormatOrder Order)
    {
        public RegisterKey Key => new($"{KeySpace.Format}after/{Format}/{Length}");

        public End After(Proposal next) => new(Format, Length + 1, WireJson.Read(next.Value.Bytes.ToArray(), WireJson.Default.FormatOrder));
    }
}
