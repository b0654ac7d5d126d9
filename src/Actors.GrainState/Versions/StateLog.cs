using Actors.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Versions;

/// <summary>The versions of one grain's state, each in a slot of its log. <see cref="StateWrite"/> appends one.</summary>
/// <param name="id">The state; null if the caller knows only the log.</param>
/// <param name="first">The life in which it reads first.</param>
/// <param name="keepsName">Whether the log must stay when this writer clears the state: a deposed activation of a fenced grain, or a move
/// from another storage, would take a purged log for one that was never written.</param>
internal sealed class StateLog(GrainStateId? id, LogLife first, bool keepsName)
{
    /// <summary>The greatest size of a state: 16 MiB.</summary>
    public const int StateBytesMax = 16 * 1024 * 1024;

    // The life that was read last.
    private LogLife _life = first;

    /// <inheritdoc cref="LogLife.Name"/>
    public string Name => _life.Name;

    /// <inheritdoc cref="StateLog" path="/param[@name='keepsName']"/>
    public bool KeepsName => keepsName;

    public StepLimit Limit => _life.Limit;

    /// <summary>What this writer writes to clear the state.</summary>
    public RegisterValue Tombstone => keepsName ? StateRecord.Kept : StateRecord.Cleared;

    /// <summary>Whether this log has the versions of the given state.</summary>
    public bool IsOf(string stateName, GrainId grainId) => id?.State == stateName && id.Value.Grain == grainId;

    /// <summary>The latest version.</summary>
    /// <param name="known">A slot that was decided; 0 if none is known.</param>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<StateVersion> FindAsync(long known)
    {
        while (true)
        {
            var life = _life;
            try
            {
                var (end, last) = await life.FindLastAsync(known).ConfigureAwait(false);
                var slot = end - 1;
                if (last is null)
                    slot = -1;
                else if (StateRecord.IsPart(last, out var version))
                    (slot, last) = version < 0 ? (-1, null) : (version, await life.ReadAsync(version).ConfigureAwait(false));
                // A trimmed version means that there is a later one by now.
                if (slot >= 0 && (last is null || last == TrimmedSlot.Proposal))
                    continue;
                if (!await life.IsOverAsync(StateRecord.GenerationOf(last), writes: false).ConfigureAwait(false))
                    return new StateVersion(life, slot, last, end);
            }
            catch (OtherGenerationException)
            {
                // What was read may be of two lives.
            }
            _life = life.Of(Name);
        }
    }

    /// <summary>What a read would find in a generation if this log is empty.</summary>
    public StateVersion EmptyIn(long? generation) => new(_life.Of(Name, generation), Slot: -1, Record: null, End: 0);

    /// <summary>The latest version, and the winner of a slot in the same life; null if that slot is undecided, or none is given.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<(StateVersion Latest, Proposal? Winner)> FindWithAsync(long? slot)
    {
        while (true)
        {
            var latest = await FindAsync(0).ConfigureAwait(false);
            if (slot is null || slot >= latest.End)
                return (latest, null);
            try
            {
                return (latest, slot == latest.Slot ? latest.Record : await latest.Life.ReadAsync(slot.Value).ConfigureAwait(false));
            }
            catch (OtherGenerationException)
            {
                // The two may be of different lives.
            }
        }
    }

    /// <summary>The version with an ETag.</summary>
    /// <exception cref="InconsistentStateException">There is a later one, or this storage has not issued the ETag.</exception>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<StateVersion> FindAsync(string etag)
    {
        var life = _life = _life.Of(Name);
        if (StateETag.VersionOf(etag) is not { } slot || await life.ReadAsync(slot).ConfigureAwait(false) is not { } record)
            throw Foreign(etag);
        if (record == TrimmedSlot.Proposal)
            throw Stale(etag, slot + 1, null);
        var version = new StateVersion(life, slot, record, slot + 1);
        return version.ETag == etag && !StateRecord.IsPart(record, out _) ? version : throw Foreign(etag);
    }

