using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>What all nodes reported in the last minute.</summary>
public sealed class ClusterHistory
{
    private readonly List<NodeHistory> _nodes = [];

    /// <summary>The nodes of the cluster.</summary>
    public IReadOnlyList<NodeHistory> Nodes => _nodes;

    /// <summary>The application's work on nodes and guests.</summary>
    public ApplicationNow Application { get; } = new();

    /// <summary>The names of the silos that are up and are no nodes.</summary>
    public IReadOnlyList<string> Guests { get; private set; } = [];

    /// <summary>Every node that keeps a register learns its value, so the sum counts each register that many times. While a node is down
    /// or cut off, the sum lacks its share, and the busiest node may be closer to the truth.</summary>
    public double DecidedPerSecond =>
        _nodes.Select(Learned).Append(_nodes.Sum(node => Learned(node) / (node.Latest.Figures?.Acceptors ?? 1))).Max();

    /// <summary>The calls that failed.</summary>
    public double Failed => _nodes.Sum(node => node.Series(rates => rates.Failed).Sum() ?? 0);

    /// <summary>Asks all nodes once. Ask about once a second, because each look is one point of a plot.</summary>
    internal async Task LookAsync(IClusterFigures figures, CancellationToken cancellationToken)
    {
        Add(await figures.AskAsync(cancellationToken));
        Guests = figures.Guests;
    }

    internal void Add(IReadOnlyList<NodeReport> reports)
    {
        // A node that was removed is reported no more.
        _nodes.RemoveAll(node => reports.All(report => report.Node != node.Name));
        foreach (var report in reports)
        {
            var node = _nodes.Find(known => known.Name == report.Node);
            if (node is null)
                _nodes.Add(node = new NodeHistory(report.Node));
            node.Add(report);
        }
    }

    /// <summary>The top of a plot. All nodes have the same scale, so that they can be compared.</summary>
    internal double Max(Plot plot) => plot.Ceiling ?? _nodes.SelectMany(plot.Series).Max() ?? 0;

    private static double Learned(NodeHistory node) => node.Rates?.LearnedPerSecond ?? 0;
}
