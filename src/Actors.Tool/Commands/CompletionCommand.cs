using System.CommandLine;
using System.Globalization;

namespace Actors.Tool;

/// <summary>Has a shell complete what is typed.</summary>
internal static class CompletionCommand
{
    private const string Bash = """
        _actors() {
          local IFS=$'\n'
          COMPREPLY=($(actors completion words "$COMP_POINT" "$COMP_LINE" 2> /dev/null))
        }
        complete -o default -F _actors actors
        """;

    private const string PowerShell = """
        Register-ArgumentCompleter -Native -CommandName actors -ScriptBlock {
          param($word, $line, $position)
          actors completion words $position "$line" | ForEach-Object {
            [System.Management.Automation.CompletionResult]::new($_, $_, 'ParameterValue', $_)
          }
        }
        """;

    /// <param name="root">All that can be typed.</param>
    public static Command Create(Runner runner, Func<Command> root)
    {
        var (position, line) = (new Argument<int>("position"), new Argument<string>("line"));
        var words = new ToolCommand("words", "Print the completions at a position of a command line.") { position, line };
        words.Hidden = true;
        runner.Handle(words, (parsed, _) =>
        {
            var typed = parsed.GetRequiredValue(line);
            var at = Math.Clamp(parsed.GetValue(position), 0, typed.Length);
            // The shell counts the space after the last word, and cuts it off.
            var known = root().Parse(typed[..at].PadRight(parsed.GetValue(position))).GetCompletions(parsed.GetValue(position));
            foreach (var completion in known)
                runner.Terminal.Output.WriteLine(completion.InsertText ?? completion.Label);
            return Task.FromResult(Answer.Printed);
        });
        return new ToolCommand(
            "completion",
            "Print a shell completion script.",
            "completion bash >> ~/.bashrc",
            "completion powershell >> $PROFILE"
        )
        {
            Script("bash", Bash),
            Script("powershell", PowerShell),
            words,
        };

        ToolCommand Script(string shell, string text)
        {
            var command = new ToolCommand(shell, string.Create(CultureInfo.InvariantCulture, $"The script for {shell}."));
            runner.Handle(command, (_, _) => Task.FromResult(Answer.Line(ExitCode.Done, new { Script = text }, text)));
            return command;
        }
    }
}
