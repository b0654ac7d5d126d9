using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>How the items of a list are shown.</summary>
/// <param name="Name">The member of the JSON that has them.</param>
/// <param name="Columns">Their table.</param>
/// <param name="Row">An item in that table.</param>
/// <param name="Json">An item in the JSON.</param>
internal sealed record ListForm<T>(string Name, Columns Columns, Func<T, string[]> Row, Func<T, object> Json);

/// <summary>Gives a command <c>--limit</c> and <c>--after</c>, and prints its list while it comes.</summary>
internal sealed class ListOptions
{
    /// <summary>The first lines appear soon, and <c>| head</c> costs the nodes little.</summary>
    private const int PageMax = 1000;

    private readonly Runner _runner;

    private readonly Option<int?> _limit = new("--limit")
    {
        Description = "Show at most this many items, and a continuation token. Default: all.",
        HelpName = "COUNT",
        CustomParser = result => Parsers.Count(result, int.MaxValue),
    };

    private readonly Option<string> _after = new("--after")
    {
        Description = "Continue an earlier list from its token: 'next' in JSON.",
        HelpName = "TOKEN",
    };

    public ListOptions(Runner runner, ToolCommand command)
    {
        _runner = runner;
        command.Add(_limit);
        command.Add(_after);
        command.EndsWithReader = _ => true;
    }

    /// <param name="form">How its items are shown.</param>
    /// <param name="whyEmpty">What to tell a person if it has none.</param>
    public async Task<Answer> PrintAsync<T>(
        ParseResult parsed,
        PageSource<T> source,
        ListForm<T> form,
        Func<Task<string>> whyEmpty,
        CancellationToken cancellationToken
    )
    {
        var (terminal, after) = (_runner.Terminal, parsed.GetValue(_after) is { Length: > 0 } token ? token : null);
        var pages = source.ReadAsync(after, parsed.GetValue(_limit) ?? long.MaxValue, PageMax, cancellationToken);
        if (_runner.AsJson(parsed))
            return await PrintJsonAsync(pages, form, terminal);
        var (count, nameless, next) = (0L, 0L, (string?)null);
        await foreach (var page in pages)
        {
            form.Columns.Write(terminal.Output, page.Items.Select(form.Row));
            (count, nameless, next) = (count + page.Items.Count, nameless + page.Nameless, page.Next);
        }
        if (count == 0)
            terminal.Error.WriteLine($"empty: {(after is null ? await whyEmpty() : "Nothing follows this token.")}");
        if (nameless > 0)
            terminal.Error.WriteLine(Pages.NamelessLine(nameless));
        if (next is not null)
            terminal.Error.WriteLine($"more: Go on with --after {ShellText.Quote(next)}");
        return Answer.Printed;
    }

    /// <summary>One object, with an item in each line. If the list fails on its way, the object has the token to go on.</summary>
    private static async Task<Answer> PrintJsonAsync<T>(IAsyncEnumerable<Page<T>> pages, ListForm<T> form, Terminal terminal)
    {
        var (output, last, nameless, before) = (terminal.Output, (Page<T>?)null, 0L, "\n");
        try
        {
            await foreach (var page in pages)
            {
                if (last is null)
                    output.Write($"{{\"{form.Name}\":[");
                (last, nameless) = (page, nameless + page.Nameless);
                if (page.Items.Count == 0)
                    continue;
                output.Write(before + string.Join(",\n", page.Items.Select(item => terminal.JsonOf(form.Json(item)))));
                before = ",\n";
            }
        }
        finally
        {
            var rest =
                (last?.Next is { } next ? $",\"next\":{terminal.JsonOf(next)}" : "") + (nameless > 0 ? $",\"nameless\":{nameless}" : "");
            if (last is not null)
                output.WriteLine($"\n]{rest}}}");
        }
        return Answer.Printed;
    }
}
