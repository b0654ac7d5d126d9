using System.CommandLine;
using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Tool;

internal static class RegisterCommand
{
    /// <param name="set">The command that proposes a value.</param>
    /// <param name="ask">Asks the acceptors of a register.</param>
    /// <param name="examples">More ways to read a register.</param>
    public static Command Create(
        Runner runner,
        Command set,
        Func<ParseResult, RegisterKey, CancellationToken, Task<IReadOnlyList<AcceptorStatus>>> ask,
        params string[] examples
    ) =>
        new ToolCommand("register", "Set, read and inspect write-once registers.")
        {
            set,
            RegisterGetCommand.Create(runner, examples),
            RegisterAcceptorsCommand.Create(runner, ask),
        };

    public static Argument<RegisterKey> Key() =>
        new("KEY") { Description = "1 to 512 bytes of UTF-8; slashes are ordinary characters.", CustomParser = Parsers.Key };
}
