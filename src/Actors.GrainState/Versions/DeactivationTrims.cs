using System.Collections.Concurrent;
using Actors.Runtime;

namespace Actors.GrainState.Versions;

/// <summary>The logs that an activation writes. When it has ended, each keeps only its latest version.</summary>
internal sealed class DeactivationTrims
{
    // By name, because a grain may use a storage with any number of objects for one state.
    private readonly ConcurrentDictionary<string, StateLog> _logs = new(concurrencyLevel: 1, capacity: 1);
    private StateLog? _added;

    /// <summary>Those of an activation. Call it on that activation.</summary>
    public static DeactivationTrims Of(IGrainContext activation)
    {
        if (activation.GetComponent<DeactivationTrims>() is { } known)
            return known;
        var trims = new DeactivationTrims();
        activation.SetComponent(trims);
        _ = trims.RunAsync(activation.Deactivated);
        return trims;
    }

    /// <summary>Call it with each write.</summary>
    public void Add(StateLog log)
    {
        if (log != _added)
            _logs[log.Name] = _added = log;
    }

    private async Task RunAsync(Task deactivated)
    {
        await Detached.FromCaller();
        await deactivated.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(_logs.Values.Select(log => log.TrimAfterEndAsync())).ConfigureAwait(false);
    }
}
