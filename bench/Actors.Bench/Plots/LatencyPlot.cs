using System.Xml.Linq;
using Actors.Bench.Results;
using static Actors.Bench.Plots.Svg;

namespace Actors.Bench.Plots;

/// <summary>Draws latency against throughput.</summary>
internal static class LatencyPlot
{
    private const string Legend = "number: callers · dot: median · thin line: up to the 99th percentile";

    /// <summary>The picture; null if nothing of it was measured.</summary>
    /// <param name="plot">What to draw.</param>
    /// <param name="systems">Whose lines, always in the same colours.</param>
    /// <param name="all">The measurements of all rounds; a point is the median of its rounds.</param>
    public static XElement? Draw(Plot plot, IReadOnlyList<string> systems, IReadOnlyList<Measurement> all)
    {
        var lines = systems.Select((system, index) => (system, index, Points: Points(plot, system, all))).ToList();
        var points = lines.SelectMany(line => line.Points).ToList();
        if (points.Count == 0)
            return null;
        var x = new LogAxis(points.Min(point => point.OpsS), points.Max(point => point.OpsS), Left, Width - Right);
        var y = new LogAxis(points.Min(point => point.P50Ms), points.Max(point => point.P99Ms), Height - Bottom, Top);
        return Picture(
            plot.Title,
            $"latency and throughput with {string.Join(", ", Callers(points))} callers",
            Legend,
            Grid(x, y),
            Text(plot.Unit, null, (Left + Width - Right) / 2, Height - 14, "middle"),
            Text("ms", null, Left - 10, Top - 10, "end"),
            lines.Where(line => line.Points.Count > 0).Select(line => Line(line.system, $"s{line.index}", line.Points, x, y))
        );
    }

    private static IEnumerable<int> Callers(IEnumerable<Point> points) => points.Select(point => point.Callers).Distinct().Order();

    private static IReadOnlyList<Point> Points(Plot plot, string system, IReadOnlyList<Measurement> all) =>
        [
            .. from one in all
            where one.System == system && one.Workload == plot.Workload
            group one by one.Callers into rounds
            orderby rounds.Key
            select new Point(
                rounds.Key,
                Rounds.Median(rounds.Select(one => one.OpsS!.Value)),
                Rounds.Median(rounds.Select(one => one.P50Ms!.Value)),
                Rounds.Median(rounds.Select(one => one.P99Ms!.Value))
            ),
        ];

    /// <summary>The medians as dots on a line, each with its number of callers, and a thin line up to its 99th percentile.</summary>
    private static IEnumerable<XElement> Line(string system, string style, IReadOnlyList<Point> points, LogAxis x, LogAxis y)
    {
        yield return Polyline(style, points.Select(point => (x.At(point.OpsS), y.At(point.P50Ms))));
        foreach (var point in points)
        {
            var (left, median, tail) = (x.At(point.OpsS), y.At(point.P50Ms), y.At(point.P99Ms));
            yield return Shape("line", style, ("x1", left), ("x2", left), ("y1", median), ("y2", tail));
            yield return Shape("line", style, ("x1", left - Dot), ("x2", left + Dot), ("y1", tail), ("y2", tail));
            yield return Shape("circle", style, ("cx", left), ("cy", median), ("r", Dot));
            yield return Text(Number(point.Callers), "small", left, median + 17, "middle");
        }
        yield return Text(system, style, x.At(points[^1].OpsS) + 10, y.At(points[^1].P50Ms) + 4, "start");
    }

    private sealed record Point(int Callers, double OpsS, double P50Ms, double P99Ms);
}
