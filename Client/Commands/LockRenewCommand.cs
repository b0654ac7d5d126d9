using System.CommandLine;
using Actors.Log.Locks;

namespace Actors.Client.Commands;

internal static class LockRenewCommand
{
    public static Command Create(ClientRunner runner)
    {
        var (name, token, lease) = (LockCommands.Name(), LockCommands.Token(), LockCommands.Lease());
        var command = new ToolCommand(
            "renew",
            "Renew the lease of a lock, counted from now. Exit code 1 if the lock is lost.",
            "lock renew nightly-job --token 7 --lease 5"
        )
        {
            name,
            token,
            lease,
        };
        command.Advice = "The lease may or may not be longer now: renew again with the same token.";
        runner.Handle(command, async (parsed, connect, cancellationToken) =>
        {
            var duration = LockCommands.LeaseOf(parsed.GetValue(lease));
            await using var locks = new LockService(await connect(), time: runner.Time);
            return LockAnswer.Of(
                parsed.GetRequiredValue(name),
                await locks.Leases.RenewAsync(parsed.GetRequiredValue(name), parsed.GetValue(token), duration, cancellationToken)
            );
        });
        return command;
    }
}
