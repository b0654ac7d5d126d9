using System.CommandLine;
using Actors.Operations;
using Actors.Protocol.Register;
using Spectre.Console;

namespace Actors.Tool;

internal static class RegisterAcceptorsCommand
{
    /// <param name="ask">Asks the acceptors of a register.</param>
    public static Command Create(Runner runner, Func<ParseResult, RegisterKey, CancellationToken, Task<IReadOnlyList<AcceptorStatus>>> ask)
    {
        var key = RegisterCommand.Key();
        var command = new ToolCommand(
            "acceptors",
            "Show the state of each acceptor of a register. Exit code 3 if no majority answers.",
            "register acceptors leader"
        )
        {
            key,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var register = parsed.GetValue(key);
            return Of(register, await ask(parsed, register, cancellationToken));
        });
        return command;
    }

    private static Answer Of(RegisterKey key, IReadOnlyList<AcceptorStatus> acceptors) =>
        new(
            acceptors.Count(acceptor => acceptor.Answered) > acceptors.Count / 2 ? ExitCode.Done : ExitCode.Unknown,
            new { Key = key.Value, Acceptors = acceptors.Select(Json) },
            terminal => terminal.Console.Write(Table(acceptors))
        );

    private static object Json(AcceptorStatus acceptor) =>
        new
        {
            acceptor.Node,
            acceptor.Answered,
            acceptor.Reason,
            Promised = acceptor.Promised?.ToString(),
            Accepted = acceptor.Accepted is { } accepted ? new { Ballot = accepted.Ballot.ToString(), accepted.Proposal } : null,
            acceptor.Chosen,
        };

    private static Table Table(IReadOnlyList<AcceptorStatus> acceptors)
    {
        var table = Tables.Create("node", "promised", "accepted", "chosen");
        foreach (var acceptor in acceptors)
        {
            if (!acceptor.Answered)
                Tables.Row(table, acceptor.Node, "did not answer", acceptor.Reason ?? "", "");
            else if (acceptor.Chosen is { } chosen)
                Tables.Row(table, acceptor.Node, "", "", $"{chosen}");
            else
                Tables.Row(table, acceptor.Node, $"{acceptor.Promised}", acceptor.Accepted?.ToString() ?? "nothing", "");
        }
        return table;
    }
}
