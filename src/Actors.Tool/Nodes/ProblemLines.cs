using Actors.Operations;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Actors.Tool;

/// <summary>Shows the list of problems to a person.</summary>
internal static class ProblemLines
{
    public static IRenderable Of(ProblemList list)
    {
        if (list.Problems.Count == 0)
            return new Text($"{list.Summary}.");
        var lines = new List<IRenderable> { new Text($"{list.Summary}:") };
        foreach (var named in list.Problems.GroupBy(problem => problem.Name))
        {
            lines.AddRange(named.SelectMany(LinesOf));
            if (list.MoreProblems.TryGetValue(named.Key, out var more))
                lines.Add(Line($"{named.Key}: {more} more", indent: 2));
        }
        return new Rows([.. lines, Text.Empty]);
    }

    private static IRenderable[] LinesOf(ClusterProblem problem) =>
        [
            Line(
                $"{problem.Name}{(problem.IsNotice ? " (notice)" : "")}: {problem.Subject}, {problem.Place}",
                indent: 2,
                new Style(problem.IsNotice ? Color.Default : Color.Red, decoration: Decoration.Bold)
            ),
            Line(problem.Detail, indent: 4),
            Line(problem.Remedy, indent: 4),
        ];

    private static Padder Line(string text, int indent, Style? style = null) =>
        new(new Text(VisibleText.Of(text), style), new Padding(indent, 0, 0, 0));
}
