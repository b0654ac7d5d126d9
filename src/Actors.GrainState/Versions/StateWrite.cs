using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Versions;

/// <summary>
/// One write of a state or a tombstone. It proposes slot by slot from the writer's position, until it wins one or meets another writer's
/// version. So it replaces only what was read, and the log has no gaps.
/// </summary>
/// <remarks>The methods named "Try" return false if the life of the log may be over, or seals may have taken the slot. Then the writer
/// reads again.</remarks>
/// <param name="log">The log of the state.</param>
/// <param name="position">Where the writer stands. The write moves it.</param>
/// <param name="state">The bytes of the state; null for a tombstone.</param>
/// <param name="hasOpenTransaction">See <see cref="OpenTransactions"/>.</param>
internal sealed class StateWrite(StateLog log, StatePosition position, ReadOnlyMemory<byte>? state, bool hasOpenTransaction = false)
{
    /// <summary>A writer that has known for so long that there is no state reads again first. Otherwise two generations may have passed,
    /// and a refusal would leave its outcome unknown.</summary>
    public static readonly TimeSpan AbsentMax = PurgeList.Interval / 2;

    // That of the version. It stays the same while an attempt may still win.
    private ProposalId _id;

    // Null while a large state has no list of its parts.
    private RegisterValue? _record;

    // Whether a refused proposal may have got a vote.
    private bool _wentOn;

    /// <summary>Whether the tombstone gets an <see cref="UndoMark"/>.</summary>
    public bool IsRevert { get; init; }

    /// <summary>Whether the state gets the lineage <see cref="StateLineage.Migrated"/>.</summary>
    public bool MovesIn { get; init; }

    private bool HasWon => position.VersionId == _id;

    /// <exception cref="InconsistentStateException">Another activation has written a version.</exception>
    /// <exception cref="RegisterException">The outcome is unknown. The next write at this position finds it out.</exception>
    public async Task RunAsync()
    {
        DrawId();
        if (position.IsAbsent && position.Life.Time.GetElapsedTime(position.Since) > AbsentMax)
            await ReadAgainAsync().ConfigureAwait(false);
        (long Slot, long? FirstSlot) before;
        do
        {
            before = (position.Version, position.FirstSlot);
            if (!await TryWriteAsync().ConfigureAwait(false))
                await ReadAgainAsync().ConfigureAwait(false);
        } while (!HasWon);
        position.ETag = state is null ? null : StateETag.Of(position.Version, _id);
        var hasRidden = position.Won is { HasTrimmed: true } won && won.Slot.Slot == position.Version;
        position.Life.Trims.OnVersion(before.Slot, position.Version, _record!, before.FirstSlot, hasRidden);
    }

    private void DrawId()
    {
        _id = FormMark.Add(StateLineage.NewId(position.StateId, hasOpenTransaction, MovesIn), state is null ? null : position.Form);
        if (IsRevert)
            _id = UndoMark.Add(_id, position.Life.Time.GetUtcNow());
    }

    private async Task<bool> TryWriteAsync()
    {
        // After a purge, a version behind the closing one would be confirmed and lost.
        if (await position.Life.IsOverAsync(position.ClosedFor, writes: true).ConfigureAwait(false))
            return false;
        if (position.IsAbsent && state is not null && !await TryNameAsync().ConfigureAwait(false))
            return false;
        if (state is not { } bytes)
            _record = log.Tombstone;
        else if (StateRecord.Whole(bytes) is { } whole)
            _record = whole;
        else if (!await TryWritePartsAsync(bytes).ConfigureAwait(false))
            return false;
        while (!HasWon)
        {
            // Before it is sent, because it may win from then on.
            position.Open.Add(_id);
            var key = position.Life.KeyAt(position.Next, position.Won, position.FollowsVersion);
            var outcome = await position.Life.ProposeAsync(key, new Proposal(_id, _record!)).ConfigureAwait(false);
            if (!TryAdvance(key, _id, outcome))
                return false;
        }
        return true;
    }

    private async Task<bool> TryNameAsync()
    {
        try
        {
            await log.NameAsync(position.Life).ConfigureAwait(false);
            return true;
        }
        catch (OtherGenerationException refusal)
        {
            _wentOn |= refusal.WentOn;
            return false;
        }
    }

