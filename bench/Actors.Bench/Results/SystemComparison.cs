using Actors.Bench.Plots;
using Actors.Bench.Systems;

namespace Actors.Bench.Results;

/// <summary>Compares our nodes with the other systems.</summary>
internal static class SystemComparison
{
    private const string Own = SystemNames.Actors,
        Etcd = SystemNames.Etcd,
        ZooKeeper = SystemNames.ZooKeeper,
        DotNext = SystemNames.DotNext;

    private const string Decide = "decide",
        Append = "append",
        Append64 = "append64",
        Put = "put",
        PutOne = "putone",
        Read = "read",
        Failover = "failover";

    public static Comparison Comparison { get; } =
        new(
            "systems",
            Own,
            [Etcd, ZooKeeper, DotNext],
            [
                new("decisions/s, 1 caller", Decide, 1, one => one.OpsS, 0),
                new("decisions/s, 16 callers", Decide, 16, one => one.OpsS, 0),
                new("decisions/s, 64 callers", Decide, 64, one => one.OpsS, 0, Target.AtLeast(new(7, Etcd), new(3, ZooKeeper))),
                new("decisions/s, 256 callers", Decide, 256, one => one.OpsS, 0, Target.AtLeast(new(12, Etcd), new(5, ZooKeeper))),
                new("p50 ms, 1 caller", Decide, 1, one => one.P50Ms, 2, Target.AtMost(new Bound(0.8, ZooKeeper))),
                new("p99 ms, 1 caller", Decide, 1, one => one.P99Ms, 2),
                new("p50 ms, 64 callers", Decide, 64, one => one.P50Ms, 2),
                new("p99 ms, 64 callers", Decide, 64, one => one.P99Ms, 2, Target.AtMost(new Bound(0.3, ZooKeeper))),
                new("p50 ms, 256 callers", Decide, 256, one => one.P50Ms, 2),
                new("p99 ms, 256 callers", Decide, 256, one => one.P99Ms, 2),
                new(
                    "CPU s per 1000 decisions, 256 callers",
                    Decide,
                    256,
                    one => one.CpuSPer1000,
                    3,
                    Target.AtMost(new Bound(0.2, ZooKeeper))
                ),
                new(
                    "keys/s with 8 racing on each, 64 callers",
                    "race",
                    64,
                    one => one.OpsS,
                    0,
                    Target.AtLeast(new(4, Etcd), new(8, ZooKeeper))
                ),
                new("linearizable reads/s, 64 callers", Read, 64, one => one.OpsS, 0, Target.AtLeast(new Bound(20, Etcd))),
                new("uncached reads/s, 64 callers", "firstread", 64, one => one.OpsS, 0, Target.AtLeast(new Bound(3, Etcd)), Read),
                new("longest gap ms, a server killed, 16 callers", Failover, 16, one => one.GapMs, 0, Target.AtMost(new Bound(30))),
                new("appends to one log/s, 1 caller", Append, 1, one => one.OpsS, 0, Target.AtLeast(new Bound(1.2, DotNext))),
                new("appends to one log/s, 16 callers", Append, 16, one => one.OpsS, 0, Target.AtLeast(new Bound(1.2, DotNext))),
                new("appends to one log/s, 64 callers", Append, 64, one => one.OpsS, 0, Target.AtLeast(new Bound(1.2, DotNext))),
                new("appends to one log/s, 256 callers", Append, 256, one => one.OpsS, 0, Target.AtLeast(new(8, Etcd), new(1.2, DotNext))),
                new("p99 ms of an append, 1 caller", Append, 1, one => one.P99Ms, 2, Target.AtMost(new Bound(1, DotNext))),
                new("p99 ms of an append, 16 callers", Append, 16, one => one.P99Ms, 2, Target.AtMost(new Bound(1, DotNext))),
                new("p99 ms of an append, 64 callers", Append, 64, one => one.P99Ms, 2, Target.AtMost(new Bound(1, DotNext))),
                new("p99 ms of an append, 256 callers", Append, 256, one => one.P99Ms, 2, Target.AtMost(new Bound(1, DotNext))),
                new("CPU s per 1000 appends, 256 callers", Append, 256, one => one.CpuSPer1000, 3),
                new("appends to 64 logs/s, 64 callers", Append64, 64, one => one.OpsS, 0, Target.AtLeast(new Bound(3, Etcd))),
                new("appends to 64 logs/s, 256 callers", Append64, 256, one => one.OpsS, 0, Target.AtLeast(new Bound(3, Etcd))),
                new("p99 ms of an append to 64 logs, 256 callers", Append64, 256, one => one.P99Ms, 2),
                new("p50 ms of a command, 1 caller", "execute", 1, one => one.P50Ms, 2, Target.AtMost(new Bound(1.3, Own, Decide))),
                new("map changes/s over HTTP, at 3 nodes, 3 callers", Put, 3, one => one.OpsS, 0, Target.AtLeast(new Bound(1.5, Etcd))),
                new("map changes/s over HTTP, at 3 nodes, 12 callers", Put, 12, one => one.OpsS, 0, Target.AtLeast(new Bound(1.5, Etcd))),
                new("map changes/s over HTTP, at 3 nodes, 48 callers", Put, 48, one => one.OpsS, 0, Target.AtLeast(new Bound(1.5, Etcd))),
                new("p50 ms of a map change, 3 callers", Put, 3, one => one.P50Ms, 2, Target.AtMost(new Bound(1, Etcd))),
                new("p50 ms of a map change, 12 callers", Put, 12, one => one.P50Ms, 2, Target.AtMost(new Bound(1, Etcd))),
                new("map changes/s over HTTP, at 1 node, 3 callers", PutOne, 3, one => one.OpsS, 0, Target.AtLeast(new Bound(1.5, Etcd))),
                new("map changes/s over HTTP, at 1 node, 12 callers", PutOne, 12, one => one.OpsS, 0, Target.AtLeast(new Bound(1.5, Etcd))),
            ],
            new Plot("decisions", "Decisions", "decisions/s", Decide),
            new Plot("appends", "Appends to one log", "appends/s", Append)
        );
}
