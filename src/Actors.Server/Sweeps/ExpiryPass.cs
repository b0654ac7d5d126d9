using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Log.GrainStorage;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Data;

namespace Actors.Server.Sweeps;

/// <summary>One pass over the states of a storage. It gives each new version an <see cref="ExpiryNote"/>, and clears the versions whose
/// notes are old enough.</summary>
internal sealed class ExpiryPass(
    string storage,
    TimeSpan expireAfter,
    Pass pass,
    ILogRegisters registers,
    GrainLogs logs,
    NodeClocks clocks,
    StateEditor editor,
    SweepHealth health
)
{
    /// <exception cref="RegisterException">Too few nodes answer.</exception>
    /// <exception cref="NotSupportedException">The cluster has not reached the format of lists.</exception>
    public async Task RunAsync()
    {
        var now = await pass.AskAsync(clocks.ReadAsync);
        string[] sections = [$"{GrainLogNames.States}{GrainLogNames.Escape(storage)}/", GrainLogNames.HashedStates];
        foreach (var section in sections.Distinct().Where(section => section.Length <= GrainLogNames.LengthMax))
        {
            RegisterKey? after = null;
            do
            {
                var request = new RangeRequest(RangeKind.Heads, KeySpace.Log + section, after, int.MaxValue);
                var page = await pass.AskAsync(() => registers.ReadRangeAsync(request, pass.Token));
                await pass.PayAsync(page);
                // Another silo may have made a note since.
                if (page.Registers.Any(head => ExpiryNote.Of(head.Value.Held)?.SeenAt > now.Latest))
                    now = await pass.AskAsync(clocks.ReadAsync);
                var unnoted = new ConcurrentQueue<StateVersion>();
                await pass.ForEachAsync(page.Registers.Where(head => NeedsWork(head.Value.Chosen, now)), head =>
                    WorkAsync(head.Key, head.Value.Chosen, now, unnoted)
                );
                await NoteAsync(unnoted);
                after = page.Upto;
            } while (after is not null);
        }
    }

    /// <summary>A note in the future was made while a clock was wrong and the others were no majority. It is made anew.</summary>
    private static ExpiryNote? NoteOf(Proposal? last, AgreedTime now) =>
        ExpiryNote.Of(last) is { } note && note.SeenAt <= now.Latest ? note : null;

    private bool IsDue(ExpiryNote note, AgreedTime now) => now.Earliest - note.SeenAt >= expireAfter;

    private bool NeedsWork(Proposal? last, AgreedTime now) =>
        last is null || (StateRecord.IsState(last) && (NoteOf(last, now) is not { } note || IsDue(note, now)));

    /// <summary>Clears a state that is due, or adds one to those that need a note.</summary>
    private async Task WorkAsync(RegisterKey head, Proposal? last, AgreedTime now, ConcurrentQueue<StateVersion> unnoted)
    {
        if (!SlotKey.TryParse(head, out var slot) || (GrainLogNames.Parse(slot.Log) ?? await logs.FindNameAsync(slot.Log)) is not { } id)
            return;
        // A subscription of a stream is written only once, however long it is in use.
        if (id.Storage != storage || id.State == SubscriptionLists.StateName)
            return;
        if (NoteOf(last ?? await logs.Of(slot.Log).ReadAsync(slot.Slot), now) is { } note)
        {
            if (IsDue(note, now))
                await ClearAsync(id, note);
        }
        // A log that has grown since the page has a note by now, or is in use.
        else if (await logs.StateOf(slot.Log).FindAsync(0) is { ETag: not null } latest && latest.End <= slot.Slot + 1)
            unnoted.Enqueue(latest);
    }

    private async Task ClearAsync(GrainStateId id, ExpiryNote note)
    {
        var result = await editor.ChangeAsync(new StateChange(id, Bytes: null, note.ETag));
        if (result.Outcome is StateChangeOutcome.Cleared)
            health.Count("expired", 1);
        else if (result.Outcome is StateChangeOutcome.Refused)
            pass.Fail(result.Refusal!);
    }

    private async Task NoteAsync(IReadOnlyCollection<StateVersion> versions)
    {
        if (versions.Count == 0)
            return;
        // After the versions were read: an earlier time could be before a write, which would then expire early.
        var seenAt = (await pass.AskAsync(clocks.ReadAsync)).Latest;
        await pass.ForEachAsync(versions, async latest =>
        {
            var note = new ExpiryNote(latest.ETag!, seenAt).ToRecord(latest.Slot);
            try
            {
                // If a write takes the slot, the next pass sees that version.
                await latest.Life.DecideAsync(latest.End, new Proposal(ProposalId.New(), note));
                health.Count("noted", 1);
            }
            catch (OtherGenerationException)
            {
                // The log may have been purged. The next pass reads it again.
            }
        });
    }
}
