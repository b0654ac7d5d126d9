using Actors.Log.Locks.Leases;

namespace Actors.Client.Commands;

/// <summary>The answers about locks.</summary>
internal static class LockAnswer
{
    public static Answer Of(string name, LockResult result) =>
        Of(
            name,
            result.Done ? ExitCode.Done : ExitCode.Lost,
            result.Grant,
            result.Done,
            result.Outcome == LockOutcome.TooLate,
            result.Outcome == LockOutcome.Held ? result.Renewed : null
        );

    public static Answer Of(string name, int exitCode, LockGrant? grant, bool done, bool tooLate = false, bool? renewed = null)
    {
        var json = new
        {
            Name = name,
            Done = done,
            grant?.Owner,
            grant?.Token,
            grant?.ExpiresAt,
            Renewed = renewed,
        };
        var holder =
            tooLate ? "the lease ended before the answer came; ask for a longer one"
            : grant is null ? "the lock is free"
            : $"{grant.Owner} holds the lock with token {grant.Token} until {grant.ExpiresAt:yyyy-MM-dd HH:mm:ss.fff}Z";
        return done ? Answer.Line(exitCode, json, holder) : Answer.Without(exitCode, json, $"not done: {holder}.");
    }
}
