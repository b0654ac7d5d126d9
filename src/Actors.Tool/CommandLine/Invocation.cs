using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using System.Globalization;
using System.Text.Unicode;

namespace Actors.Tool;

/// <summary>Reads a command line and runs it.</summary>
internal static class Invocation
{
    private const string Typed = "/proc/self/cmdline";

    /// <summary>The option with which every command shows its help.</summary>
    public static HelpOption Help()
    {
        var help = new HelpOption { Recursive = true };
        help.Action = new ExampleHelp((HelpAction)help.Action!);
        return help;
    }

    /// <param name="root">All that can be typed.</param>
    /// <param name="json">The option with which every command prints JSON.</param>
    /// <param name="terminal">Where commands read and write.</param>
    /// <param name="arguments">What was typed.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(
        Command root,
        Option<bool> json,
        Terminal terminal,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        // Numbers and dates look the same on every machine.
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        if (!AreText(arguments))
            return Refuse("An argument is not UTF-8. Use a locale with UTF-8, such as LC_ALL=C.UTF-8, or convert it with iconv.");
        var parsed = root.Parse(arguments, new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Errors.Count > 0 && parsed.Action is not ExampleHelp)
            return Refuse(ProblemOf(parsed));
        var configuration = new InvocationConfiguration { Output = terminal.Output, Error = terminal.Error };
        if (parsed.CommandResult.Command is ToolCommand command)
            configuration.ProcessTerminationTimeout = command.EndsWithin;
        return await parsed.InvokeAsync(configuration, cancellationToken);

        int Refuse(string problem)
        {
            Answer.Failure(ExitCode.Usage, "usage", problem).Write(terminal, arguments.Contains(json.Name));
            return ExitCode.Usage;
        }
    }

    /// <summary>.NET reads arguments as UTF-8 in every locale, and replaces other bytes. Linux still has them.</summary>
    private static bool AreText(IReadOnlyList<string> arguments) =>
        !arguments.Any(argument => argument.Contains('\uFFFD')) || !File.Exists(Typed) || Utf8.IsValid(File.ReadAllBytes(Typed));

    private static string ProblemOf(ParseResult parsed)
    {
        var command = string.Join(' ', CommandsOf(parsed).Reverse());
        return $"{string.Join(' ', parsed.Errors.Select(error => error.Message).Distinct())} See '{command} --help'.";
    }

    private static IEnumerable<string> CommandsOf(ParseResult parsed)
    {
        for (var result = parsed.CommandResult; result is not null; result = result.Parent as CommandResult)
            yield return result.Command.Name;
    }
}
