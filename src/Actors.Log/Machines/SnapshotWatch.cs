using Actors.Infrastructure;

namespace Actors.Log.Machines;

/// <summary>
/// Notices that a machine gets no snapshots. One process writes each, and only that one learns why it fails. It may be a client, or die of
/// it. So every process also measures how much of the log has followed the newest snapshot.
/// </summary>
/// <param name="host">The surroundings of the machine.</param>
/// <param name="stopping">Ends all that it does.</param>
internal sealed class SnapshotWatch(MachineHost host, CancellationToken stopping)
{
    /// <summary>How many times the usual distance between two snapshots is too much. The next place may come two distances late.</summary>
    private const int DistancesMax = 5;

    private readonly Lock _lock = new();

    // The places after the newest snapshot that is known.
    private readonly Queue<(long Next, long Applied)> _places = new();
    private long _applied,
        _appliedAtNewest;
    private (long Next, string Reason)? _failure;
    private DateTimeOffset? _since;
    private Task _looking = Task.CompletedTask;

    /// <summary>The process has reached a place for a snapshot.</summary>
    /// <param name="next">The first slot after it.</param>
    /// <param name="applied">See <see cref="Protocol.Log.SnapshotSchedule.Applied"/>.</param>
    public void OnPlace(long next, long applied)
    {
        lock (_lock)
            _places.Enqueue((next, _applied = applied));
    }

    /// <summary>This process took no snapshot at a place.</summary>
    public void OnFailed(long next, Exception reason)
    {
        // If the cluster did not answer, there is nothing to correct, and the next attempt may be days away.
        if (reason is RegisterException or OrleansException)
            return;
        lock (_lock)
            (_failure, _since) = ((next, reason.Message), _since ?? host.Time.GetUtcNow());
    }

    /// <summary>Reads the manifest of the newest snapshot; null if there is none.</summary>
    public async Task<SnapshotManifest?> FindNewestAsync()
    {
        var newest = await host.Registers.Snapshots.FindNewestAsync(stopping).ConfigureAwait(false);
        lock (_lock)
        {
            while (_places.TryPeek(out var place) && place.Next <= newest?.Next)
                _appliedAtNewest = _places.Dequeue().Applied;
            if (_failure?.Next <= newest?.Next)
                _failure = null;
            var isBehind = _applied - _appliedAtNewest >= DistancesMax * Math.Max(host.Options.SnapshotLogBytes, newest?.Size ?? 0);
            _since = isBehind || _failure is not null ? _since ?? host.Time.GetUtcNow() : null;
        }
        return newest;
    }

    /// <summary>The problem; null if there is none. While there is one, each call looks whether another process has written a snapshot, and
    /// the next call knows.</summary>
    public Finding? FindProblem()
    {
        lock (_lock)
        {
            if (_since is null)
                return null;
            if (_looking.IsCompleted)
                _looking = Task.Run(LookAsync, stopping);
            return new Finding(
                ProblemNames.MachineWithoutSnapshots,
                host.Name,
                "The state machine's log keeps growing, so starts take longer. "
                    + (_failure is { } failure ? $"The last snapshot failed: {failure.Reason}" : "Several snapshots in a row are missing."),
                "Correct the cause, which the process that writes a snapshot logs as 'no snapshot was taken'. Each attempt follows "
                    + "further commands, and the first that succeeds ends the problem.",
                _since
            );
        }
    }

    private async Task LookAsync() => await ((Task)FindNewestAsync()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
