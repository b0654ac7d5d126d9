using System.CommandLine;
using Actors.Protocol.Register;

namespace Actors.Tool;

internal static class RegisterGetCommand
{
    public static Command Create(Runner runner, params string[] examples)
    {
        var key = RegisterCommand.Key();
        var wait = new Option<double?>("--wait")
        {
            Description = "Wait for the decision, for at most SECONDS if given.",
            HelpName = "SECONDS",
            Arity = ArgumentArity.ZeroOrOne,
            CustomParser = result => result.Tokens.Count == 0 ? double.PositiveInfinity : Parsers.Seconds(result),
        };
        var raw = new Option<bool>("--raw")
        {
            Description = "Print the raw bytes, without a newline. Refused on a terminal: they may contain escape sequences.",
        };
        var command = new ToolCommand(
            "get",
            "Read a register (linearizable). Exit code 1 if it is undecided.",
            ["register get leader", "register get leader --wait 30", "register get logo --raw --output logo.png", .. examples]
        )
        {
            key,
            wait,
            raw,
        };
        foreach (var option in runner.RegisterOptions)
            command.Add(option);
        command.AddOutput();
        runner.Handle(command, async (parsed, connect, cancellationToken) =>
        {
            if (parsed.GetValue(raw) && runner.Terminal.IsOutputTerminal && !runner.AsJson(parsed))
                throw new UsageException(
                    "--raw prints untrusted bytes, which may contain terminal escape sequences. Redirect the output, as in > FILE."
                );
            var registers = await connect();
            var register = parsed.GetValue(key);
            return parsed.GetValue(wait) is { } seconds
                ? await WaitAsync(registers, register, seconds, parsed.GetValue(raw), runner.Time, cancellationToken)
                : await ReadAsync(registers, register, parsed.GetValue(raw), cancellationToken);
        });
        return command;
    }

    private static async Task<Answer> ReadAsync(IRegisters registers, RegisterKey key, bool raw, CancellationToken cancellationToken)
    {
        var outcome = await registers.ReadAsync(key, cancellationToken);
        return outcome switch
        {
            { Proposal: { } winner } => RegisterAnswer.OfRead(key, winner, raw),
            { Kind: OutcomeKind.Undecided } => RegisterAnswer.Undecided(key),
            _ => RegisterAnswer.Open(key, outcome),
        };
    }

    private static async Task<Answer> WaitAsync(
        IRegisters registers,
        RegisterKey key,
        double seconds,
        bool raw,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var limit = double.IsFinite(seconds) ? TimeSpan.FromSeconds(seconds) : Timeout.InfiniteTimeSpan;
        using var expiry = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(expiry.Token, cancellationToken);
        try
        {
            return RegisterAnswer.OfRead(key, await registers.WaitAsync(key, either.Token), raw);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // Only a last read can tell an undecided register from nodes that do not answer.
            return await ReadAsync(registers, key, raw, cancellationToken);
        }
    }
}
