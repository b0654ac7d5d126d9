using Actors.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Versions;

internal sealed partial class StateLog
{
    /// <summary>A writer that has known for so long that there is no state reads again first. Otherwise two generations may have passed,
    /// and a refusal would leave its outcome unknown.</summary>
    private static readonly TimeSpan AbsentMax = PurgeList.Interval / 2;

    private RegisterValue Tombstone => keepsName ? StateRecord.Kept : StateRecord.Cleared;

    /// <summary>Writes the latest version once more. From then on, no activation that has read it before can write, and no write that is
    /// under way can win.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task<StateVersion> TakeAsync(StateVersion latest)
    {
        for (; ; latest = await FindAsync(latest.End).ConfigureAwait(false))
            try
            {
                var (life, before) = (latest.Life, latest.Slot);
                await RequireAliveAsync(life, StateRecord.GenerationOf(latest.Record), writes: true).ConfigureAwait(false);
                var cursor = life.CursorAt(latest.End);
                await cursor
                    .AppendAsync(
                        propose: () =>
                            new(
                                OpenTransactions.NewId(OpenTransactions.IsMarked(latest.Record)),
                                StateRecord.IsState(latest.Record) ? latest.Record.Value : Tombstone
                            ),
                        learn: (_, winner) =>
                        {
                            if (winner == TrimmedSlot.Proposal || StateRecord.GenerationOf(winner) is not null)
                                throw new OtherGenerationException();
                            if (!StateRecord.IsPart(winner, out long _))
                                (before, latest) = (latest.Slot, new StateVersion(life, cursor.Next, winner, cursor.Next + 1));
                        }
                    )
                    .ConfigureAwait(false);
                Trim(life, before, latest.Slot, latest.Record!.Value);
                return latest with { Won = cursor.Won };
            }
            catch (OtherGenerationException)
            {
                // A copy that has won unseen does no harm.
            }
    }

    /// <summary>Writes the parts of a state anew if its list has been taken often. A log is trimmed only below the first part, so the
    /// copies of the list would pile up. On average, it adds at most one decision to each of them.</summary>
    /// <inheritdoc cref="WriteAsync" path="/exception"/>
    public Task RenewAsync(StatePosition position, StateVersion taken, ReadOnlyMemory<byte> state) =>
        StateRecord.PartsOf(taken.Record!.Value) is { Places: [.., var last] places }
        && taken.Slot - last > Math.Max(GrainLogTrims.Every, places.Length)
            ? WriteAsync(position, state, OpenTransactions.IsMarked(taken.Record))
            : Task.CompletedTask;

    /// <summary>Writes a state.</summary>
    /// <param name="position">Where the writer stands.</param>
    /// <param name="state">Its bytes.</param>
    /// <param name="hasOpenTransaction">See <see cref="OpenTransactions"/>.</param>
    /// <exception cref="InconsistentStateException">Another activation has written a version.</exception>
    /// <exception cref="RegisterException">The outcome is unknown. The next call finds it out.</exception>
    public Task WriteAsync(StatePosition position, ReadOnlyMemory<byte> state, bool hasOpenTransaction = false) =>
        ChangeAsync(position, state, OpenTransactions.NewId(hasOpenTransaction));

    /// <summary>Notes that the state was cleared.</summary>
    /// <inheritdoc cref="WriteAsync" path="/exception"/>
    public async Task ClearAsync(StatePosition position)
    {
        await ChangeAsync(position, null, ProposalId.New()).ConfigureAwait(false);
        position.Life.Trims.Trim(position.Version);
    }

    /// <summary>Writes a version: a state, or none.</summary>
    private async Task ChangeAsync(StatePosition position, ReadOnlyMemory<byte>? state, ProposalId own)
    {
        var before = position.Version;
        var mustRead = position.IsAbsent && position.Life.Time.GetElapsedTime(position.Since) > AbsentMax;
        var wentOn = false;
        RegisterValue? record = null;
        Proposal? won = null;
        while (won is null)
            try
            {
                if (mustRead && (won = await ReadAgainAsync(position, own, wentOn).ConfigureAwait(false)) is not null)
                    break;
                before = position.Version;
                await RequireAliveAsync(position.Life, position.ClosedFor, writes: true).ConfigureAwait(false);
                if (position.IsAbsent && state is not null)
                    await NameAsync(position.Life).ConfigureAwait(false);
                record = state is not { } bytes
                    ? Tombstone
                    : StateRecord.Whole(bytes) ?? await WritePartsAsync(position, bytes, own).ConfigureAwait(false) ?? record;
                won = await AppendAsync(position, own, () => new(own, record!)).ConfigureAwait(false) ?? new(own, record!);
            }
            catch (OtherGenerationException refusal)
            {
                (mustRead, wentOn) = (true, wentOn || refusal.WentOn);
            }
        position.ETag = StateRecord.IsState(won) ? StateETag.Of(position.Version, won.Id) : null;
        Trim(position.Life, before, position.Version, won.Value);
    }

