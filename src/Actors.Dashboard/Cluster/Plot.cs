using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>A small plot on every node's card.</summary>
/// <param name="Key">Short and stable, for style sheets and tests.</param>
/// <param name="Name">What it shows.</param>
/// <param name="Show">How a number is written.</param>
/// <param name="Series">The numbers of a node.</param>
/// <param name="Ceiling">The greatest possible number. If it is null, the plots of all nodes share the greatest number so far.</param>
public sealed record Plot(
    string Key,
    string Name,
    Func<double, string> Show,
    Func<NodeHistory, IReadOnlyList<double?>> Series,
    double? Ceiling = null
)
{
    /// <summary>All of them.</summary>
    public static readonly IReadOnlyList<Plot> All =
    [
        Of("learned", "Registers decided/s", FigureText.Rate, rates => rates.LearnedPerSecond),
        Of("decisions", "Own decisions/s", FigureText.Rate, rates => rates.DecisionsPerSecond),
        Of("median", "Own decisions p50", FigureText.Seconds, rates => rates.Median?.TotalSeconds),
        Of("p99", "Own decisions p99", FigureText.Seconds, rates => rates.P99?.TotalSeconds),
        Of("fast", "Fast-round share", FigureText.Share, rates => rates.FastShare) with
        {
            Ceiling = 1,
        },
        Of("fsync", "Write latency (fsync)", FigureText.Seconds, rates => rates.StoreWrite?.TotalSeconds),
        Of("batch", "Messages per write", FigureText.Number, rates => rates.AcceptorBatch),
        Of("sent", "Messages per batch sent", FigureText.Number, rates => rates.PeerBatch),
        Of("queue", "Queue time", FigureText.Seconds, rates => rates.QueueSeconds),
        Of("shed", "Calls shed/s", FigureText.Rate, rates => rates.ShedPerSecond),
        Of("processor", "Processor use", FigureText.Share, rates => rates.ProcessorShare) with
        {
            Ceiling = 1,
        },
        new("store", "Store size", FigureText.Bytes, node => node.StoreSizes()),
    ];

    private static Plot Of(string key, string name, Func<double, string> show, Func<NodeRates, double?> figure) =>
        new(key, name, show, node => node.Series(figure));
}
