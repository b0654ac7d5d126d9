using Actors.Server.Diagnostics;

namespace Actors.Server.Overload;

/// <summary>What limits an overloaded cluster, and what to do about it.</summary>
internal sealed record Bottleneck(string Cause, string Remedy)
{
    /// <summary>The shares of the time from which a disk or a process counts as the limit. Processes often share their cores.</summary>
    private const double BusyDisk = 0.7,
        BusyProcessor = 0.3;

    /// <summary>A machine with fewer idle cores is saturated.</summary>
    private const double IdleCoresMin = 0.15;

    public static readonly Bottleneck Unknown = new("The bottleneck is not measured yet.", "Reduce the load, or add capacity.");

    /// <summary>Compares the nodes' figures of two moments.</summary>
    /// <param name="own">The overloaded silo, and the share of its cores that it has used meanwhile.</param>
    /// <param name="idleCores">How many cores of that silo's machine were idle on average; null if that is unknown.</param>
    public static Bottleneck Between(
        IReadOnlyList<NodeReport> before,
        IReadOnlyList<NodeReport> after,
        (string Silo, double Share) own,
        double? idleCores
    )
    {
        var nodes = (
            from first in before
            join last in after on first.Node equals last.Node
            let rates = first.Figures is null || last.Figures is null ? null : NodeRates.Between(first.Figures, last.Figures)
            where rates is not null
            select (last.Node, rates.DiskShare, rates.ProcessorShare)
        ).ToList();
        if (nodes.FindAll(node => node.DiskShare >= BusyDisk) is [_, ..] slow)
            return new(
                "The bottleneck is the disk. Time spent in synced writes: "
                    + $"{string.Join(", ", slow.Select(node => $"{node.Node} {Percent(node.DiskShare)}"))}.",
                "Write less or smaller values, or give these nodes faster disks."
            );
        var (silo, share) = nodes.Select(node => (Silo: node.Node, Share: node.ProcessorShare)).Append(own).MaxBy(each => each.Share);
        if (share >= BusyProcessor)
            return new(
                $"The bottleneck is the processor: the disks keep up, and {silo} uses {Percent(share)} of its cores.",
                $"Reduce the load, add silos, or give {silo} more cores."
            );
        if (idleCores < IdleCoresMin)
            return new(
                $"The bottleneck is the processor: other processes saturate the machine of {own.Silo}, which gets {Percent(own.Share)} "
                    + "of its cores.",
                "Move other processes off that machine, or give the machine more cores."
            );
        return after.Where(node => node.Figures is null).ToList() is [_, ..] silent
            ? new(
                $"These nodes do not answer in time: {string.Join(", ", silent.Select(node => node.Node))}. "
                    + string.Join(' ', silent.Select(node => node.Problem)),
                "Check the logs, processors and network of these nodes."
            )
            : new(
                $"The bottleneck is unknown: the disks keep up with the writes, and no silo uses more than {Percent(share)} of its cores.",
                "Check the network, the read latency of the disks, and other processes on the machines. Look for code that blocks threads."
            );
    }

    private static string Percent(double share) => $"{(int)Math.Round(100 * Math.Min(1, share))} %";
}