    /// <summary>Writes the parts, and makes the record that lists them.</summary>
    private async Task<bool> TryWritePartsAsync(ReadOnlyMemory<byte> bytes)
    {
        var places = new List<long>();
        for (var rest = bytes; !rest.IsEmpty; )
        {
            var length = Math.Min(rest.Length, StateRecord.PartBytesMax);
            var part = new Proposal(ProposalId.New(), StateRecord.Part(position.Version, rest[..length]));
            var key = position.Life.KeyAt(position.Next, position.Won);
            var outcome = await position.Life.ProposeAsync(key, part).ConfigureAwait(false);
            if (!TryAdvance(key, part.Id, outcome))
                return false;
            // The list of a refused attempt has won that slot. The version must not win twice.
            if (HasWon)
                return true;
            if (outcome.Proposal!.Id != part.Id)
                continue;
            places.Add(key.Slot.Slot);
            rest = rest[length..];
        }
        _record = StateRecord.List(new([.. places], Blocks.Sha256Of(new(bytes))));
        return true;
    }

    /// <summary>Moves the position past the slot for which it has proposed, unless another writer's version has won it.</summary>
    private bool TryAdvance(SystemKey key, ProposalId proposed, Outcome outcome)
    {
        if (outcome.IsRefused)
        {
            _wentOn |= outcome.WentOn;
            return false;
        }
        var winner = outcome.Proposal!;
        if (winner == TrimmedSlot.Proposal && position.IsAbsent)
        {
            _wentOn |= outcome.WentOn;
            if (!_wentOn)
                position.Open.Clear();
            return false;
        }
        // A trimmed slot does not tell who won it. Another writer may have read this proposal, and written over it.
        if (winner == TrimmedSlot.Proposal && outcome.WentOn)
            throw Unknown(
                $"has written later versions, and version {position.Next} is trimmed. It is unknown whether this write was that version."
            );
        var staysAbsent = StateRecord.GenerationOf(winner) is not null || (position.IsAbsent && StateSeal.Is(winner.Id));
        // An earlier write of this activation whose outcome was unknown is no conflict. Nor is a part: it changes no state.
        if (position.Open.Contains(winner.Id))
            Adopt(winner);
        else if (winner.Id != proposed && !staysAbsent && !StateRecord.IsPart(winner, out _))
            throw log.Stale(position.ETag, position.Next, winner);
        position.Open.Clear();
        if (staysAbsent)
            return false;
        position.Next++;
        if (winner.Id == proposed)
            position.Won = key;
        return true;
    }

    /// <summary>An earlier write may have cleared or created the state. Then this one has another lineage.</summary>
    private void Adopt(Proposal own)
    {
        position.OnVersion(position.Next, own);
        if (!HasWon)
            DrawId();
    }

    /// <summary>Moves the position to the present generation: to this write's version if that has won, or else to where it may be
    /// proposed.</summary>
    private async Task ReadAgainAsync()
    {
        var isOpen = position.Open.Contains(_id);
        var (latest, winner) = await log.FindWithAsync(isOpen ? position.Next : null).ConfigureAwait(false);
        var write = new RefusedWrite(
            BaseOf(position),
            isOpen ? SentOf(winner) : SentVersion.NotOpen,
            LatestOf(latest),
            Generations: latest.Life.Generation - position.Life.Generation ?? 0,
            _wentOn,
            log.KeepsName
        );
        switch (write.Judge())
        {
            case WriteVerdict.Won:
                position.MoveTo(new StateVersion(latest.Life, position.Next, winner, position.Next + 1));
                position.Open.Clear();
                break;
            case WriteVerdict.Continue:
                var wasAbsent = position.IsAbsent;
                position.MoveTo(latest);
                // An earlier write has cleared or created the state, so no attempt of this one can win any more.
                if (position.IsAbsent != wasAbsent)
                    DrawId();
                break;
            case WriteVerdict.Conflict:
                throw log.Stale(position.ETag, latest.Slot, latest.Record);
            default:
                throw Unknown("may have read this write and cleared it. It is unknown whether it was made.");
        }
    }

    private static BaseVersion BaseOf(StatePosition position) =>
        position.VersionId is null || (position.Origin == StateSeal.NoOrigin && position.ClosedFor is null) ? BaseVersion.None
        : position.IsAbsent ? BaseVersion.Tombstone
        : BaseVersion.State;

    private SentVersion SentOf(Proposal? winner) =>
        winner?.Id == _id ? SentVersion.Won
        : winner == TrimmedSlot.Proposal ? SentVersion.Trimmed
        : SentVersion.NotFound;

    private LatestVersion LatestOf(StateVersion latest) =>
        latest.Record is not { } record ? LatestVersion.None
        : record.Id == position.VersionId || position.Open.Contains(record.Id) || position.IsRepeatedBy(latest) ? LatestVersion.Own
        : !latest.HasBegun ? LatestVersion.None
        : StateRecord.GenerationOf(record) is not null ? LatestVersion.Closed
        : LatestVersion.Other;

    private UnknownOutcomeException Unknown(string what) =>
        new($"{log.Name}: another activation of the grain {what}", "Read the state again.") { IsSuperseded = true };
}
