using Actors.Server.Membership;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Pauses the start of a silo that must begin with a backup, until the backup is restored. The stores are open then, and the
/// application has not begun: after its first decision, the stores would refuse the backup.</summary>
internal sealed class BackupWait(MembershipHost node, ILoggerFactory loggers, [OwnClock] TimeProvider time)
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(200);

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        // A node that does not vote has lost its disk in an existing cluster. It needs a replacement, not a backup.
        if (node.Voting.RegistersGate.NotVotingReason is not null)
            return;
        var waits = new WaitLog($"Node {node.Name}", loggers.CreateLogger(LogCategories.BackupWait), time);
        var because = $"waits for a backup: {node.Cluster.CommandOf("restore FILE")}";
        while (node.AwaitsBackup)
        {
            node.Voting.Pause = $"The node {because}";
            waits.Wait(because);
            await Task.Delay(AskInterval, time, cancellationToken);
        }
        node.Voting.Pause = null;
    }
}
