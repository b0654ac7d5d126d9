using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Operator;

/// <summary>Has the start of a silo wait until a backup is restored, if it is to begin with one. Its stores are open then, and the
/// application has not begun: its first decision would make the stores refuse the backup.</summary>
/// <param name="membership">Knows whether a backup is missing.</param>
/// <param name="logger">For what it waits for.</param>
/// <param name="time">The clock.</param>
internal sealed class BackupWait(ISiloMembership membership, ILogger<BackupWait> logger, TimeProvider time)
    : ILifecycleParticipant<ISiloLifecycle>
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>After the stores, and before the silo is a member.</summary>
    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(BackupWait), ServiceLifecycleStage.RuntimeStorageServices + 1, StartAsync);

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        // A node that does not vote has lost its disk in a cluster that exists. It is to be replaced.
        if (membership is not MembershipHost { Gate.NotVotingReason: null } node)
            return;
        var (waits, because) = (new WaitLog($"Node {node.Name}", logger, time), $"waits for a backup: {node.CommandOf("restore FILE")}.");
        while (node.AwaitsBackup)
        {
            node.Pause = $"It {because}";
            waits.Wait(because);
            await Task.Delay(AskInterval, time, cancellationToken);
        }
        node.Pause = null;
    }
}
