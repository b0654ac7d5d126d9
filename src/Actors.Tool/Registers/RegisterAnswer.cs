using Actors.Protocol.Register;

namespace Actors.Tool;

/// <summary>The answers about registers.</summary>
internal static class RegisterAnswer
{
    public static Answer OfProposal(RegisterKey key, Outcome outcome, Proposal winner, bool won) =>
        Answer.Line(
            won ? ExitCode.Done : ExitCode.Lost,
            Json(key, winner, won, outcome.Rounds),
            $"{(won ? "won" : "lost")}: {key} = {ValueText.Show(winner.Value)}"
        );

    public static Answer OfRead(RegisterKey key, Proposal winner, bool raw) => new(ExitCode.Done, Json(key, winner), terminal =>
        {
            if (raw)
                WriteRaw(terminal, winner.Value);
            else
                terminal.Output.WriteLine(ValueText.Show(winner.Value));
        });

    public static Answer Undecided(RegisterKey key) =>
        Answer.Without(ExitCode.Lost, new { Key = key.Value, Decided = false }, $"undecided: Register '{key}' has no value yet.");

    /// <summary>The answer without a decision, with advice on what to do next.</summary>
    public static Answer Open(RegisterKey key, Outcome outcome, ProposalId? own = null)
    {
        var next = own is null ? "Ask again." : $"The proposal may still win: retry with --proposal {own}.";
        return outcome.Kind == OutcomeKind.NoQuorum
            ? Answer.Failure(
                ExitCode.Unknown,
                Answer.NoQuorum,
                $"Register '{key}': too few of the nodes that keep it answer. {next}",
                own?.Value
            )
            : Answer.Failure(ExitCode.Unknown, "unknown-outcome", $"Register '{key}': no decision before the deadline. {next}", own?.Value);
    }

    public static object Json(RegisterKey key, Proposal winner, bool? won = null, int? rounds = null)
    {
        var text = ValueText.TryDecode(winner.Value.Bytes.Span);
        return new
        {
            Key = key.Value,
            Decided = true,
            Won = won,
            Proposal = winner.Id.Value,
            winner.Value.ContentType,
            Value = text,
            ValueBase64 = text is null ? Convert.ToBase64String(winner.Value.Bytes.Span) : null,
            Rounds = rounds,
        };
    }

    private static void WriteRaw(Terminal terminal, RegisterValue value)
    {
        var output = terminal.OpenRawOutput();
        output.Write(value.Bytes.Span);
        output.Flush();
    }
}
