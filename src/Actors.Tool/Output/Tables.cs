using Actors.Operations;
using Spectre.Console;

namespace Actors.Tool;

/// <summary>Tables without ornament.</summary>
internal static class Tables
{
    /// <summary>Only the last column may take several lines, because it may hold sentences.</summary>
    public static Table Create(params string[] columns)
    {
        var table = new Table { Border = TableBorder.Simple };
        foreach (var column in columns)
            table.AddColumn(new TableColumn(new Text(column)).NoWrap());
        table.Columns[^1].NoWrap = false;
        return table;
    }

    public static void Row(Table table, params string[] cells) => table.AddRow(cells.Select(cell => new Text(VisibleText.Of(cell))));
}
