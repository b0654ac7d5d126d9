using Actors.Bench.Results;

namespace Actors.Bench.ManySilos;

/// <summary>Compares many guests with few, with PostgreSQL and with an earlier release.</summary>
internal static class SilosComparison
{
    public const string Own = "write-once",
        Occurrence = "an occurrence",
        Start = "the start of a guest",
        Backlog = "a backlog",
        Producer = "a new producer";

    public static Comparison Of(SilosPlan plan)
    {
        var (few, many) = (plan.Guests[0], plan.Guests[^1]);
        string[] fewer = [.. plan.Guests.SkipLast(1).Select(guests => NameOf(Own, guests))];
        return new("silos", NameOf(Own, many), fewer, [.. Scaling(fewer.FirstOrDefault("fewer guests"))])
        {
            Further =
            [
                .. many == few ? [] : (Comparison[])[WithPostgres(many)],
                WithEarlier(NameOf(Own, few), NameOf(SilosPlan.Earlier, few)),
                WithEarlier(NameOf(Own, 3, SilosPart.Nodes), NameOf(SilosPlan.Earlier, 3, SilosPart.Nodes)),
                new("", Own, [SilosPlan.Postgres], [.. Starts()]),
                new("", Own, [SilosPlan.Earlier], [.. Fetches(plan)]),
                new("", Own, [SilosPlan.Earlier, SilosPlan.Postgres], [.. RemindersRun.Metrics(plan)]),
                new("", Own, [SilosPlan.Earlier], [.. IdleRun.Metrics(plan)]),
                new(
                    "",
                    Own,
                    [SilosPlan.Earlier, SilosPlan.Memory],
                    [.. DeliveriesRun.Metrics(SilosPart.Events), .. DeliveriesRun.Metrics(SilosPart.GuestEvents)]
                ),
            ],
        };
    }

    /// <summary>What the tables call a cluster.</summary>
    public static string NameOf(string system, int silos, SilosPart part = SilosPart.Guests) =>
        $"{silos} {(part.IsOnNodes() ? "nodes" : "guests")}{(system == Own ? "" : $", {system}")}";

    /// <param name="few">The smallest cluster. If it was not measured, the targets that need it get no verdict.</param>
    private static IEnumerable<Metric> Scaling(string few)
    {
        foreach (var load in GuestLoad.All)
            yield return Speed(load);
        foreach (var load in GuestLoad.All.Where(load => load is { ByAll: true, IsPaced: false }))
        {
            yield return Syncs($"a {load.What}", $"{load}");
            yield return Bytes($"a {load.What}", $"{load}");
        }
        yield return Syncs(Occurrence, Occurrence).AtMost(2, 1, few);
        yield return Bytes(Occurrence, Occurrence);
    }

    private static Comparison WithPostgres(int guests)
    {
        var postgres = NameOf(SilosPlan.Postgres, guests);
        return new(
            "",
            NameOf(Own, guests),
            [postgres],
            [
                .. from load in GuestLoad.All.Where(load => load.Operation == Operation.Reminder)
                let aim = load.IsPaced ? null : Target.AtLeast(new Bound(1, postgres))
                select Speed(load) with
                {
                    Aim = aim,
                },
            ]
        );
    }

    private static Comparison WithEarlier(string own, string earlier) =>
        new(
            "",
            own,
            [earlier],
            [.. GuestLoad.All.Select(load => load.IsPaced ? Speed(load).AtMost(1.2, 1, earlier) : Speed(load).AtLeast(0.8, 1, earlier))]
        );

    private static IEnumerable<Metric> Starts() =>
        [
            new Metric("start of the tenth guest, s", Start, 0, one => one.ReadyS, 1).AtMost(2, 1, SilosPlan.Postgres),
            new Metric("its heap, MB", Start, 0, one => one.HeapBytes / 1e6, 1).AtMost(2, 1, SilosPlan.Postgres),
            new("MB that it fetches", Start, 0, one => one.Bytes / 1e6, 1),
        ];

    private static IEnumerable<Metric> Fetches(SilosPlan plan) =>
        [
            new Metric($"bytes fetched for a byte of a backlog of {plan.BacklogMB} MB", Backlog, 0, one => one.Bytes, 2).AtMost(6, 1.5),
            new(
                $"MB fetched for a new guest's first {GuestStreams.FirstEvents} events",
                Producer,
                0,
                one => one.Bytes / 1e6,
                2,
                Target.AtMost(new Bound(5))
            ),
            new("time of these events, s", Producer, 0, one => one.ReadyS, 2),
            new("MB fetched before, with the queues that the guest takes over", $"before {Producer}", 0, one => one.Bytes / 1e6, 1),
        ];

    private static Metric Speed(GuestLoad load) =>
        load.IsPaced
            ? new($"p50 ms, {load}", $"{load}", 0, one => one.P50Ms, 1)
            : new($"{load.What}s/s{load.By}", $"{load}", 0, one => one.OpsS, 0);

    private static Metric Syncs(string what, string workload) => new($"syncs for {what}", workload, 0, one => one.Syncs, 2);

    private static Metric Bytes(string what, string workload) => new($"kB for {what}", workload, 0, one => one.Bytes / 1e3, 1);

    private static Metric AtLeast(this Metric metric, double required, double aim, string system) =>
        metric with
        {
            Target = Target.AtLeast(new Bound(required, system)),
            Aim = Target.AtLeast(new Bound(aim, system)),
        };

    public static Metric AtMost(this Metric metric, double required, double aim, string? system = null) =>
        metric with
        {
            Target = Target.AtMost(new Bound(required, system)),
            Aim = Target.AtMost(new Bound(aim, system)),
        };
}
