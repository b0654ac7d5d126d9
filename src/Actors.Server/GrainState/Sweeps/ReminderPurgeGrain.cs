using Actors.Server.Grains;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Server.Sweeps;

/// <inheritdoc cref="IReminderPurgeGrain"/>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, Reentrant, GrainType(IReminderPurgeGrain.Class)]
internal sealed class ReminderPurgeGrain(RegisterHost node, Purger purger) : PinnedGrain(node), IReminderPurgeGrain
{
    private Task _purging = Task.CompletedTask;

    /// <summary>Two collectors would end each other's lists, so it drops a request while another one runs.</summary>
    public Task PurgeAsync(List<string> logs)
    {
        if (_purging.IsCompleted)
            (_purging = Task.Run(() => purger.PurgeRemindersAsync(logs, CancellationToken.None))).Ignore();
        return Task.CompletedTask;
    }
}
