using System.Buffers;
using Actors.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Versions;

/// <summary>
/// The versions of one grain's state. A writer starts behind the version that it has read, and proposes slot by slot until it wins one or
/// meets another writer's version. So it replaces only what it has read, and the log has no gaps.
/// </summary>
/// <param name="id">The state; null if the caller knows only the log.</param>
/// <param name="first">The life in which it reads first.</param>
/// <param name="keepsName">Whether the log must stay when this writer clears the state: a deposed activation of a fenced grain, or a move
/// from another storage, would take a purged log for one that was never written.</param>
internal sealed partial class StateLog(GrainStateId? id, LogLife first, bool keepsName)
{
    /// <summary>The greatest size of a state: 16 MiB.</summary>
    public const int StateBytesMax = 16 * 1024 * 1024;

    // The life that was read last.
    private LogLife _life = first;

    /// <inheritdoc cref="LogLife.Name"/>
    public string Name => _life.Name;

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
                await RequireAliveAsync(life, StateRecord.GenerationOf(last), writes: false).ConfigureAwait(false);
                return new StateVersion(life, slot, last, end);
            }
            catch (OtherGenerationException)
            {
                _life = life.Of(Name);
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
            var bytes = await _life.ReadChunksAsync(parts.Places, StateBytesMax, StateRecord.BytesOf).ConfigureAwait(false);
            if (bytes is { } state && Blocks.Sha256Of(state) == parts.Sha256)
                return (latest, state.ToArray());
            var later = await FindAsync(latest.Slot).ConfigureAwait(false);
            if (later.ETag == latest.ETag)
                throw new InvalidDataException(
                    $"The state in log '{Name}' cannot be read: some of its parts are lost or were changed. Restore it from a backup."
                );
            latest = later;
        }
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

    /// <summary>A log that is closed for a later generation than was read ends there if that generation's list has it. Once the list is
    /// decided, a new life may have begun on other nodes. A writer gets it decided at once, so it waits for no collector.</summary>
    /// <exception cref="OtherGenerationException">The list is decided. A read in its generation shows the rest.</exception>
    private static async ValueTask RequireAliveAsync(LogLife life, long? closedFor, bool writes)
    {
        if (closedFor is not { } generation || generation <= life.Generation)
            return;
        var (lists, slot) = (life.Of(PurgeList.Log), PurgeList.SlotOf(generation).Slot);
        var list = writes
            ? await lists.DecideAsync(slot, PurgeList.Empty).ConfigureAwait(false)
            : await lists.ReadAsync(slot).ConfigureAwait(false);
        if (list == TrimmedSlot.Proposal || (list is not null && PurgeList.Is(list.Value)))
            throw new OtherGenerationException();
    }
}
