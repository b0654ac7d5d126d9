namespace Actors.Tool;

/// <summary>The result of a command.</summary>
/// <param name="ExitCode">See <see cref="Tool.ExitCode"/>.</param>
/// <param name="Json">What <c>--json</c> prints; null if the command has printed everything.</param>
/// <param name="Print">What is printed otherwise.</param>
internal sealed record Answer(int ExitCode, object? Json, Action<Terminal> Print)
{
    /// <summary>The name of a call that too few nodes answer.</summary>
    public const string NoQuorum = "no-quorum";

    /// <summary>The command has printed everything.</summary>
    public static Answer Printed { get; } = new(Tool.ExitCode.Done, null, _ => { });

    /// <summary>One line on the standard output.</summary>
    public static Answer Line(int exitCode, object json, string line) => new(exitCode, json, terminal => terminal.Output.WriteLine(line));

    /// <summary>An answer without a value: one line on the standard error.</summary>
    public static Answer Without(int exitCode, object json, string line) => new(exitCode, json, terminal => terminal.Error.WriteLine(line));

    /// <summary>The same answer, and a remark on the standard error for people.</summary>
    public Answer Noting(string remark) => this with { Print = Print + (terminal => terminal.Error.WriteLine(remark)) };

    /// <summary>A failure with a stable name.</summary>
    public static Answer Failure(int exitCode, string error, string message, object? proposal = null) =>
        new(exitCode, new Failed(error, message, proposal), terminal => terminal.Error.WriteLine($"{error}: {message}"));

    /// <summary>The same answer; if too few nodes answer, with what the nodes say about it.</summary>
    public async Task<Answer> ExplainedAsync(Func<Task<string>> why) =>
        Json is Failed { Error: NoQuorum } failed
            ? Failure(ExitCode, failed.Error, $"{failed.Message} {await why()}".TrimEnd(), failed.Proposal)
            : this;

    public void Write(Terminal terminal, bool asJson)
    {
        if (!asJson)
            Print(terminal);
        else if (Json is not null)
            terminal.Output.WriteLine(terminal.JsonOf(Json));
    }

    private sealed record Failed(string Error, string Message, object? Proposal);
}

/// <summary>The exit codes of the process.</summary>
internal static class ExitCode
{
    /// <summary>Done.</summary>
    public const int Done = 0;

    /// <summary>The race was lost, the register is undecided, the cluster refuses, a quota is used up, a race found a disagreement, a
    /// history is not linearizable, or a check found a problem.</summary>
    public const int Lost = 1;

    /// <summary>Bad usage.</summary>
    public const int Usage = 2;

    /// <summary>No quorum, no node, or an unknown outcome.</summary>
    public const int Unknown = 3;
}
