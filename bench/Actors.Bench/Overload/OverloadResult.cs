using Actors.Bench.Storage;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Overload;

internal sealed record OverloadResult(IReadOnlyList<OverloadRow> Rows)
{
    public const string Nodes = "nodes",
        Guests = "guests";

    public static readonly string[] Systems = [Nodes, Guests, StoringGrains.Redis, StoringGrains.Postgres],
        Columns =

        [
            "system",
            "calls",
            "load",
            "capacity/s",
            "goodput/s",
            "share",
            "confirmed",
            "shed",
            "failed",
            "most open: early, late",
            "ends after, s",
            "lost",
        ];

    public static bool IsOurs(string system) => system is Nodes or Guests;
}

/// <summary>One load on one system.</summary>
/// <param name="Capacity">The rate of the same calls in a closed loop; null if they have none.</param>
internal sealed record OverloadRow(string System, CallKind Kind, int Bytes, double? Capacity)
{
    private const double ShareMin = 0.8;

    public int Calls { get; init; }

    /// <summary>How long a steady load lasts; 0 for a burst.</summary>
    public int Seconds { get; init; }

    /// <summary>A steady load as a multiple of the capacity.</summary>
    public double? Times { get; init; }

    /// <summary>Null if the silo has not survived the load.</summary>
    public OpenLoopResult? Result { get; init; }

    /// <summary>A silo, the lock, the leader, or the answer of the status; null for nothing.</summary>
    public string? Lost { get; init; }

    public OverloadRow At(double times, int seconds) =>
        this with
        {
            Calls = (int)(times * seconds * Capacity!.Value),
            Seconds = seconds,
            Times = times,
        };

    public bool IsReached() =>
        Lost is null
        && Result is { } got
        && (
            Times is not { } times
                ? got.Confirmed == Calls || (Calls > 20_000 && got.Confirmed >= ShareMin * Capacity * OpenLoop.Patience.TotalSeconds)
                : got.Goodput >= ShareMin * Math.Min(1, times) * Capacity
                    && got.RecoveryS <= 10
                    && (times <= 1 || got.OpenLate <= got.OpenEarly)
        );

    /// <summary>Those of <see cref="OverloadResult.Columns"/>, and whether the target is reached.</summary>
    /// <param name="withShare">False leaves the share empty: it is a ratio from one round.</param>
    public string[] Cells(bool withShare = true) =>
        [
            System,
            Kind.ToString().ToLowerInvariant() + (Bytes > 0 ? $", {Bytes / 1000} KB" : ""),
            Times is null ? $"{Number(Calls, 0)} at once" : FormattableString.Invariant($"{Times} × for {Seconds} s"),
            Cell(Capacity, Capacity < 100 ? 1 : 0),
            Cell(Result?.Goodput, Capacity < 100 ? 1 : 0),
            withShare ? Cell(Result?.Goodput / Capacity, 2) : "",
            Cell(Result?.Confirmed),
            Cell(Result?.Shed),
            Cell(Result?.Failures.Values.Sum()),
            Times is null || Result is null ? "–" : $"{Cell(Result.OpenEarly)}; {Cell(Result.OpenLate)}",
            Cell(Result?.RecoveryS, 1),
            Lost ?? "nothing",
            IsReached() ? "yes" : "no",
        ];

    private static string Cell(double? number, int decimals = 0) => number is { } known ? Number(known, decimals) : "–";
}
