using System.Globalization;
using System.Xml.Linq;

namespace Actors.Bench.Plots;

/// <summary>The parts of a plot. Its colours follow the reader's choice of light or dark.</summary>
internal static class Svg
{
    public const int Width = 760,
        Height = 440,
        Left = 62,
        Right = 90,
        Top = 46,
        Bottom = 54,
        Dot = 4;

    // Colours that people with each kind of colour blindness can tell apart (Okabe and Ito), a little lighter on dark ground.
    private const string Style = """
        svg { --ink: #1f2328; --faint: #59636e; --ground: #fff; --grid: #d1d9e0;
          --s0: #0072b2; --s1: #d55e00; --s2: #00795a; --s3: #a8548a }
        @media (prefers-color-scheme: dark) { svg { --ink: #f0f6fc; --faint: #9198a1; --ground: #0d1117; --grid: #3d444d;
          --s0: #56b4e9; --s1: #ff9b50; --s2: #2fc79a; --s3: #e3a0c6 } }
        .ground { fill: var(--ground) } .grid { --own: var(--grid) } .small { --own: var(--faint) }
        .s0 { --own: var(--s0) } .s1 { --own: var(--s1) } .s2 { --own: var(--s2) } .s3 { --own: var(--s3) }
        line, path { stroke: var(--own); fill: none } path { stroke-width: 2 } circle { fill: var(--own) }
        text { font: 13px system-ui, sans-serif; fill: var(--own, var(--ink)); stroke: var(--ground); stroke-width: 3; paint-order: stroke }
        text.small { font-size: 11px } text.title { font-size: 16px; font-weight: 600 }
        """;

    private static readonly XNamespace s_svg = "http://www.w3.org/2000/svg";

    public static XElement Picture(string title, string description, string legend, params object[] content) =>
        new(
            s_svg + "svg",
            new XAttribute("viewBox", $"0 0 {Width} {Height}"),
            new XAttribute("role", "img"),
            new XElement(s_svg + "title", $"{title}: {description}"),
            new XElement(s_svg + "style", Style),
            Shape("rect", "ground", ("width", Width), ("height", Height)),
            Text(title, "title", Left, 24, "start"),
            Text(legend, "small", Width - Right, 24, "end"),
            content
        );

    public static XElement Polyline(string style, IEnumerable<(double X, double Y)> points) =>
        new(
            s_svg + "path",
            new XAttribute("class", style),
            new XAttribute("d", $"M {string.Join(" L ", points.Select(point => $"{Number(point.X)} {Number(point.Y)}"))}")
        );

    public static IEnumerable<XElement> Grid(LogAxis x, LogAxis y) =>
        x
            .Ticks.SelectMany(tick =>
                (XElement[])
                    [
                        Shape("line", "grid", ("x1", x.At(tick)), ("x2", x.At(tick)), ("y1", Top), ("y2", Height - Bottom)),
                        Text(Label(tick), "small", x.At(tick), Height - Bottom + 18, "middle"),
                    ]
            )
            .Concat(
                y.Ticks.SelectMany(tick =>
                    (XElement[])
                        [
                            Shape("line", "grid", ("x1", Left), ("x2", Width - Right), ("y1", y.At(tick)), ("y2", y.At(tick))),
                            Text(Label(tick), "small", Left - 8, y.At(tick) + 4, "end"),
                        ]
                )
            );

    public static XElement Shape(string shape, string style, params IEnumerable<(string Name, double Value)> places) =>
        new(s_svg + shape, new XAttribute("class", style), places.Select(place => new XAttribute(place.Name, Number(place.Value))));

    public static XElement Text(string text, string? style, double x, double y, string anchor) =>
        new(
            s_svg + "text",
            style is null ? null : new XAttribute("class", style),
            new XAttribute("x", Number(x)),
            new XAttribute("y", Number(y)),
            new XAttribute("text-anchor", anchor),
            text
        );

    private static string Label(double number) => number.ToString("#,0.##", CultureInfo.InvariantCulture);

    public static string Number(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);
}
