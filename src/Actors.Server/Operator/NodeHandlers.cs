using System.Text.Json;
using Actors.Operations;
using Actors.Server.Compaction;
using Actors.Server.Http;
using Actors.Server.Repairs;

namespace Actors.Server.Operator;

/// <summary>The handlers of <see cref="NodeOperations"/>.</summary>
internal static class NodeHandlers
{
    public static void Add(Handlers handlers)
    {
        handlers.On(NodeOperations.Status, (_, silo) => silo.Get<NodeReports>().GetStatusAsync(silo.Ended));
        handlers.On(NodeOperations.Problems, (_, silo) => silo.Get<NodeReports>().GetProblemsAsync());
        handlers.On(NodeOperations.Support, async (_, silo) =>
            JsonSerializer.SerializeToElement(await silo.Get<NodeReports>().ReportAsync(silo.Ended), HttpAnswers.Json)
        );
        handlers.On(NodeOperations.Replace, ReplaceAsync);
        handlers.OnChange(NodeOperations.Add, (node, silo) =>
            silo.Node.Changes.AddAsync(node.Name, node.Address, node.OthersMayBeDown, silo.Ended)
        );
        handlers.OnChange(NodeOperations.Remove, (node, silo) =>
            silo.Node.Changes.RemoveAsync(node.Name, node.OthersMayBeDown, silo.Ended)
        );
        handlers.OnChange(NodeOperations.SetAcceptors, (asked, silo) =>
            silo.Node.Changes.SetAcceptorsAsync(asked.Count, asked.OthersMayBeDown, silo.Ended)
        );
        handlers.OnChange(NodeOperations.SetZones, (asked, silo) => silo.Node.Changes.SetZonesAsync(asked.Zones, silo.Ended));
        handlers.OnChange(NodeOperations.HoldFormat, (_, silo) => silo.Node.Hold.HoldAsync(silo.Ended));
        handlers.OnChange(NodeOperations.BeginFormat, (asked, silo) => silo.Node.Hold.BeginAsync(asked.DespiteClients, silo.Ended));
        handlers.On(NodeOperations.Compact, CompactAsync);
        handlers.On(NodeOperations.Sync, SyncAsync);
    }

    /// <summary>The refusal of a replacement, which tells an unknown name from other reasons.</summary>
    public static Refusal NotReplaced(string name, string reason, ClusterStatus status) =>
        status.Nodes.Any(node => node.Name == name)
            ? new(reason, Type: ProblemTypes.NotReplaceable)
            : Refusal.NotFound($"The nodes are {string.Join(", ", status.Nodes.Select(node => node.Name))}.", ProblemTypes.NodeNotFound);

    private static async Task<Refusal?> ReplaceAsync(NodeOperations.Replacement node, SiloCall silo)
    {
        var reason = node.Address is null
            ? await silo.Node.Changes.ReplaceAsync(node.Name, node.OthersMayBeDown, silo.Ended)
            : await silo.Node.Changes.ReplaceAtAsync(node.Name, node.Address, node.OthersMayBeDown, silo.Ended);
        return reason is null ? null : NotReplaced(node.Name, reason, await silo.Get<NodeReports>().AskNodesAsync(silo.Ended));
    }

    private static async Task<SyncStatus> SyncAsync(NodeOperations.Comparison asked, SiloCall silo)
    {
        var status = silo.Node.HasApplicationRegisters
            ? await silo.Get<ClusterRepair>().SyncAsync(asked.Full, silo.Call.Progress, silo.Ended)
            : new(Refusal: silo.Node.Store.Others.Count == 0 ? "Repair needs AddWriteOnce or UseWriteOnce on the nodes." : null);
        await silo.Call.Progress(status);
        return status;
    }

    private static async Task<CompactionStatus> CompactAsync(Nothing request, SiloCall silo)
    {
        silo.Get<NodeReports>().RequireRegisters();
        CompactionStatus last = null!;
        await foreach (var status in silo.Get<ClusterCompaction>().RunAsync(silo.Ended))
            await silo.Call.Progress(last = status);
        return last;
    }
}
