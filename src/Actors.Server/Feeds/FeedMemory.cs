using Actors.GrainState.Versions;

namespace Actors.Server.Feeds;

/// <summary>What a run has passed on lately. Votes, hints and trims of one version each have a note, on each node. If it forgets, the feed
/// only repeats work.</summary>
internal sealed class FeedMemory
{
    private const int LogsMax = 100_000;

    private readonly Dictionary<string, (string? ETag, long Slot)> _versions = [];

    // The hashed logs of which the target has no state. Their purge comes long after their last change.
    private readonly HashSet<string> _cleared = [];

    public bool IsRepeat(FoundState state) => _versions.TryGetValue(state.Head.Log, out var known) && known == VersionOf(state);

    /// <summary>Whether a purge has taken the long name of a state that the target may still have. Only a list removes its row.</summary>
    public bool HasMissedPurge(FoundState state) =>
        state is { Change: null, Decided: < 0, Head.IsOpen: false } && IsHashed(state) && !_cleared.Contains(state.Head.Log);

    /// <param name="state">What was passed on.</param>
    /// <param name="isListed">Whether a list has found it. Then no notes follow.</param>
    public void Add(FoundState state, bool isListed)
    {
        var log = state.Head.Log;
        if (_versions.Count == LogsMax)
            _versions.Clear();
        if (_cleared.Count == LogsMax)
            _cleared.Clear();
        if (isListed || state.Change is null)
            _versions.Remove(log);
        else
            _versions[log] = VersionOf(state);
        if (state.Exists)
            _cleared.Remove(log);
        else if (IsHashed(state) && (state.Change is not null || HasMissedPurge(state)))
            _cleared.Add(log);
    }

    /// <summary>A second deletion is news: a handler that reads the latest state may have kept a version from between the two.</summary>
    private static (string? ETag, long Slot) VersionOf(FoundState state) => (state.Change?.ETag, state.Exists ? 0 : state.Decided);

    private static bool IsHashed(FoundState state) => GrainLogNames.NameLogOf(state.Head.Log) is not null;
}
