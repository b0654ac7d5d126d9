using Actors.GrainState.Versions;
using Orleans.Storage;

namespace Actors.GrainState.Storage;

/// <summary>Makes a <see cref="StateChange"/> in the log of its state. It appends a version as an activation does, so the next write of
/// every activation that has read an earlier one is refused.</summary>
internal static class StateReplacement
{
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public static async Task<StateChangeResult> MakeAsync(StateLog log, StateChange change)
    {
        if (change is { IsRevert: true, IsDryRun: false, ETag: not null } && await TryAsync(log, change).ConfigureAwait(false) is { } made)
            return made;
        var (latest, isSame) = await CompareFinallyAsync(log, change).ConfigureAwait(false);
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
            (latest, isSame) = await CompareAsync(log, change, Math.Max(0, latest.Slot)).ConfigureAwait(false);
            if (isSame && !change.IsStrict)
                return new(StateChangeOutcome.Unchanged, latest.ETag);
            if (failure is UnknownOutcomeException)
                throw;
            return Conflict(change, latest.ETag);
        }
    }

    /// <summary>Seals a state that the change leaves as it is. Otherwise a failed write could undo the confirmed change.</summary>
    private static async Task<(StateVersion Latest, bool IsSame)> CompareFinallyAsync(StateLog log, StateChange change)
    {
        while (true)
        {
            var (latest, isSame) = await CompareAsync(log, change, fromSlot: 0).ConfigureAwait(false);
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

    /// <summary>Finds the latest version, and whether that version is what the change would write.</summary>
    private static async Task<(StateVersion Latest, bool IsSame)> CompareAsync(StateLog log, StateChange change, long fromSlot)
    {
        var latest = await log.FindAsync(fromSlot).ConfigureAwait(false);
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
    private static async Task<StateChangeResult?> TryAsync(StateLog log, StateChange change)
    {
        try
        {
            var position = log.PositionAt(await log.FindAsync(change.ETag!).ConfigureAwait(false), change.ETag);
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