    /// <summary>Moves a writer to the present generation, if its version is still the latest, or there was no state and is none.</summary>
    /// <param name="position">Where it stands.</param>
    /// <param name="own">The id of the version that it wants to write.</param>
    /// <param name="wentOn">See <see cref="OtherGenerationException.WentOn"/>.</param>
    /// <returns>That version, if it has won already.</returns>
    private async Task<Proposal?> ReadAgainAsync(StatePosition position, ProposalId own, bool wentOn)
    {
        var (slot, isSent) = (position.Cursor.Next, position.Open.Contains(own));
        var latest = await FindAsync(0).ConfigureAwait(false);
        var winner =
            !isSent || latest.End <= slot ? null
            : latest.Slot == slot ? latest.Record
            : await latest.Life.ReadAsync(slot).ConfigureAwait(false);
        if (winner?.Id == own)
        {
            position.MoveTo(new StateVersion(latest.Life, slot, winner, slot + 1));
            position.Open.Clear();
            return winner;
        }
        // It may have won, been cleared by another writer and been purged. A collector needs two generations for that.
        var mayHaveWon = isSent && (winner == TrimmedSlot.Proposal || latest.Life.Generation > position.Life.Generation + 1);
        var isSame = latest.Record is { } record && (record.Id == position.VersionId || position.Open.Contains(record.Id));
        var isAbsent = keepsName
            ? latest.Record is null && position.VersionId is null
            : position.IsAbsent && (latest.Record is null || StateRecord.GenerationOf(latest.Record) is not null);
        if (!isSame && mayHaveWon && (wentOn || position.IsAbsent))
            throw new UnknownOutcomeException(
                $"{Name}: another activation of the grain may have read this write and cleared it. It is unknown whether it was made.",
                "Read the state again."
            );
        position.MoveTo(isSame || isAbsent ? latest : throw Stale(position.ETag, latest.Slot, latest.Record));
        return null;
    }

    /// <returns>The version that lists them; null if the list of an attempt that was refused has won meanwhile.</returns>
    private static async Task<RegisterValue?> WritePartsAsync(StatePosition position, ReadOnlyMemory<byte> state, ProposalId own)
    {
        var places = new List<long>();
        for (var rest = state; !rest.IsEmpty; rest = rest[Math.Min(rest.Length, StateRecord.PartBytesMax)..])
        {
            var part = rest[..Math.Min(rest.Length, StateRecord.PartBytesMax)];
            if (
                await AppendAsync(position, own, () => new(ProposalId.New(), StateRecord.Part(position.Version, part)))
                    .ConfigureAwait(false)
                is null
            )
                return null;
            places.Add(position.Cursor.Next - 1);
        }
        return StateRecord.List(new([.. places], Blocks.Sha256Of(new(state))));
    }

    /// <summary>Writes a version or a part into the next slot that no version takes.</summary>
    /// <returns>Null if the version with the given id has won before. It must not win twice.</returns>
    private static Task<Proposal?> AppendAsync(StatePosition position, ProposalId version, Func<Proposal> propose) =>
        position.Cursor.AppendAsync(
            propose: () =>
            {
                if (position.VersionId == version)
                    return null;
                var own = propose();
                // Before it is sent, because it may win from then on.
                if (own.Id == version)
                    position.Open.Add(own.Id);
                return own;
            },
            learn: (own, winner) =>
            {
                var isClosed = StateRecord.GenerationOf(winner) is not null;
                if (position.Open.Contains(winner.Id))
                    position.OnVersion(position.Cursor.Next, winner);
                else if (winner.Id != own.Id && !isClosed && !StateRecord.IsPart(winner, out _))
                    throw position.Log.Stale(position.ETag, position.Cursor.Next, winner);
                position.Open.Clear();
                if (isClosed)
                    throw new OtherGenerationException();
            }
        );

    /// <summary>Parts are forgotten with their version.</summary>
    private static void Trim(LogLife life, long before, long latest, RegisterValue record) =>
        life.Trims.OnWritten(before, latest, StateRecord.FirstSlotOf(record, latest), record.Bytes.Length);
}
