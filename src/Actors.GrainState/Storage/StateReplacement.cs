using Actors.GrainState.Versions;
using Orleans.Storage;

namespace Actors.GrainState.Storage;

/// <summary>Makes a <see cref="StateChange"/> in the log of its state. It appends a version as an activation does, so the next write of
/// every activation that has read an earlier one is refused.</summary>
internal static class StateReplacement
{
    /// <param name="read">The latest version, if the caller has just read it for this change. For a change that creates the state, it may
    /// be a guess that the log is empty: slot 0 can be won only in an empty log.</param>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public static async Task<StateChangeResult> MakeAsync(StateLog log, StateChange change, StateVersion? read = null)
    {
        var isGuess = change is { IsDryRun: false, Effect: StateChangeOutcome.Created } && read is { End: 0 };
        var skipsSearch = isGuess || change is { IsRevert: true, IsDryRun: false, ETag: not null };
        if (skipsSearch && await TryAsync(log, change, isGuess ? read : null).ConfigureAwait(false) is { } made)
            return made;
        var (latest, isSame) = await CompareFinallyAsync(log, change, skipsSearch ? null : read).ConfigureAwait(false);
        var etag = latest.ETag;
        if (etag != change.ETag && !change.IsDryRun && (!isSame || change.IsStrict))
            return Conflict(change, etag);
        if (!isSame && change.ClearedLineage is { } cleared && (latest.Record is null || StateLineage.Of(latest.Record.Id) != cleared))
            return Conflict(change, etag);
        var outcome =
            isSame ? StateChangeOutcome.Unchanged
            : change.Bytes is null ? StateChangeOutcome.Cleared
            : etag is null ? StateChangeOutcome.Created
            : StateChangeOutcome.Replaced;
        if (isSame || change.IsDryRun)
            return new(outcome, etag)
            {
                // An import needs this only for a line with an ETag.
                NeverExisted =
                    !isSame
                    && change is not { IsBatched: true, IsRevert: false, ETag: null }
                    && !latest.HasBegun
                    && await new PurgeFilter(latest.Life).IsFirstAsync(latest.Life).ConfigureAwait(false),
                // An activation may begin an empty log with a tombstone.
                WasCleared = outcome == StateChangeOutcome.Created && latest is { HasBegun: true, Slot: > 0 },
            };
        var position = log.PositionAt(latest, etag);
        try
        {
            await WriteAsync(log, position, change).ConfigureAwait(false);
            return new(outcome, position.ETag);
        }
        catch (Exception failure) when (failure is InconsistentStateException or UnknownOutcomeException { IsSuperseded: true })
        {
            // An attempt that has timed out may still run, and win the race against its own repetition.
            latest = await log.FindAsync(Math.Max(0, latest.Slot)).ConfigureAwait(false);
            (latest, isSame) = await CompareAsync(log, change, latest).ConfigureAwait(false);
            if (isSame && !change.IsStrict)
                return new(StateChangeOutcome.Unchanged, latest.ETag);
            if (failure is UnknownOutcomeException)
                throw;
            return Conflict(change, latest.ETag);
        }
    }

    /// <summary>Seals a state that the change leaves as it is. Otherwise a failed write could undo the confirmed change.</summary>
    private static async Task<(StateVersion Latest, bool IsSame)> CompareFinallyAsync(StateLog log, StateChange change, StateVersion? read)
    {
        for (; ; read = null)
        {
            read ??= await log.FindAsync(0).ConfigureAwait(false);
            var (latest, isSame) = await CompareAsync(log, change, read).ConfigureAwait(false);
            // A seal would hide the tombstone that the undo of a revert needs.
            if (!isSame || change.IsDryRun || change is { IsRevert: true, Bytes: null } || (change.IsStrict && latest.ETag != change.ETag))
                return (latest, isSame);
            // Only a new version trims the seals behind a state.
            if (latest.End - latest.Slot > GrainLogTrims.Every && latest.ETag == change.ETag)
                return (latest, false);
            if (await log.TrySealAsync(latest).ConfigureAwait(false))
                return (latest, true);
        }
    }

    /// <summary>Whether a version is what the change would write. The load of a large state may find a later version.</summary>
    private static async Task<(StateVersion Latest, bool IsSame)> CompareAsync(StateLog log, StateChange change, StateVersion latest)
    {
        try
        {
            (latest, var state) = await log.LoadAsync(latest).ConfigureAwait(false);
            var isSame = state is { } stored
                ? change.Bytes is { } bytes && stored.Span.SequenceEqual(bytes)
                : change.Bytes is null && (change.IsRevert ? latest.IsClear : latest.IsErased);
            return (latest, isSame);
        }
        catch (InvalidDataException)
        {
            // A damaged state needs a new version most.
            return (latest, false);
        }
    }

    /// <summary>Writes behind the expected version, without a search for the latest one. Null if there is a later one.</summary>
    /// <param name="expected">Null for the version with the change's ETag.</param>
    private static async Task<StateChangeResult?> TryAsync(StateLog log, StateChange change, StateVersion? expected)
    {
        try
        {
            var position = log.PositionAt(expected ?? await log.FindAsync(change.ETag!).ConfigureAwait(false), change.ETag);
            await WriteAsync(log, position, change).ConfigureAwait(false);
            return new(change.Effect, position.ETag);
        }
        catch (InconsistentStateException)
        {
            return null;
        }
    }

    private static Task WriteAsync(StateLog log, StatePosition position, StateChange change) =>
        change.Bytes is null ? log.ClearAsync(position, change.IsRevert) : log.WriteAsync(position, change.Bytes);

    private static StateChangeResult Conflict(StateChange change, string? etag) =>
        new(
            StateChangeOutcome.Conflict,
            etag,
            $"The {change.Id} was not changed: it has {Version(etag)}, and the change expects {Version(change.ETag)}. Read it again."
        );

    private static string Version(string? etag) => etag is null ? "no value" : $"the ETag {etag}";
}
