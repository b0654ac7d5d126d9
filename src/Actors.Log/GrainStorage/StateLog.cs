using System.Buffers;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.Log.GrainStorage;

/// <summary>
/// The versions of one grain's state. A writer starts behind the version that it has read, and proposes slot by slot until it wins one or
/// meets another writer's version. So it replaces only what it has read, and the log has no gaps.
/// </summary>
/// <param name="state">The name of the state.</param>
/// <param name="grain">The grain.</param>
/// <param name="log">The log.</param>
internal sealed class StateLog(string state, GrainId grain, GrainLog log)
{
    /// <summary>The greatest size of a state: 16 MiB.</summary>
    public const int StateBytesMax = 16 * 1024 * 1024;

    /// <inheritdoc cref="GrainLog.Name"/>
    public string Name => log.Name;

    /// <summary>Whether this log has the versions of the given state.</summary>
    public bool IsOf(string stateName, GrainId grainId) => state == stateName && grain == grainId;

    /// <summary>The latest version.</summary>
    /// <param name="known">A slot that was decided; 0 if none is known.</param>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<StateVersion> FindAsync(long known)
    {
        while (true)
        {
            var (end, last) = await log.FindLastAsync(known).ConfigureAwait(false);
            var version = -1L;
            if (last is not null && !StateRecord.IsPart(last, out version))
                return new StateVersion(end - 1, last, end);
            if (version < 0)
                return new StateVersion(-1, null, end);
            // A trimmed version means that there is a later one by now.
            if (await log.ReadAsync(version).ConfigureAwait(false) is { } record && record != TrimmedSlot.Proposal)
                return new StateVersion(version, record, end);
        }
    }

    /// <summary>The version with an ETag.</summary>
    /// <exception cref="InconsistentStateException">There is a later one, or this storage has not issued the ETag.</exception>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<StateVersion> FindAsync(string etag)
    {
        if (StateETag.VersionOf(etag) is not { } slot || await log.ReadAsync(slot).ConfigureAwait(false) is not { } record)
            throw Foreign(etag);
        if (record == TrimmedSlot.Proposal)
            throw Stale(etag, slot + 1, null);
        return StateRecord.IsState(record) && !StateRecord.IsPart(record, out _) && StateETag.Of(slot, record.Id) == etag
            ? new StateVersion(slot, record, slot + 1)
            : throw Foreign(etag);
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
            var bytes = await log.ReadChunksAsync(parts.Places, StateBytesMax, StateRecord.BytesOf).ConfigureAwait(false);
            if (bytes is { } state && Blocks.Sha256Of(state) == parts.Sha256)
                return (latest, state.ToArray());
            var later = await FindAsync(latest.Slot).ConfigureAwait(false);
            if (later.Slot == latest.Slot)
                throw new InvalidDataException(
                    $"The state in log '{log.Name}' cannot be read: some of its parts are lost or were changed. Restore it from a backup."
                );
            latest = later;
        }
    }

    /// <summary>Writes the latest version once more. From then on, no activation that has read it before can write.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task<StateVersion> TakeAsync(StateVersion latest)
    {
        var cursor = log.CursorAt(latest.End);
        var before = latest.Slot;
        await cursor
            .AppendAsync(
                propose: () => new Proposal(ProposalId.New(), latest.Record?.Value ?? StateRecord.Cleared),
                learn: (_, winner) =>
                {
                    if (!StateRecord.IsPart(winner, out long _))
                        (before, latest) = (latest.Slot, new StateVersion(cursor.Next, winner, cursor.Next + 1));
                },
                findEnd: async () => (latest = await FindAsync(cursor.Next).ConfigureAwait(false)).End
            )
            .ConfigureAwait(false);
        Trim(before, latest.Slot, latest.Record!.Value);
        return latest with { Won = cursor.Won };
    }

    /// <summary>The position of an activation that has read a version.</summary>
    public StatePosition PositionAt(StateVersion read, string? etag) => new(this, etag, read.Slot, log.CallersCursorAt(read.End, read.Won));

    /// <summary>Writes a state.</summary>
    /// <exception cref="InconsistentStateException">Another activation has written a version.</exception>
    /// <exception cref="RegisterException">The outcome is unknown. The next call finds it out.</exception>
    public Task WriteAsync(StatePosition position, ReadOnlyMemory<byte> state) =>
        StateRecord.Whole(state) is { } whole ? WriteVersionAsync(position, whole) : WritePartsAsync(position, state);

    /// <summary>Notes that the state was cleared.</summary>
    /// <inheritdoc cref="WriteAsync" path="/exception"/>
    public async Task ClearAsync(StatePosition position)
    {
        await WriteVersionAsync(position, StateRecord.Cleared).ConfigureAwait(false);
        log.Trims.Trim(position.Version);
    }

    /// <summary>Has old versions trimmed when the activation that writes this state ends. Call it on that activation.</summary>
    public void TrimAtEndOf(IGrainContext? activation)
    {
        if (activation?.GrainId == grain)
            DeactivationTrims.Of(activation).Add(log);
    }

    public InconsistentStateException Stale(string? etag, long stored, Proposal? winner) =>
        new(
            $"{log.Name}: version {etag ?? "none"} was read, and there is a version "
                + $"{stored} or later that another activation of the grain has written.",
            winner is null ? "" : StateETag.Of(stored, winner.Id),
            etag!
        );

    private InconsistentStateException Foreign(string etag) =>
        new($"{log.Name}: no state here has the ETag '{etag}'. Read the state before it is written.", "", etag);

    private async Task WritePartsAsync(StatePosition position, ReadOnlyMemory<byte> state)
    {
        var places = new List<long>();
        for (var rest = state; !rest.IsEmpty; rest = rest[Math.Min(rest.Length, StateRecord.PartBytesMax)..])
        {
            var part = rest[..Math.Min(rest.Length, StateRecord.PartBytesMax)];
            await AppendAsync(position, () => StateRecord.Part(position.Version, part), isVersion: false).ConfigureAwait(false);
            places.Add(position.Cursor.Next - 1);
        }
        await WriteVersionAsync(position, StateRecord.List(new([.. places], Blocks.Sha256Of(new(state))))).ConfigureAwait(false);
    }

    private async Task WriteVersionAsync(StatePosition position, RegisterValue record)
    {
        var before = position.Version;
        var won = await AppendAsync(position, () => record, isVersion: true).ConfigureAwait(false);
        position.ETag = StateRecord.IsState(won) ? StateETag.Of(position.Version, won.Id) : null;
        Trim(before, position.Version, record);
    }

    /// <summary>Writes a record into the next slot that no version takes.</summary>
    private Task<Proposal> AppendAsync(StatePosition position, Func<RegisterValue> record, bool isVersion) =>
        position.Cursor.AppendAsync(
            propose: () =>
            {
                var own = new Proposal(ProposalId.New(), record());
                // Before it is sent, because it may win from then on.
                if (isVersion)
                    position.Open.Add(own.Id);
                return own;
            },
            learn: (own, winner) =>
            {
                if (position.Open.Contains(winner.Id))
                    position.Version = position.Cursor.Next;
                else if (winner.Id != own.Id && !StateRecord.IsPart(winner, out _))
                    throw Stale(position.ETag, position.Cursor.Next, winner);
                position.Open.Clear();
            }
        )!;

    /// <summary>Parts are forgotten with their version.</summary>
    private void Trim(long before, long latest, RegisterValue record) =>
        log.Trims.OnWritten(before, latest, StateRecord.PartsOf(record)?.Places[0] ?? latest, record.Bytes.Length);
}
