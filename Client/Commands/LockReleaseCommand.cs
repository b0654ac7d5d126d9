using System.CommandLine;
using Actors.Log.Locks;

namespace Actors.Client.Commands;

internal static class LockReleaseCommand
{
    public static Command Create(ClientRunner runner)
    {
        var (name, token) = (LockCommands.Name(), LockCommands.Token());
        var command = new ToolCommand("release", "Release a lock. Exit code 1 if it was lost before.", "lock release nightly-job --token 7")
        {
            name,
            token,
        };
        command.Advice = "The lock may still be released: release it again with the same token.";
        runner.Handle(command, async (parsed, connect, cancellationToken) =>
        {
            await using var locks = new LockService(await connect(), time: runner.Time);
            return LockAnswer.Of(
                parsed.GetRequiredValue(name),
                await locks.Leases.ReleaseAsync(parsed.GetRequiredValue(name), parsed.GetValue(token), cancellationToken)
            );
        });
        return command;
    }
}
