using System.CommandLine;

namespace Actors.Tool;

/// <summary>Commands that the help lists under one title, each with one short line.</summary>
internal sealed record CommandGroup(string Title, params (string Name, string Summary)[] Commands);

/// <summary>A command whose help shows how to use it.</summary>
internal sealed class ToolCommand(string name, string description, params string[] examples) : Command(name, description)
{
    /// <summary>What to do after an unknown outcome. The default fits a command that changes nothing.</summary>
    public string Advice { get; set; } = "Retrying is safe.";

    /// <summary>The option that sends what the command prints to a file instead; null if it has none.</summary>
    public Option<string>? Output { get; private set; }

    /// <summary>Whether the command changes nothing, and prints so long that it has to end when its reader goes.</summary>
    public Func<ParseResult, bool> EndsWithReader { get; set; } = _ => false;

    /// <summary>How long it may take to give its answer after Ctrl-C or SIGTERM.</summary>
    public TimeSpan EndsWithin { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>What to type after the name of the program.</summary>
    public IReadOnlyList<string> Examples { get; } = examples;

    /// <summary>How the help lists the subcommands; empty for one list.</summary>
    public IReadOnlyList<CommandGroup> Groups { get; set; } = [];

    /// <summary>The option that names a file for the output.</summary>
    public static Option<string> NewOutput() =>
        new("--output")
        {
            Description = "Write to this new file, which only you can read. Unlike '>' in PowerShell, this keeps the encoding.",
            HelpName = "FILE",
        };

    /// <summary>Gives it <see cref="Output"/>.</summary>
    public void AddOutput() => Add(Output = NewOutput());

    public void Add(IEnumerable<Command> commands)
    {
        foreach (var command in commands)
            Add(command);
    }
}
