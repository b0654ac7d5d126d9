using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Actors.Tool;

/// <summary>The usual help, then the examples of the command and its exit codes.</summary>
internal sealed class ExampleHelp(HelpAction usual) : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var output = parseResult.InvocationConfiguration.Output;
        var groups = (parseResult.CommandResult.Command as ToolCommand)?.Groups ?? [];
        // The details are in the subcommand's own help.
        foreach (var below in parseResult.CommandResult.Command.Subcommands)
            below.Description = below.Description?.Split(". ") is [var first, _, ..] ? $"{first}." : below.Description;
        if (groups.Count > 0)
            WriteGrouped(parseResult, groups, output);
        else
            usual.Invoke(parseResult);
        if (parseResult.CommandResult.Command is ToolCommand { Examples.Count: > 0 } command)
        {
            var program = parseResult.RootCommandResult.Command.Name;
            output.WriteLine("Examples:");
            foreach (var example in command.Examples)
                output.WriteLine($"  {program} {example}");
            output.WriteLine();
        }
        if (groups.Count > 0)
        {
            output.WriteLine($"'{parseResult.CommandResult.Command.Name} COMMAND --help' shows the details and exit codes of a command.");
            return ExitCode.Done;
        }
        output.WriteLine("Exit codes:");
        output.WriteLine("  0 done, 1 lost the race, undecided or refused, 2 bad usage, 3 no node, no quorum or unknown outcome");
        return ExitCode.Done;
    }

    /// <summary>The library has no public way to change its layout. Its sections are description, usage, options and commands.</summary>
    private void WriteGrouped(ParseResult parseResult, IReadOnlyList<CommandGroup> groups, TextWriter output)
    {
        using var text = new StringWriter { NewLine = output.NewLine };
        parseResult.InvocationConfiguration.Output = text;
        usual.Invoke(parseResult);
        parseResult.InvocationConfiguration.Output = output;
        var gap = output.NewLine + output.NewLine;
        var sections = text.ToString().Split(gap);
        var width = groups.SelectMany(group => group.Commands).Max(command => command.Name.Length);
        output.Write(sections[0] + gap + sections[1] + gap);
        foreach (var group in groups)
        {
            output.WriteLine($"{group.Title}:");
            foreach (var (name, summary) in group.Commands)
                output.WriteLine($"  {name.PadRight(width)}  {summary}");
            output.WriteLine();
        }
        output.Write(sections[2] + gap);
    }
}
