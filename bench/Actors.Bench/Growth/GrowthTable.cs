using System.Globalization;
using Actors.Bench.Load;
using Actors.Bench.Results;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Growth;

/// <summary>The growth of the store as a table, with what it may cost.</summary>
internal static class GrowthTable
{
    private const double ShareOfEmpty = 0.8,
        P99OfEmpty = 1.5,
        StartSecondsMax = 15,
        MemoryMiBMax = 1024;
    private const int OverheadBytesMax = 120;

    public static void Write(GrowthResult result, TextWriter output) =>
        Tables.Write(Tables.Create(["what", "measured", "target", "reached"], Rows(result)), output);

    /// <summary>Name, number, target, and whether it is reached.</summary>
    public static IReadOnlyList<string[]> Rows(GrowthResult result)
    {
        var stored = result.Registers.ToString("N0", CultureInfo.InvariantCulture);
        return
        [
            ["decisions/s, 64 callers, empty store", Number(result.EmptyOpsS, 0), "", ""],
            ["p99 ms, empty store", Number(result.EmptyP99Ms, 1), "", ""],
            Row($"decisions/s, 64 callers, {stored} registers", result.OpsS, 0, ShareOfEmpty * result.EmptyOpsS, atLeast: true),
            Row("p99 ms, filled store", result.P99Ms, 1, P99OfEmpty * result.EmptyP99Ms, atLeast: false),
            Row("start of a node, s", result.StartS, 1, StartSecondsMax, atLeast: false),
            Row("memory of a node, MiB", result.MemoryMiB, 0, MemoryMiBMax, atLeast: false),
            Row("bytes on disk per register", result.BytesPerRegister, 0, Keys.ValueBytes + OverheadBytesMax, atLeast: false),
        ];
    }
}
