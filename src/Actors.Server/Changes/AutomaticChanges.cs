using Actors.Protocol.Node.Identity;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Changes;

/// <summary>
/// Takes the steps from one configuration to the next for which no operator asks. Acceptors leave their registers once the others have
/// inherited. A move to other zones goes on node by node, and a new cluster begins one. And the cluster goes on to the latest format that
/// all its nodes, guests and clients read, unless an operator holds that back: until then every node can go back to its earlier version.
/// An outdated cluster serves nothing, so it waits for no node but its heirs, and for no hold.
/// </summary>
/// <param name="reconfiguration">The configuration that this node is in.</param>
/// <param name="registers">The registers of the clustering.</param>
/// <param name="hold">What operators have ordered for the next format.</param>
/// <param name="application">The wait for a stopped application.</param>
/// <param name="ask">Asks all nodes how they are, this one included.</param>
/// <param name="guests">Finds the guests, and the latest format that each declares; null while this node cannot ask it.</param>
/// <param name="all">How many nodes there are at present.</param>
/// <param name="zone">The zone in this node's settings; null if they name none.</param>
/// <param name="members">The present nodes; null while this node does not know the acceptors of all stores.</param>
/// <param name="logger">Gets the steps that fail.</param>
internal sealed partial class AutomaticChanges(
    Reconfiguration reconfiguration,
    RetryingRegisters registers,
    FormatHold hold,
    ApplicationWait application,
    Func<CancellationToken, Task<IReadOnlyList<NodeDescription>>> ask,
    Func<CancellationToken, Task<(string Name, int? Format)[]>> guests,
    Func<int> all,
    string? zone,
    Func<ClusterMembers?> members,
    ILogger logger,
    TimeProvider time
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1),
        ShortPause = TimeSpan.FromMilliseconds(50);

    /// <summary>Steps fail for a while when nodes restart. So many failures in a row, about a minute, are worth a warning.</summary>
    internal const int FailuresPerWarning = 60;

    /// <summary>The configuration with which a new cluster begins to serve.</summary>
    public async Task<ClusterConfiguration> FindFirstAsync(CancellationToken cancellationToken) =>
        First(await ask(cancellationToken), all(), reconfiguration.Formats.Max);

    /// <summary>The cluster begins in the latest format of the nodes that answer, and waits for no other node. Only an empty cluster can
    /// begin to colocate.</summary>
    /// <param name="nodes">The nodes that answer.</param>
    /// <param name="all">How many nodes there are.</param>
    /// <param name="latest">The latest format of this node.</param>
    internal static ClusterConfiguration First(IReadOnlyList<NodeDescription> nodes, int all, int latest)
    {
        var format = nodes.Where(node => !node.IsTooOld).Min(node => node.Formats!.Max);
        return ClusterConfiguration.First.In(format) with
        {
            AwaitsZones = nodes.Any(node => node.Zone is not null),
            SetUpWith = format == latest ? format : 0,
            Colocates = all > 3 && nodes.Count > all / 2 && nodes.All(node => node.IsEmpty),
        };
    }

    /// <summary>Takes them until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var (epoch, pause, failures) = (0L, Pause, 0);
        while (true)
        {
            var (moved, present) = (reconfiguration.Moved, reconfiguration.Present);
            var isZoning = present.Members?.PlannedZones is not null || (present.AwaitsZones && zone is not null);
            // The start of the nodes takes the step from epoch 0.
            if (present.Epoch == 0 || (present.Format >= reconfiguration.Formats.Max && present.Members?.Remaining is null && !isZoning))
            {
                await moved.WaitAsync(cancellationToken);
                continue;
            }
            // A move to zones has a step for each node, and with little data each takes milliseconds. The start waits for an update.
            var isUrgent = (isZoning || present.IsOutdated) && present.Epoch != epoch;
            pause = isUrgent ? ShortPause : TimeSpan.FromTicks(Math.Min(Pause.Ticks, pause.Ticks * 3 / 2));
            epoch = present.Epoch;
            await Task.Delay(pause, time, cancellationToken);
            try
            {
                await (present.IsOutdated ? UpdateAsync(present, cancellationToken) : StepAsync(cancellationToken));
                failures = 0;
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                // Decided or not: the next look tells.
                LogFailed(logger, ++failures % FailuresPerWarning == 0 ? LogLevel.Warning : LogLevel.Debug, exception.Message);
            }
        }
    }

    /// <summary>Looks at the cluster once, and takes a step if one is due.</summary>
    internal async Task StepAsync(CancellationToken cancellationToken)
    {
        // The guests last: one that joins after this look meets the new format before it is a member.
        var (nodes, others) = (await ask(cancellationToken), await guests(cancellationToken));
        var (present, latest) = (reconfiguration.Present, reconfiguration.Formats.Max);
        reconfiguration.Earlier =
        [
            .. from silo in nodes.Select(node => (Name: node.Node, Format: (int?)(node.Formats?.Max ?? 0))).Concat(others)
            where silo.Format < latest
            select silo.Name,
        ];
        var order = present.Format < latest ? await hold.ReadAsync(present.Format, cancellationToken) : new FormatOrder();
        // Nodes that wait for a backup cannot ask a guest, and the restore needs the format.
        var limits = others
            .Where(_ => !nodes.All(node => node.IsPaused))
            .Select(guest => guest.Format ?? 0)
            .Append(Allowed(order, nodes, isNew: present.SetUpWith >= latest));
        var next = Next(present, nodes, all(), limits, members());
        var isUpgrade = present.SetUpWith < latest && !nodes.All(node => node.IsPaused);
        if (!isUpgrade || others is not [] || reconfiguration.Earlier is not [] || order.IsHeld || order.DespiteApplication)
            application.Reset();
        else if (
            next?.Format > present.Format
            && await application.HoldsAsync(nodes.Select(node => node.Node), next.Format, cancellationToken)
        )
            next = Next(present, nodes, all(), limits: [present.Format], members());
        if (next is null)
            return;
        if (next.Format > present.Format && !await hold.TryLeaveAsync(present, order, cancellationToken))
            return;
        await DecideAsync(next, cancellationToken);
    }

    /// <summary>An heir reads only the epoch before its own, so it could not finish after this step.</summary>
    private async Task UpdateAsync(ClusterConfiguration outdated, CancellationToken cancellationToken)
    {
        if (await reconfiguration.FindUnfinishedHeirsAsync(outdated, registers, [], cancellationToken) is [])
            await DecideAsync(outdated.Updated(), cancellationToken);
    }

    private async Task DecideAsync(ClusterConfiguration next, CancellationToken cancellationToken)
    {
        var decided = await registers.ProposeAsync(NodeKeys.Configuration(next.Epoch), next.Proposal, cancellationToken);
        reconfiguration.OnConfiguration(ClusterConfiguration.Decode(decided.Value));
    }

    /// <summary>The latest format that operators and clients allow.</summary>
    /// <param name="order">What operators have ordered.</param>
    /// <param name="nodes">Each with the clients that it sees.</param>
    /// <param name="isNew">Whether this release has set up the cluster. Then no earlier client is expected back after a start.</param>
    internal static int Allowed(FormatOrder order, IReadOnlyList<NodeDescription> nodes, bool isNew)
    {
        var reports = nodes.Select(node => node.Details?.Clients).OfType<ClientReport>().ToList();
        // A cluster that waits for its backup has served no client.
        return order.IsHeld ? 0
            : order.DespiteClients || nodes.All(node => node.IsPaused) ? int.MaxValue
            : !isNew && reports.Exists(report => !report.IsComplete) ? 0
            : reports.SelectMany(report => report.Earlier).Select(client => client.Format).Append(int.MaxValue).Min();
    }

    /// <summary>The next configuration; null if there is nothing to do, or not yet. A node that is down may come back with an earlier
    /// version, and one that does not vote has not settled the present configuration. One that only waits for a backup has: the
    /// restore may need a later format.</summary>
    internal static ClusterConfiguration? Next(
        ClusterConfiguration present,
        IReadOnlyList<NodeDescription> nodes,
        int all,
        IEnumerable<int> limits,
        ClusterMembers? members = null
    )
    {
        if (
            nodes.Count != all
            || nodes.Any(node =>
                node is not ({ NotVotingReason: null } or { IsPaused: true })
                || node is not { HasInherited: true, Formats: not null }
                || (node.Configuration?.Epoch ?? 0) != present.Epoch
            )
        )
            return null;
        if (present.Members is { Remaining: { } remaining } narrowing)
            return present.With(narrowing, remaining);
        if (present.Members?.PlannedZones is not null)
            return present.NextZone();
        if (nodes.Select(node => node.Formats!.Max).Concat(limits).Min() is var latest && latest > present.Format)
            return present.In(latest);
        var zones = NodeDescription.ZonesOf(nodes);
        return present.AwaitsZones && members is not null && members.ProblemOf(zones) is null ? present.Planning(members, zones) : null;
    }

    [LoggerMessage(Message = "This node cannot take the next step of an upgrade or a change of the cluster, and tries again: {Problem}")]
    private static partial void LogFailed(ILogger logger, LogLevel level, string problem);
}
