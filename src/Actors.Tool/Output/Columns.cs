using System.Text;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>A table whose rows come in parts. Each row is one line, whatever its cells hold, and no cell is cut.</summary>
/// <param name="titles">Of the columns. One that begins with <c>&gt;</c> is aligned to the right.</param>
internal sealed class Columns(params string[] titles)
{
    /// <summary>A wider cell moves only its own row.</summary>
    private const int WidthMax = 60;

    private readonly int[] _widths = new int[titles.Length];
    private bool _hasTitles;

    /// <summary>Writes more rows, and the titles before the first one.</summary>
    public void Write(TextWriter output, IEnumerable<string[]> rows)
    {
        var shown = rows.Select(row => Array.ConvertAll(row, VisibleText.InLine)).ToList();
        if (shown.Count == 0)
            return;
        if (!_hasTitles)
            shown.Insert(0, Array.ConvertAll(titles, title => title.TrimStart('>')));
        _hasTitles = true;
        for (var column = 0; column < titles.Length; column++)
            _widths[column] = Math.Max(_widths[column], Math.Min(WidthMax, shown.Max(row => row[column].Length)));
        var text = new StringBuilder();
        foreach (var row in shown)
            text.AppendJoin("  ", row.Select(Padded)).Append(output.NewLine);
        output.Write(text.ToString());
    }

    private string Padded(string cell, int column) =>
        titles[column].StartsWith('>') ? cell.PadLeft(_widths[column])
        : column < titles.Length - 1 ? cell.PadRight(_widths[column])
        : cell;
}
