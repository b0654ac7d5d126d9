using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Cold;

/// <summary>Compares a store that is larger than the memory with one PostgreSQL under the same limit.</summary>
internal static class ColdComparison
{
    public const string Activate = "activate",
        Write = "write";

    public const int Callers = 64;

    public static Comparison Comparison { get; } =
        new(
            "cold",
            WriteOnce,
            [Postgres],
            [
                new("cold activations/s", Activate, Callers, one => one.OpsS, 0, Target.AtLeast(new Bound(1, Postgres))),
                new("p99 ms, activation", Activate, Callers, one => one.P99Ms, 1),
                new("activations that write/s", Write, Callers, one => one.OpsS, 0, Target.AtLeast(new Bound(1, Postgres))),
                new("p99 ms, with a write", Write, Callers, one => one.P99Ms, 1),
            ]
        );
}
