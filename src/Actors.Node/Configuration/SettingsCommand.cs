using System.CommandLine;

namespace Actors.Node.Configuration;

/// <summary>A command line on which every option sets a configuration key.</summary>
internal abstract class SettingsCommand(string description)
{
    private readonly List<(Option<string?> Option, string Key)> _options = [];

    /// <summary>All that can be typed.</summary>
    public RootCommand Root { get; } = new(description);

    /// <summary>The keys that the options set.</summary>
    public IEnumerable<string> Keys => _options.Select(option => option.Key);

    /// <summary>Reads the value of <c>--cluster</c>: <c>n1=host:port,n2=host:port,...</c>.</summary>
    /// <exception cref="SettingsException">The text has another form.</exception>
    public static KeyValuePair<string, string>[] NodesOf(string list) =>
        [
            .. list.TrimEnd(',', ' ')
                .Split(',', StringSplitOptions.TrimEntries)
                .Select(node =>
                    node.Split('=', 2, StringSplitOptions.TrimEntries) is [{ Length: > 0 } name, var address]
                        ? KeyValuePair.Create(name, address)
                        : throw new SettingsException($"--cluster: '{node}' is not of the form name=host:port, as in n1=127.0.0.1:7100.")
                ),
        ];

    /// <returns>The exit code: 0 stopped or help shown, 1 could not run, 2 bad arguments.</returns>
    public virtual async Task<int> RunAsync(string[] args, Func<IReadOnlyDictionary<string, string?>, Task<int>> run)
    {
        Root.SetAction(
            (parsed, _) =>
                run(
                    _options
                        .Where(option => parsed.GetResult(option.Option) is not null)
                        .ToDictionary(option => option.Key, string? (option) => parsed.GetValue(option.Option) ?? bool.TrueString)
                )
        );
        var parsed = Root.Parse(args, new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Errors.Count == 0)
            return await parsed.InvokeAsync(
                new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false }
            );
        foreach (var error in parsed.Errors)
            await Console.Error.WriteLineAsync(error.Message);
        await Console.Error.WriteLineAsync("See --help.");
        return 2;
    }

    /// <param name="name">The option.</param>
    /// <param name="value">What it takes; null if it says enough by itself.</param>
    /// <param name="key">What it sets.</param>
    /// <param name="description">For the help.</param>
    protected void Add(string name, string? value, string key, string description)
    {
        var option = new Option<string?>(name)
        {
            HelpName = value,
            Description = $"{description} ({key})",
            Arity = value is null ? ArgumentArity.Zero : ArgumentArity.ExactlyOne,
        };
        _options.Add((option, key));
        Root.Add(option);
    }
}