    /// <summary>The bytes of a version, or of a later one if there is one by now and parts of this one are gone.</summary>
    /// <returns>The version; its state, or null if it has none.</returns>
    /// <exception cref="InvalidDataException">The state is damaged.</exception>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<(StateVersion Version, ReadOnlyMemory<byte>? State)> LoadAsync(StateVersion latest)
    {
        while (true)
        {
            if (!StateRecord.IsState(latest.Record))
                return (latest, null);
            if (StateRecord.PartsOf(latest.Record.Value) is not { } parts)
                return (latest, latest.Record.Value.Bytes);
            if (await _life.ReadPartsAsync(parts, StateBytesMax).ConfigureAwait(false) is { } state)
                return (latest, state);
            var later = await FindAsync(latest.Slot).ConfigureAwait(false);
            if (later.ETag == latest.ETag)
                throw new InvalidDataException(
                    $"The state in log '{Name}' cannot be read: some of its parts are lost or were changed. Restore it from a backup."
                );
            latest = later;
        }
    }

    /// <summary>Writes a state.</summary>
    /// <param name="position">Where the writer stands.</param>
    /// <param name="state">Its bytes.</param>
    /// <param name="hasOpenTransaction">See <see cref="OpenTransactions"/>.</param>
    /// <inheritdoc cref="StateWrite.RunAsync" path="/exception"/>
    public Task WriteAsync(StatePosition position, ReadOnlyMemory<byte> state, bool hasOpenTransaction = false) =>
        new StateWrite(this, position, state, hasOpenTransaction).RunAsync();

    /// <summary>Notes that the state was cleared.</summary>
    /// <inheritdoc cref="StateWrite.RunAsync" path="/exception"/>
    public Task ClearAsync(StatePosition position) => ClearAsync(position, isRevert: false);

    /// <summary>The same. The tombstone of a revert gets an <see cref="UndoMark"/>.</summary>
    public async Task ClearAsync(StatePosition position, bool isRevert)
    {
        await new StateWrite(this, position, state: null) { IsRevert = isRevert }
            .RunAsync()
            .ConfigureAwait(false);
        position.Life.Trims.Trim(position.Version);
    }

    /// <summary>Clears a state that a writer knows as absent, without a conflict for any writer.</summary>
    /// <returns>False if there may be something to remove, which takes <see cref="ClearAsync(StatePosition)"/>.</returns>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<bool> TryClearAbsentAsync(StatePosition position)
    {
        if (position is not { ETag: null, Open.Count: 0 })
            return false;
        while (await FindAsync(Math.Max(0, position.Version)).ConfigureAwait(false) is { IsErased: true } latest)
            if (await TrySealAsync(latest, position).ConfigureAwait(false))
                return true;
        return false;
    }

    /// <summary>Makes a read final, for a change that finds nothing to do: no write that failed before the read can win afterwards. See
    /// <see cref="StateSeal"/>.</summary>
    /// <param name="latest">What was read.</param>
    /// <param name="own">Moves behind the seal unless it is stale, which saves its next write a read.</param>
    /// <returns>False if the state may have changed. Then read again.</returns>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<bool> TrySealAsync(StateVersion latest, StatePosition? own = null)
    {
        var (life, seal) = (latest.Life, StateSeal.Behind(latest));
        try
        {
            if (StateRecord.IsState(latest.Record))
                return StateRecord.IsPart(await life.DisplaceAsync(latest.End, seal).ConfigureAwait(false), out _);
            // No failed write can follow yet, and a seal would cancel the purge of all logs on that list.
            if (await life.IsClosingAsync(StateRecord.GenerationOf(latest.Record)).ConfigureAwait(false))
                return true;
            if (await life.IsOverAsync(StateRecord.GenerationOf(latest.Record), writes: true).ConfigureAwait(false))
                return false;
            // The sweep and the feeds need the name of each tombstone.
            await NameAsync(life).ConfigureAwait(false);
            var winner = await life.DisplaceAsync(latest.End, seal).ConfigureAwait(false);
            if (winner.Id == seal.Id)
                life.Trims.OnVersion(latest.Slot, latest.End, seal.Value);
            if (new StateVersion(life, latest.End, winner, latest.End + 1) is var next && own?.IsRepeatedBy(next) == true)
                own.MoveTo(next);
            return StateSeal.Is(winner.Id);
        }
        catch (OtherGenerationException)
        {
            return false;
        }
    }

