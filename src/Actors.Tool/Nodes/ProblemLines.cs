using Actors.Operations;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Actors.Tool;

/// <summary>Shows the list of problems to a person.</summary>
internal static class ProblemLines
{
    /// <param name="list">The problems.</param>
    /// <param name="isRedrawn">Whether the lines are drawn anew in their place, so that none may be wider than the terminal.</param>
    public static IRenderable Of(ProblemList list, bool isRedrawn)
    {
        if (list.Problems.Count == 0)
            return new Text($"{list.Summary}.");
        var lines = new List<IRenderable> { new Text($"{list.Summary}:") };
        foreach (var named in list.Problems.GroupBy(problem => problem.Name))
        {
            lines.AddRange(named.SelectMany(problem => LinesOf(problem, isRedrawn)));
            if (list.MoreProblems.TryGetValue(named.Key, out var more))
                lines.Add(Line($"{named.Key}: {more} more", indent: 2));
        }
        return new Rows([.. lines, Text.Empty]);
    }

    private static IRenderable[] LinesOf(ClusterProblem problem, bool isRedrawn) =>
        [
            Line(
                $"{problem.Name}{(problem.IsNotice ? " (notice)" : "")}: {problem.Subject}, {problem.Place}",
                indent: 2,
                new Style(problem.IsNotice ? Color.Default : Color.Red, decoration: Decoration.Bold)
            ),
            Line(problem.Detail, indent: 4),
            .. ShellText.Split(problem.Remedy) is (var advice, { } command)
                ? (IRenderable[])[Line(advice, indent: 4), new WholeLine($"      {VisibleText.InLine(command)}", isRedrawn)]
                : [Line(problem.Remedy, indent: 4)],
        ];

    private static Padder Line(string text, int indent, Style? style = null) =>
        new(new Text(VisibleText.Of(text), style), new Padding(indent, 0, 0, 0));

    /// <summary>A command is never wrapped or cut: its first part alone may select more than the whole.</summary>
    private sealed class WholeLine(string command, bool mustFit) : Renderable
    {
        protected override IEnumerable<Segment> Render(RenderOptions options, int maxWidth) =>
            new Segment(command) is var whole && (!mustFit || whole.CellCount() <= maxWidth)
                ? [whole, Segment.LineBreak]
                : ((IRenderable)Line("(the status without --watch has the command)", indent: 6)).Render(options, maxWidth);
    }
}
