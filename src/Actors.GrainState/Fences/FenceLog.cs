using System.Buffers.Binary;
using Actors.GrainState.Versions;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Fences;

/// <summary>The fencing tokens of one grain. Each has a slot of its own and is greater than the one before.</summary>
/// <remarks>Tokens are entries of a log, so a restored backup continues with greater ones than any before: see
/// <see cref="RestoreMark"/>.</remarks>
internal sealed class FenceLog(LogLife life)
{
    /// <summary>Takes the next token.</summary>
    /// <param name="above">A token that it must exceed too.</param>
    /// <exception cref="RegisterException">The outcome is unknown. The token, if there is one, is never used.</exception>
    public async Task<(long Slot, long Token)> TakeAsync(long above = 0)
    {
        var (slot, last) = await FindLastAsync(0).ConfigureAwait(false);
        while (true)
        {
            var own = new Proposal(ProposalId.New(), Entry(slot, Math.Max(TokenIn(last), above) + 1));
            var winner = await life.DecideAsync(slot, own).ConfigureAwait(false);
            if (winner.Id == own.Id)
            {
                life.Trims.OnWritten(slot - 1, slot, needed: slot, bytes: sizeof(long));
                return (slot, TokenIn(winner));
            }
            (slot, last) = winner == TrimmedSlot.Proposal ? await FindLastAsync(slot).ConfigureAwait(false) : (slot + 1, winner);
        }
    }

    /// <summary>Lets the tokens go on above those of another grain.</summary>
    /// <returns>Whether it has taken one for that, so that no activation has the last one.</returns>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task<bool> PassAsync(FenceLog other)
    {
        var (end, last) = await other.FindLastAsync(0).ConfigureAwait(false);
        if (end == 0 || TokenIn((await FindLastAsync(0).ConfigureAwait(false)).Last) > TokenIn(last))
            return false;
        await TakeAsync(TokenIn(last)).ConfigureAwait(false);
        return true;
    }

    /// <summary>Whether the token in a slot is the last one.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<bool> IsLastAsync(long slot) => await life.ReadAsync(slot + 1).ConfigureAwait(false) is null;

    private async Task<(long End, Proposal? Last)> FindLastAsync(long known)
    {
        var (end, last) = await life.FindLastAsync(known).ConfigureAwait(false);
        return (end, last ?? await life.ReadRestoreMarkAsync().ConfigureAwait(false));
    }

    private static long TokenIn(Proposal? last)
    {
        if (last is null || SlotBatch.Decode(last.Value).Entries is not [{ Payload: var payload }])
            return 0;
        return RestoreMark.Find(payload.Span) ?? BinaryPrimitives.ReadInt64BigEndian(payload.Span);
    }

    private static RegisterValue Entry(long slot, long token)
    {
        var payload = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(payload, token);
        return new SlotBatch([new LogEntry(new EntryId(Guid.NewGuid(), slot), payload)]).Encode();
    }
}
