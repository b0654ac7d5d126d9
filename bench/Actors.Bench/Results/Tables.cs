using Spectre.Console;

namespace Actors.Bench.Results;

/// <summary>Tables without ornament.</summary>
internal static class Tables
{
    private const int WidthWhenRedirected = 200,
        WidthOfPages = 10_000;

    public static Table Create(IEnumerable<string> columns, IEnumerable<IEnumerable<string>> rows)
    {
        var table = new Table { Border = TableBorder.Simple };
        foreach (var column in columns)
            table.AddColumn(new TableColumn(new Text(column)).NoWrap());
        foreach (var row in rows)
            table.AddRow(row.Select(cell => new Text(cell)));
        return table;
    }

    public static Table WithoutEmptyColumns(IReadOnlyList<string> columns, IReadOnlyList<IReadOnlyList<string>> rows)
    {
        int[] filled = [.. Enumerable.Range(0, columns.Count).Where(column => rows.Any(row => row[column] != ""))];
        return Create(filled.Select(column => columns[column]), rows.Select(row => filled.Select(column => row[column])));
    }

    public static void Write(Table table, TextWriter output) => Write(table, output, WidthWhenRedirected);

    /// <summary>The table as Markdown.</summary>
    public static string Markdown(Table table)
    {
        var text = new StringWriter();
        Write(table.MarkdownBorder(), text, WidthOfPages);
        return text.ToString().Trim();
    }

    private static void Write(Table table, TextWriter output, int widthWhenRedirected)
    {
        var where = new AnsiConsoleOutput(output);
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Out = where });
        if (!where.IsTerminal)
            console.Profile.Width = widthWhenRedirected;
        console.Write(table);
    }
}
