using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.Starts;

/// <summary>How soon our nodes are ready, and what they use when nothing is asked of them.</summary>
internal static class StartComparison
{
    /// <summary>All nodes of a new cluster start, or one node while callers are quiet, or one while they load all nodes.</summary>
    public const string NewCluster = "new cluster",
        Quiet = "restart, quiet",
        Loaded = "restart, 256 callers";

    /// <summary>All silos of a new cluster of the sample <c>Counter</c> start.</summary>
    public const string Application = "application";

    /// <summary>An application with one silo starts and stores a state: on its data of an earlier start, or with Orleans' providers for
    /// development.</summary>
    public const string OneSilo = "one silo",
        MemorySilo = "one silo in memory";

    /// <summary>Nothing is asked of the nodes.</summary>
    public const string Idle = "idle";

    public static Comparison Comparison { get; } =
        new(
            "start",
            SystemNames.Actors,
            [],
            [
                new("s until all nodes of a new cluster are ready", NewCluster, 0, one => one.ReadyS, 1),
                new("CPU s to start each node", NewCluster, 0, one => one.ReadyCpuS, 1, Target.AtMost(new Bound(3.5))),
                new("CPU s to start the sample Counter", Application, 0, one => one.ReadyCpuS, 1, Target.AtMost(new Bound(2.2))),
                new(
                    "CPU s to start one silo with UseWriteOnceLocalhost",
                    OneSilo,
                    0,
                    one => one.ReadyCpuS,
                    2,
                    Target.AtMost(new Bound(1.3, SystemNames.Actors, MemorySilo))
                ),
                new("CPU s with UseLocalhostClustering, in memory", MemorySilo, 0, one => one.ReadyCpuS, 2),
                new("s until a node is ready again, no load", Quiet, 0, one => one.ReadyS, 1, Target.AtMost(new Bound(2))),
                new("s until a node is ready again, 256 callers", Loaded, 0, one => one.ReadyS, 1, Target.AtMost(new Bound(5))),
                new("% of a core, three idle nodes, first minute", Idle, 0, one => one.CorePercent, 1, Target.AtMost(new Bound(3))),
            ]
        );
}
