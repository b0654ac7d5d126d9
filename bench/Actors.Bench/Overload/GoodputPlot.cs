using System.Xml.Linq;
using Actors.Bench.Plots;
using static Actors.Bench.Plots.Svg;

namespace Actors.Bench.Overload;

/// <summary>Draws the goodput of steady loads against the offered load, a line for each system.</summary>
internal static class GoodputPlot
{
    public const string Title = "Goodput against offered load";

    public static XElement Draw(OverloadResult result)
    {
        var points = result
            .Rows.Where(row => row is { Seconds: > 0, Result.Goodput: > 0 })
            .Select(row => (row.System, Offered: (double)row.Calls / row.Seconds, row.Result!.Goodput))
            .ToList();
        var x = new LogAxis(points.Min(point => point.Offered), points.Max(point => point.Offered), Left, Width - Right);
        var y = new LogAxis(points.Min(point => point.Goodput), points.Max(point => point.Goodput), Height - Bottom, Top);
        return Picture(
            Title,
            "new grains that write 1 KB",
            "dots: 0.5, 1 and 2 times the system's capacity",
            Grid(x, y),
            Text("offered calls a second", null, (Left + Width - Right) / 2, Height - 14, "middle"),
            Text("calls/s", null, Left - 10, Top - 4, "end"),
            points.GroupBy(point => point.System, point => (X: x.At(point.Offered), Y: y.At(point.Goodput))).SelectMany(Line)
        );
    }

    private static IEnumerable<XElement> Line(IGrouping<string, (double X, double Y)> points, int index) =>
        [
            Polyline($"s{index}", points),
            .. points.Select(point => Shape("circle", $"s{index}", ("cx", point.X), ("cy", point.Y), ("r", Dot))),
            Text(points.Key, $"s{index}", points.Last().X + 10, points.Last().Y + 4, "start"),
        ];
}