    /// <summary>Writes the latest version once more. From then on, no activation that has read it before can write, and no write that is
    /// under way can win.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task<StateVersion> TakeAsync(StateVersion latest)
    {
        for (; ; latest = await FindAsync(latest.End).ConfigureAwait(false))
        {
            var life = latest.Life;
            if (await life.IsOverAsync(StateRecord.GenerationOf(latest.Record), writes: true).ConfigureAwait(false))
                continue;
            for (var slot = latest.End; ; slot++)
            {
                var (key, copy, before) = (life.KeyAt(slot), CopyOf(latest.Record), latest.Slot);
                var outcome = await life.ProposeAsync(key, copy).ConfigureAwait(false);
                var winner = outcome.Proposal!;
                // A copy that has won unseen does no harm.
                if (outcome.IsRefused || winner == TrimmedSlot.Proposal || StateRecord.GenerationOf(winner) is not null)
                    break;
                if (!StateRecord.IsPart(winner, out _))
                    latest = new StateVersion(life, slot, winner, slot + 1);
                if (winner.Id != copy.Id)
                    continue;
                life.Trims.OnVersion(before, latest.Slot, latest.Record!.Value);
                return latest with { Won = key };
            }
        }
    }

    /// <summary>Writes the parts of a state anew if its list has been taken often. A log is trimmed only below the first part, so the
    /// copies of the list would pile up. On average, it adds at most one decision to each of them.</summary>
    /// <inheritdoc cref="StateWrite.RunAsync" path="/exception"/>
    public Task RenewAsync(StatePosition position, StateVersion taken, ReadOnlyMemory<byte> state)
    {
        position.Form = FormMark.Of(taken.Record);
        return
            StateRecord.PartsOf(taken.Record!.Value) is { Places: [.., var last] places }
            && taken.Slot - last > Math.Max(GrainLogTrims.Every, places.Length)
            ? WriteAsync(position, state, OpenTransactions.IsMarked(taken.Record))
            : Task.CompletedTask;
    }

    /// <summary>Stores the name of the state if its log has only a hash of it, so that lists can place it. It is purged with the log, so it
    /// is written in the same generation.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    /// <exception cref="OtherGenerationException">That life may be over.</exception>
    public Task NameAsync(LogLife life) =>
        GrainLogNames.NameLogOf(Name) is { } names && id is not null && GrainLogNames.NameRecordOf(id.Value) is { } name
            ? life.Of(names, life.Generation).DecideAsync(0, new Proposal(ProposalId.New(), name))
            : Task.CompletedTask;

    /// <summary>The position of an activation that has read a version.</summary>
    public StatePosition PositionAt(StateVersion read, string? etag) => new(this, read, etag);

    /// <summary>Has old versions trimmed when the activation that writes this state ends. Call it on that activation.</summary>
    public void TrimAtEndOf(IGrainContext? activation)
    {
        if (activation is not null && activation.GrainId == id?.Grain)
            DeactivationTrims.Of(activation).Add(this);
    }

    /// <inheritdoc cref="GrainLogTrims.TrimRestAsync"/>
    public Task TrimRestAsync() => _life.Trims.TrimRestAsync();

    /// <inheritdoc cref="GrainLogTrims.TrimAfterEndAsync"/>
    public Task TrimAfterEndAsync() => _life.Trims.TrimAfterEndAsync();

    public InconsistentStateException Stale(string? etag, long stored, Proposal? winner) =>
        new(
            stored < 0 || (etag is not null && StateRecord.MayBePurged(winner))
                ? $"{Name}: version {etag ?? "none"} was read, and the state has been cleared or has expired since."
                : $"{Name}: version {etag ?? "none"} was read, and there is a version "
                    + $"{stored} or later that another activation of the grain has written.",
            winner is null ? "" : StateETag.Of(stored, winner.Id),
            etag!
        );

    private InconsistentStateException Foreign(string etag) =>
        new($"{Name}: no state here has the ETag '{etag}'. Read the state before it is written.", "", etag);

    private Proposal CopyOf(Proposal? version) =>
        new(
            FormMark.Add(StateLineage.NewId(version?.Id, OpenTransactions.IsMarked(version)), FormMark.Of(version)),
            StateRecord.IsState(version) ? version.Value : Tombstone
        );
}
